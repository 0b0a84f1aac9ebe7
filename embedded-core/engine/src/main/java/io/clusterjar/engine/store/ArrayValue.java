package io.clusterjar.engine.store;

import java.util.Collections;
import java.util.Iterator;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * A sparse array: strings at unsigned 64-bit indexes, and an insert cursor. Memory and iteration depend on the number
 * of elements only, not on their indexes. Stored elements are never modified.
 */
public final class ArrayValue extends Value {
    /** The one unsigned number that is not an index. */
    public static final long NONE = -1;

    public static final long MAX_INDEX = -2;
    /** Approximate heap size of an element without its bytes. */
    public static final int ELEMENT_BYTES = 84;

    /** The longest string that Redis stores without a separate allocation. */
    static final int INLINE_BYTES = 7;

    private static final int OBJECT_BYTES = 96;
    private static final int REDIS_HEADER_BYTES = 96;

    private final TreeMap<Long, byte[]> elements = new TreeMap<>(Long::compareUnsigned);
    private long lastInserted = NONE;
    private long contentBytes;
    private long redisElementBytes;

    /** Creates an empty array, which must receive an element before the command ends. */
    public ArrayValue() {}

    @Override
    public ValueType type() {
        return ValueType.ARRAY;
    }

    @Override
    public String encoding() {
        return "sliced-array";
    }

    @Override
    public long memoryBytes() {
        return OBJECT_BYTES + (long) elements.size() * ELEMENT_BYTES + contentBytes;
    }

    @Override
    long redisBytes() {
        return RedisSizes.OBJECT + REDIS_HEADER_BYTES + redisElementBytes;
    }

    @Override
    public Value copy() {
        ArrayValue copy = new ArrayValue();
        copy.elements.putAll(elements);
        copy.lastInserted = lastInserted;
        copy.contentBytes = contentBytes;
        copy.redisElementBytes = redisElementBytes;
        return copy;
    }

    /** Returns the number of elements. */
    public int count() {
        return elements.size();
    }

    /** Returns the highest index plus one, unsigned. */
    public long length() {
        return elements.isEmpty() ? 0 : elements.lastKey() + 1;
    }

    /** Returns the index before the insert cursor, or {@link #NONE} if the cursor is at 0. */
    public long lastInserted() {
        return lastInserted;
    }

    public void lastInserted(long index) {
        lastInserted = index;
    }

    public byte @Nullable [] get(long index) {
        return elements.get(index);
    }

    /** Stores an element. Returns true if the index was empty. */
    public boolean set(long index, byte[] element) {
        byte[] previous = elements.put(index, element);
        account(element, 1);
        if (previous != null) {
            account(previous, -1);
        }
        return previous == null;
    }

    /** Deletes the elements in an inclusive range, given in either order, and returns their number. */
    public int delete(long from, long to) {
        int before = elements.size();
        Iterator<byte[]> deleted = view(from, to).values().iterator();
        while (deleted.hasNext()) {
            account(deleted.next(), -1);
            deleted.remove();
        }
        return before - elements.size();
    }

    private void account(byte[] element, int sign) {
        contentBytes += (long) sign * element.length;
        long allocated = element.length <= INLINE_BYTES ? 0 : RedisSizes.text(element.length);
        redisElementBytes += sign * (RedisSizes.POINTER + allocated);
    }

    /** Returns the elements in an inclusive range, in descending order if {@code from} is the higher index. */
    public NavigableMap<Long, byte[]> range(long from, long to) {
        return Collections.unmodifiableNavigableMap(view(from, to));
    }

    public NavigableMap<Long, byte[]> all() {
        return Collections.unmodifiableNavigableMap(elements);
    }

    private NavigableMap<Long, byte[]> view(long from, long to) {
        return Long.compareUnsigned(from, to) <= 0
                ? elements.subMap(from, true, to, true)
                : elements.subMap(to, true, from, true).descendingMap();
    }
}
