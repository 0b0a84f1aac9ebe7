package io.clusterjar.store;

import io.clusterjar.base.Memory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** All databases of a node. The node's own thread only. */
public final class Keyspace {
    private final Database[] databases;
    private final List<Keys> unsettled;
    private @Nullable Picture picture;
    /** What values may take on the heap that could be in a cellar. */
    private long heapBytes = Long.MAX_VALUE;

    /**
     * Empty databases.
     *
     * @param count how many, 1 in cluster mode
     * @param hashSeed the order of keys follows from it
     * @param bySlot whether keys are chained by slot
     * @param memory where what they grow by is made ahead
     */
    public Keyspace(int count, long hashSeed, boolean bySlot, Memory memory) {
        unsettled = new ArrayList<>();
        databases = new Database[count];
        for (int i = 0; i < count; i++) {
            databases[i] = new Database(i, hashSeed + i, bySlot, unsettled, memory);
        }
    }

    /** The same with nothing made ahead. */
    public Keyspace(int count, long hashSeed, boolean bySlot) {
        this(count, hashSeed, bySlot, Memory.PLENTY);
    }

    private Keyspace(Keyspace twin) {
        unsettled = twin.unsettled;
        databases = new Database[twin.databases.length];
        for (int i = 0; i < databases.length; i++) {
            databases[i] = twin.databases[i].emptyTwin();
        }
        heapBytes = twin.heapBytes;
    }

    /**
     * Begins without any key, and from now on lets values be in {@code cellar} that were not used for long.
     *
     * @param heapBytes what values may take here, all databases together
     */
    public void useCellar(Cellar cellar, long heapBytes) {
        this.heapBytes = heapBytes;
        for (Database database : databases) {
            database.useCellar(cellar);
        }
    }

    /**
     * Makes ready for {@link #write}: has a copy in the cellar of everything that is not written itself. To be called
     * between commands, of a key space with a cellar.
     *
     * @return false when there is no room there
     */
    public boolean prepareImage() {
        settle();
        for (Database database : databases) {
            if (!database.copyObjects()) {
                return false;
            }
        }
        return true;
    }

    /** Writes all keys just as they are here, and the tickets of what is in the cellar; right after {@link #prepareImage}. */
    public void write(ImageOut out) {
        out.number(databases.length);
        for (Database database : databases) {
            database.write(out);
        }
    }

    /**
     * Reads what another key space has written that was made alike, with the same cellar, up to the end of the image. Of
     * the values in the cellar none is looked at.
     *
     * @throws CorruptImage when it is not what was written: then {@link #useCellar} begins anew
     */
    public void read(ImageIn in, Cellar cellar) {
        long count = in.number();
        if (count != databases.length) {
            throw new CorruptImage("the checkpoint has " + count + " databases, expected " + databases.length);
        }
        for (Database database : databases) {
            database.read(in, cellar);
        }
        in.end();
        for (Database database : databases) {
            database.keys().isRead();
        }
    }

    /** How many values are in the cellar only. */
    public long awayCount() {
        long count = 0;
        for (Database database : databases) {
            count += database.keys().awayCount();
        }
        return count;
    }

    /** Visits the tickets of all values that are in the cellar only. */
    public void forEachTicket(LongConsumer visitor) {
        for (Database database : databases) {
            database.keys().forEachTicket(visitor);
        }
    }

    /** How many databases. */
    public int count() {
        return databases.length;
    }

    /** Database {@code index}, 0 to {@link #count()} - 1. */
    public Database db(int index) {
        return databases[index];
    }

    /** All of them, the first first. */
    public List<Database> all() {
        return List.of(databases);
    }

    /** {@link Database#settle} for all; then what the heap has no room for goes to the cellar, if there is one. */
    public void settle() {
        while (!unsettled.isEmpty()) {
            unsettled.get(unsettled.size() - 1).settle();
        }
        if (heapBytes < Long.MAX_VALUE) {
            stow(heapBytes);
        }
    }

    private void stow(long limitBytes) {
        long bytes = 0;
        for (Database database : databases) {
            bytes += database.keys().stowableBytes();
        }
        for (int i = 0; i < databases.length && bytes > limitBytes; i++) {
            Keys keys = databases[i].keys();
            long before = keys.stowableBytes();
            keys.stow(Math.max(0, before - (bytes - limitBytes)));
            bytes += keys.stowableBytes() - before;
        }
    }

    /**
     * Begins to tell {@code viewer} all keys as they are now, while they go on changing. To be called between commands.
     *
     * @throws IllegalStateException while there is a picture in progress
     */
    public Picture picture(Picture.Viewer viewer) {
        if (picture != null) {
            throw new IllegalStateException("a snapshot is already in progress");
        }
        Picture begun = new Picture(this, viewer);
        picture = begun;
        return begun;
    }

    void pictureEnded() {
        picture = null;
    }

    /** Exchanges the keys of two databases. */
    public void swap(int first, int second) {
        databases[first].swapContent(databases[second]);
    }

    /** As many empty databases, whose keys {@link #take} can put in the place of these. */
    public Keyspace emptyTwin() {
        return new Keyspace(this);
    }

    /** Has the keys of {@code twin} in the place of its own, and {@code twin} has none any more. */
    public void take(Keyspace twin) {
        for (int i = 0; i < databases.length; i++) {
            databases[i].take(twin.databases[i]);
        }
    }

    /** Independent databases that hold the same, to {@link #exchange} them. */
    public Keyspace copy() {
        Keyspace copy = emptyTwin();
        for (int i = 0; i < databases.length; i++) {
            databases[i].copyTo(copy.databases[i]);
        }
        settle();
        return copy;
    }

    /** Exchanges all keys with a {@link #copy}. */
    public void exchange(Keyspace copy) {
        for (int i = 0; i < databases.length; i++) {
            databases[i].exchange(copy.databases[i]);
        }
    }

    /** Forgets all keys. */
    public void clear() {
        for (Database database : databases) {
            database.clear();
        }
    }

    /** How many keys in all. */
    public long size() {
        long size = 0;
        for (Database database : databases) {
            size += database.size();
        }
        return size;
    }
}
