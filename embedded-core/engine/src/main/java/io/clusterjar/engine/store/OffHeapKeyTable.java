package io.clusterjar.engine.store;

import io.clusterjar.engine.port.disk.ByteSource;
import java.util.List;
import java.util.function.LongConsumer;
import org.agrona.collections.Long2LongHashMap;

/**
 * A key table that moves its least recently used values to a {@link OffHeapStore} in {@link #offload}. Keys and TTLs
 * stay on the heap.
 *
 * <p>A short string is read from the off-heap store on each access. Any other value returns to the heap when it is
 * accessed, and stays an object until it is offloaded again. While it is unmodified, its off-heap copy remains valid
 * and is not rewritten.
 *
 * <p>One value that is too large for the budget is retained on the heap while it is being written. Otherwise each write
 * would load and store all of it.
 */
final class OffHeapKeyTable extends KeyTable {
    /** Offloading a shorter value would save too little, because of the handle. */
    private static final int MIN_OFFLOAD_BYTES = 64;
    /** Sample size for the LRU approximation. The older half of a sample is offloaded. */
    private static final int CANDIDATES = 16;

    /** Storing a smaller value again costs too little to exceed the budget for it. */
    private static final int MIN_RETAINED_BYTES = 256 * 1024;
    /** A value is no longer retained after this time without a write. */
    private static final int RETAINED_SECONDS = 10;

    private static final int NO_ID = -1;
    private static final long[] NO_OBJECTS = {};

    private final OffHeapStore offHeap;
    /** Object ID to handle, for objects that have an identical off-heap copy. */
    private final Long2LongHashMap copies = new Long2LongHashMap(OffHeapStore.NONE);

    /** Read from a checkpoint: position, type and handle of each value that was an object. */
    private long[] restoredObjects = NO_OBJECTS;

    private final int[] candidates = new int[CANDIDATES];
    private long inlineBytes;
    private int offHeapCount;
    private int nextBucket;
    /** The largest object that was modified since {@link #retainLargeValue}. */
    private int modifiedId = NO_ID;

    private int retainedId = NO_ID;
    private int idleSeconds;

    OffHeapKeyTable(long hashSeed, boolean bySlot, List<KeyTable> pendingInline, OffHeapStore offHeap) {
        super(hashSeed, bySlot, pendingInline);
        this.offHeap = offHeap;
    }

    @Override
    long offloadableBytes() {
        return inlineBytes + objects.memoryBytes() - sizeOf(retainedId);
    }

    private long sizeOf(int id) {
        return id == NO_ID ? 0 : objects.memoryBytes(id);
    }

    @Override
    void updateSize(KeyEntry entry) {
        super.updateSize(entry);
        if (isObject(entry.position) && sizeOf(objectId(entry.position)) > sizeOf(modifiedId)) {
            modifiedId = objectId(entry.position);
        }
    }

    /** Chooses the value that does not count against the budget. */
    void retainLargeValue(long budgetBytes) {
        long minBytes = Math.max(MIN_RETAINED_BYTES, budgetBytes);
        if (sizeOf(modifiedId) >= minBytes) {
            retainedId = modifiedId;
            idleSeconds = 0;
        } else if (sizeOf(retainedId) < minBytes || idleSeconds >= RETAINED_SECONDS) {
            retainedId = NO_ID;
        }
        modifiedId = NO_ID;
    }

    void onSecond() {
        idleSeconds++;
    }

    ByteSource openStored(int position) {
        return offHeap.open(handle(position));
    }

    boolean isStoredInParts(int position) {
        return offHeap.hasParts(handle(position));
    }

    @Override
    int offHeapCount() {
        return offHeapCount;
    }

    @Override
    Value loadOffHeap(KeyEntry entry) {
        int position = entry.position;
        long handle = handle(position);
        Value value = offHeap.get(handle);
        if (value instanceof StringValue text) {
            if (text.lengthBytes() <= MAX_TEXT_BYTES) {
                return text.asOffHeapCopy(entry);
            }
            text.detach();
        }
        if (!entry.isScanned()) {
            snapshotEntry(position); // the caller may modify the value
            copies.put(moveToHeap(position, value), handle);
            offHeapCount--;
        }
        return value;
    }

    @Override
    void onObjectChanged(int id) {
        long handle = copies.remove(id);
        if (handle != OffHeapStore.NONE) {
            offHeap.remove(handle);
            addInlineCandidate(id);
        }
    }

    private void release(long handle) {
        if (handle != OffHeapStore.NONE) {
            offHeap.remove(handle);
            offHeapCount--;
        }
    }

    private long offHeapHandle(int position) {
        return isOffHeap(position) ? handle(position) : OffHeapStore.NONE;
    }

    /** Returns the length of an inline value, or 0 if it is not worth offloading. */
    private int offloadableBytes(int position) {
        int bytes = packedBytes(position);
        return bytes < MIN_OFFLOAD_BYTES ? 0 : bytes;
    }

    @Override
    int add(byte[] buffer, int offset, int length, Value given, boolean complete) {
        int position = super.add(buffer, offset, length, given, complete);
        inlineBytes += offloadableBytes(position);
        return position;
    }

    @Override
    void store(KeyEntry entry, Value value) {
        int before = offloadableBytes(entry.position);
        long handle = offHeapHandle(entry.position);
        super.store(entry, value);
        inlineBytes += offloadableBytes(entry.position) - before;
        release(handle);
    }

    @Override
    void store(KeyEntry entry, long integer) {
        int before = offloadableBytes(entry.position);
        long handle = offHeapHandle(entry.position);
        super.store(entry, integer);
        inlineBytes -= before;
        release(handle);
    }

    @Override
    void onInlined(int position) {
        inlineBytes += offloadableBytes(position);
    }

    @Override
    void remove(KeyEntry entry) {
        int before = offloadableBytes(entry.position);
        long handle = offHeapHandle(entry.position);
        super.remove(entry);
        inlineBytes -= before;
        release(handle);
    }

    @Override
    void onDiscarded() {
        long owned = (long) offHeapCount + copies.size();
        if (owned > 0 && owned == offHeap.size()) {
            offHeap.clear();
        } else if (owned > 0) {
            copies.forEach((_, handle) -> offHeap.remove(handle));
            forEachHandle(offHeap::remove);
        }
        copies.clear();
    }

    /** Writes an off-heap copy of every object that has none. Returns false if the store is full. */
    @Override
    boolean copyObjectsOffHeap() {
        for (int id = 0; id < objects.count(); id++) {
            Value value = objects.find(id);
            if (value != null && copies.get(id) == OffHeapStore.NONE) {
                long handle = offHeap.put(value);
                if (handle == OffHeapStore.NONE) {
                    return false;
                }
                copies.put(id, handle);
            }
        }
        return true;
    }

    @Override
    void write(CheckpointWriter out) {
        super.write(out);
        out.number(inlineBytes);
        out.number(offHeapCount);
        out.block(
                copies.size() * 3,
                to -> copies.forEach((id, handle) -> {
                    to.accept(objects.owner(id.intValue()));
                    to.accept(objects.get(id.intValue()).type().ordinal());
                    to.accept(handle);
                }));
    }

    @Override
    void read(CheckpointReader in) {
        super.read(in);
        inlineBytes = in.number();
        offHeapCount = in.count();
        in.longBlock(numbers -> restoredObjects = numbers);
    }

    @Override
    void afterRead() {
        for (int i = 0; i < restoredObjects.length; i += 3) {
            replaceObject(
                    (int) restoredObjects[i], ValueType.values()[(int) restoredObjects[i + 1]], restoredObjects[i + 2]);
        }
        offHeapCount += restoredObjects.length / 3;
        restoredObjects = NO_OBJECTS;
    }

    @Override
    void forEachHandle(LongConsumer visitor) {
        forEachWhile(position -> {
            if (isOffHeap(position)) {
                visitor.accept(handle(position));
            }
            return true;
        });
    }

    @Override
    boolean offload(long limitBytes) {
        int count = 0;
        for (int left = bucketCount(); left > 0 && offloadableBytes() > limitBytes; left--) {
            if (nextBucket >= bucketCount()) {
                nextBucket = 0;
            }
            int entries = loadBucket(nextBucket++);
            for (int i = 0; i < entries; i++) {
                int position = loadedEntry(i);
                if (isObject(position) ? objectId(position) != retainedId : offloadableBytes(position) > 0) {
                    count = addCandidate(count, position);
                }
            }
            if (count == CANDIDATES || left == 1) {
                int toOffload = left == 1 ? count : count / 2;
                for (int i = 0; i < toOffload && offloadableBytes() > limitBytes; i++) {
                    if (!offloadEntry(candidates[i])) {
                        return false;
                    }
                }
                count = 0;
            }
        }
        return true;
    }

    /** Inserts a candidate in order of last access, oldest first, and returns the new count. */
    private int addCandidate(int count, int position) {
        if (count == CANDIDATES) {
            return count;
        }
        int access = access(position);
        int index = count;
        while (index > 0 && Integer.compareUnsigned(access(candidates[index - 1]), access) > 0) {
            candidates[index] = candidates[index - 1];
            index--;
        }
        candidates[index] = position;
        return count + 1;
    }

    private boolean offloadEntry(int position) {
        int bytes = offloadableBytes(position);
        ValueType type = type(position);
        long handle;
        if (isObject(position)) {
            int id = objectId(position);
            Value value = objects.get(id);
            handle = copies.remove(id);
            assert handle == OffHeapStore.NONE || offHeap.matches(handle, value)
                    : "value was modified without invalidating its off-heap copy";
            if (handle == OffHeapStore.NONE) {
                handle = offHeap.put(value);
            }
        } else if (type == ValueType.STRING) {
            handle = offHeap.put(page(position), packedOffset(position), bytes);
        } else {
            handle = offHeap.put(packedValue(position));
        }
        if (handle == OffHeapStore.NONE) {
            return false;
        }
        markOffHeap(position, type, handle);
        inlineBytes -= bytes;
        offHeapCount++;
        return true;
    }
}
