package io.clusterjar.store;

import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Values that are objects of their own, each known by a number: collections, long strings, and strings that are changed
 * in place. In arrays of equal length, so that more are added without a copy of all.
 */
final class NumberedValues {
    private static final int BITS = 10;
    private static final int MASK = (1 << BITS) - 1;
    private static final int UNIT_BYTES = 8;
    private static final Value[] NOTHING = {};

    private @Nullable Value[][] segments = {};
    private int count;
    private final IntList free = new IntList();
    /** What each value was found to take, in units of eight bytes. */
    private final IntList weights = new IntList();
    /** The Redis size of each value when it was last weighed, in the same units. */
    private final IntList redisWeights = new IntList();

    /** Where the entry of each value is. */
    private final IntList owners = new IntList();

    private long memoryBytes;
    private long redisBytes;

    /** The value with this number, or null. */
    @Nullable
    Value find(int number) {
        return segments[number >>> BITS][number & MASK];
    }

    /** One more than the greatest number that was given. */
    int count() {
        return count;
    }

    /** The position of the entry that holds a value. */
    int owner(int number) {
        return owners.get(number);
    }

    /** Says where the entry is that holds a value. */
    void owner(int number, int position) {
        owners.set(number, position);
    }

    /** The value with this number. */
    Value get(int number) {
        Value value = find(number);
        if (value == null) {
            throw new IllegalArgumentException("no value has the number " + number);
        }
        return value;
    }

    /** Puts another value in the place of one. */
    void set(int number, Value value) {
        segments[number >>> BITS][number & MASK] = value;
        weigh(number);
    }

    /** What all values took when each was weighed last, in bytes. */
    long memoryBytes() {
        return memoryBytes;
    }

    /** Returns the sum of the Redis sizes that the values had when they were last weighed. */
    long redisBytes() {
        return redisBytes;
    }

    /** Looks again how much a value takes, after a change. */
    void weigh(int number) {
        Value value = get(number);
        weigh(number, value.memoryBytes(), value.redisBytes());
    }

    private void weigh(int number, long heapBytes, long bytesInRedis) {
        memoryBytes += replace(weights, number, heapBytes);
        redisBytes += replace(redisWeights, number, bytesInRedis);
    }

    /** Stores a new weight and returns the difference to the old one, in bytes. */
    private static long replace(IntList list, int number, long bytes) {
        int units = (int) Math.min(Integer.MAX_VALUE, bytes / UNIT_BYTES);
        long difference = (long) (units - list.get(number)) * UNIT_BYTES;
        list.set(number, units);
        return difference;
    }

    /** Keeps a value; its number. */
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
        count = Math.max(count, number + 1); // last, for memory may have run out before
        set(number, value);
        return number;
    }

    /** Forgets a value; its number may be given again. */
    void remove(int number) {
        free.add(number);
        segments[number >>> BITS][number & MASK] = null;
        weigh(number, 0, 0);
    }
}
