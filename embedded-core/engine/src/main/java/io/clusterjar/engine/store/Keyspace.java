package io.clusterjar.engine.store;

import io.clusterjar.engine.port.memory.Memory;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.LongConsumer;
import org.jspecify.annotations.Nullable;

/** All databases of a node. Used by the node's thread only. */
public final class Keyspace {
    private final Database[] databases;
    private final List<KeyTable> pendingInline;
    private @Nullable KeyspaceSnapshot snapshot;
    /** The auxiliary data of modules, ordered by type name. The list is immutable. */
    private List<ModuleValue> auxiliary = List.of();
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
        pendingInline = new ArrayList<>();
        databases = new Database[count];
        for (int i = 0; i < count; i++) {
            databases[i] = new Database(i, hashSeed + i, bySlot, pendingInline, memory);
        }
    }

    /** Creates empty databases without preallocation. */
    public Keyspace(int count, long hashSeed, boolean bySlot) {
        this(count, hashSeed, bySlot, Memory.UNLIMITED);
    }

    private Keyspace(Keyspace other) {
        pendingInline = other.pendingInline;
        databases = new Database[other.databases.length];
        for (int i = 0; i < databases.length; i++) {
            databases[i] = other.databases[i].emptyCopy();
        }
        heapBytes = other.heapBytes;
    }

    /**
     * Discards all keys and enables off-heap storage for cold values.
     *
     * @param heapBytes the heap budget for the values of all databases
     */
    public void useOffHeap(OffHeapStore offHeap, long heapBytes) {
        this.heapBytes = heapBytes;
        auxiliary = List.of();
        for (Database database : databases) {
            database.useOffHeap(offHeap);
        }
    }

    /**
     * Prepares for {@link #write} by copying all object values off-heap. Requires off-heap storage and must be called
     * between commands.
     *
     * @return false if the off-heap store is full
     */
    public boolean prepareCheckpoint() {
        inlineValues();
        for (Database database : databases) {
            if (!database.copyObjects()) {
                return false;
            }
        }
        return true;
    }

    /** Writes the raw key tables and off-heap handles. Must directly follow {@link #prepareCheckpoint}. */
    public void write(CheckpointWriter out) {
        out.number(databases.length);
        for (Database database : databases) {
            database.write(out);
        }
        if (all().stream().anyMatch(database -> database.hashesWithFieldTtls() > 0)) { // an optional last section
            for (Database database : databases) {
                database.fieldExpiries().write(out);
            }
        }
    }

    /**
     * Reads the rest of a checkpoint that was written with the same settings and off-heap store. No off-heap value is
     * accessed.
     *
     * @throws CorruptCheckpointException if the checkpoint is invalid; {@link #useOffHeap} then resets the keyspace
     */
    public void read(CheckpointReader in, OffHeapStore offHeap) {
        long count = in.number();
        if (count != databases.length) {
            throw new CorruptCheckpointException(
                    "the checkpoint has " + count + " databases, expected " + databases.length);
        }
        for (Database database : databases) {
            database.read(in, offHeap);
        }
        if (in.hasMoreHeader()) {
            for (Database database : databases) {
                database.fieldExpiries().read(in);
            }
        }
        in.end();
        for (Database database : databases) {
            if (in.isFormat3()) {
                database.keys().convertFormat3();
            }
            database.keys().afterRead();
        }
    }

    /** Returns the number of values that are off-heap only. */
    public long offHeapCount() {
        long count = 0;
        for (Database database : databases) {
            count += database.keys().offHeapCount();
        }
        return count;
    }

    /** Visits the handles of all values that are off-heap only. */
    public void forEachHandle(LongConsumer visitor) {
        for (Database database : databases) {
            database.keys().forEachHandle(visitor);
        }
    }

    /**
     * Returns the auxiliary data of this type, or null. It is a module's state outside the keys, such as index
     * definitions. It is saved, copied and replaced together with the keys, but a flush command does not remove it.
     */
    public @Nullable ModuleValue auxiliary(ModuleType type) {
        for (ModuleValue value : auxiliary) {
            if (value.moduleType() == type) {
                return value;
            }
        }
        return null;
    }

    /** Returns all auxiliary data, ordered by type name. */
    public List<ModuleValue> auxiliary() {
        return auxiliary;
    }

    /** Adds or replaces the auxiliary data of the value's type. The module may modify the value in place. */
    public void setAuxiliary(ModuleValue value) {
        if (!value.moduleType().isAuxiliary()) {
            throw new IllegalArgumentException("type=" + value.typeName() + " must be a type of auxiliary data");
        }
        removeAuxiliary(value.moduleType());
        List<ModuleValue> changed = new ArrayList<>(auxiliary);
        changed.add(value);
        changed.sort(Comparator.comparing(ModuleValue::typeName));
        auxiliary = List.copyOf(changed);
    }

    /** Removes auxiliary data, so that a node without the module can load the snapshots. */
    public void removeAuxiliary(ModuleType type) {
        auxiliary =
                auxiliary.stream().filter(value -> value.moduleType() != type).toList();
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

    /** Calls {@link Database#inlineValues} on all databases, then offloads values that exceed the heap budget. */
    public void inlineValues() {
        while (!pendingInline.isEmpty()) {
            pendingInline.getLast().inlineValues();
        }
        if (heapBytes < Long.MAX_VALUE) {
            offload(heapBytes);
        }
    }

    /** Counts one second, so that a large value that is no longer written leaves the heap. */
    public void ageValues() {
        for (Database database : databases) {
            if (database.keys() instanceof OffHeapKeyTable table) {
                table.onSecond();
            }
        }
    }

    private void offload(long limitBytes) {
        long bytes = 0;
        for (Database database : databases) {
            if (database.keys() instanceof OffHeapKeyTable table) {
                table.retainLargeValue(limitBytes);
            }
            bytes += database.keys().offloadableBytes();
        }
        for (int i = 0; i < databases.length && bytes > limitBytes; i++) {
            KeyTable keys = databases[i].keys();
            long before = keys.offloadableBytes();
            keys.offload(Math.max(0, before - (bytes - limitBytes)));
            bytes += keys.offloadableBytes() - before;
        }
    }

    /**
     * Starts a point-in-time snapshot of all keys. Must be called between commands.
     *
     * @throws IllegalStateException if a snapshot is in progress
     */
    public KeyspaceSnapshot beginSnapshot(KeyspaceSnapshot.Visitor visitor) {
        if (snapshot != null) {
            throw new IllegalStateException("a snapshot is already in progress");
        }
        KeyspaceSnapshot started = new KeyspaceSnapshot(this, visitor);
        snapshot = started;
        return started;
    }

    void onSnapshotEnded() {
        snapshot = null;
    }

    /** Returns an empty keyspace with the same settings, for use with {@link #replaceWith}. */
    public Keyspace emptyCopy() {
        return new Keyspace(this);
    }

    /** Replaces all keys with those of {@code other}, which is left empty. */
    public void replaceWith(Keyspace other) {
        for (int i = 0; i < databases.length; i++) {
            databases[i].replaceWith(other.databases[i]);
        }
        auxiliary = other.auxiliary;
        other.auxiliary = List.of();
    }

    /** Returns a deep copy, for use with {@link #swapWith}. */
    public Keyspace copy() {
        Keyspace copy = emptyCopy();
        for (int i = 0; i < databases.length; i++) {
            databases[i].copyTo(copy.databases[i]);
        }
        for (ModuleValue value : auxiliary) {
            copy.setAuxiliary(value.copy());
        }
        inlineValues();
        return copy;
    }

    /** Swaps all keys with a {@link #copy}. */
    public void swapWith(Keyspace copy) {
        for (int i = 0; i < databases.length; i++) {
            databases[i].swapKeys(copy.databases[i]);
        }
        List<ModuleValue> own = auxiliary;
        auxiliary = copy.auxiliary;
        copy.auxiliary = own;
    }

    /** Removes all keys and all auxiliary data. */
    public void clear() {
        auxiliary = List.of();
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
