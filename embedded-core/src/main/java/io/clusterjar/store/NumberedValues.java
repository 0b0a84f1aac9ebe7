package io.clusterjar.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The values that are stored as Java objects, indexed by ID: collections, long strings, and strings that are modified
 * in place. Fixed-size segments avoid copying all of them on growth.
 */
final class NumberedValues {
    private static final int BITS = 10;
    private static final int MASK = (1 << BITS) - 1;
    private static final int UNIT_BYTES = 8;
    private static final Value[] NOTHING = {};

    private @Nullable Value[][] segments = {};
    private int count;
    private final IntList free = new IntList();
    /** The heap size of each value when it was last measured, in units of eight bytes. */
    private final IntList weights = new IntList();
    /** The Redis size of each value, in the same units. */
    private final IntList redisWeights = new IntList();

    /** The position of each value's entry. */
    private final IntList owners = new IntList();

    private long memoryBytes;
    private long redisBytes;

    @Nullable
    Value find(int number) {
        return segments[number >>> BITS][number & MASK];
    }

    /** Returns one more than the highest ID ever assigned. */
    int count() {
        return count;
    }

    int owner(int number) {
        return owners.get(number);
    }

    void owner(int number, int position) {
        owners.set(number, position);
    }

    Value get(int number) {
        Value value = find(number);
        if (value == null) {
            throw new IllegalArgumentException("no value has the number " + number);
        }
        return value;
    }

    void set(int number, Value value) {
        segments[number >>> BITS][number & MASK] = value;
        weigh(number);
    }

    /** Returns the sum of the recorded heap sizes. */
    long memoryBytes() {
        return memoryBytes;
    }

    /** Returns the sum of the recorded Redis sizes. */
    long redisBytes() {
        return redisBytes;
    }

    /** Measures a value again after a change. */
    void weigh(int number) {
        Value value = get(number);
        weigh(number, value.memoryBytes(), value.redisBytes());
    }

    private void weigh(int number, long heapBytes, long bytesInRedis) {
        memoryBytes += replace(weights, number, heapBytes);
        redisBytes += replace(redisWeights, number, bytesInRedis);
    }

    /** Stores a new size and returns the difference from the old one, in bytes. */
    private static long replace(IntList list, int number, long bytes) {
        int units = (int) Math.min(Integer.MAX_VALUE, bytes / UNIT_BYTES);
        long difference = (long) (units - list.get(number)) * UNIT_BYTES;
        list.set(number, units);
        return difference;
    }

    /** Adds a value and returns its ID. */
    int add(Value value) {
        int number = free.size() > 0 ? free.removeLast() : count;
        int segment = number >>> BITS;
        if (segment >= segments.length) {
            int before = segments.length;
            segments = Arrays.copyOf(segments, Math.max(1, before * 2));
            Arrays.fill(segments, before, segments.length, NOTHING);
        }
        int length = segments[segment].length;
        if ((number & MASK) >= length) {
            segments[segment] = Arrays.copyOf(segments[segment], segment > 0 ? 1 << BITS : Math.max(4, length * 2));
        }
        if (number == weights.size()) {
            weights.add(0);
        }
        if (number == redisWeights.size()) {
            redisWeights.add(0);
        }
        if (number == owners.size()) {
            owners.add(Buckets.NONE);
        }
        count = Math.max(count, number + 1); // last, because the allocations above may fail
        set(number, value);
        return number;
    }

    /** Removes a value. Its ID may be reused. */
    void remove(int number) {
        free.add(number);
        segments[number >>> BITS][number & MASK] = null;
        weigh(number, 0, 0);
    }
}
