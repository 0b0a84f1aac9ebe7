package io.clusterjar.store;

import io.clusterjar.base.Memory;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** All databases of a node. Used by the node's thread only. */
public final class Keyspace {
    private final Database[] databases;
    private final List<Keys> unsettled;
    private @Nullable Picture picture;
    /** Heap budget for values that can be offloaded. */
    private long heapBytes = Long.MAX_VALUE;

    /**
     * Creates empty databases.
     *
     * @param count the number of databases, 1 in cluster mode
     * @param hashSeed determines the order of keys
     * @param bySlot true to link keys by slot
     * @param memory allocates large arrays ahead of time
     */
    public Keyspace(int count, long hashSeed, boolean bySlot, Memory memory) {
        unsettled = new ArrayList<>();
        databases = new Database[count];
        for (int i = 0; i < count; i++) {
            databases[i] = new Database(i, hashSeed + i, bySlot, unsettled, memory);
        }
    }

    /** Creates empty databases without preallocation. */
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
     * Discards all keys and enables off-heap storage for cold values.
     *
     * @param heapBytes the heap budget for the values of all databases
     */
    public void useCellar(Cellar cellar, long heapBytes) {
        this.heapBytes = heapBytes;
        for (Database database : databases) {
            database.useCellar(cellar);
        }
    }

    /**
     * Prepares for {@link #write} by copying all object values off-heap. Requires off-heap storage and must be called
     * between commands.
     *
     * @return false if the off-heap store is full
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

    /** Writes the raw key tables and off-heap handles. Must directly follow {@link #prepareImage}. */
    public void write(ImageOut out) {
        out.number(databases.length);
        for (Database database : databases) {
            database.write(out);
        }
    }

    /**
     * Reads the rest of a checkpoint that was written with the same settings and off-heap store. No off-heap value is
     * accessed.
     *
     * @throws CorruptImage if the checkpoint is invalid; {@link #useCellar} then resets the keyspace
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

    /** Returns the number of values that are off-heap only. */
    public long awayCount() {
        long count = 0;
        for (Database database : databases) {
            count += database.keys().awayCount();
        }
        return count;
    }

    /** Visits the handles of all values that are off-heap only. */
    public void forEachTicket(LongConsumer visitor) {
        for (Database database : databases) {
            database.keys().forEachTicket(visitor);
        }
    }

    public int count() {
        return databases.length;
    }

    public Database db(int index) {
        return databases[index];
    }

    public List<Database> all() {
        return List.of(databases);
    }

    /** Calls {@link Database#settle} on all databases, then offloads values that exceed the heap budget. */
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
     * Starts a point-in-time snapshot of all keys. Must be called between commands.
     *
     * @throws IllegalStateException if a snapshot is in progress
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

    public void swap(int first, int second) {
        databases[first].swapContent(databases[second]);
    }

    /** Returns an empty keyspace with the same settings, for use with {@link #take}. */
    public Keyspace emptyTwin() {
        return new Keyspace(this);
    }

    /** Replaces all keys with those of {@code other}, which is left empty. */
    public void take(Keyspace twin) {
        for (int i = 0; i < databases.length; i++) {
            databases[i].take(twin.databases[i]);
        }
    }

    /** Returns a deep copy, for use with {@link #exchange}. */
    public Keyspace copy() {
        Keyspace copy = emptyTwin();
        for (int i = 0; i < databases.length; i++) {
            databases[i].copyTo(copy.databases[i]);
        }
        settle();
        return copy;
    }

    /** Swaps all keys with a {@link #copy}. */
    public void exchange(Keyspace copy) {
        for (int i = 0; i < databases.length; i++) {
            databases[i].exchange(copy.databases[i]);
        }
    }

    public void clear() {
        for (Database database : databases) {
            database.clear();
        }
    }

    /** Returns the number of keys in all databases. */
    public long size() {
        long size = 0;
        for (Database database : databases) {
            size += database.size();
        }
        return size;
    }
}
