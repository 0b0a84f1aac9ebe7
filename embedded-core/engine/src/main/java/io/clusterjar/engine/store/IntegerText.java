package io.clusterjar.engine.store;

/** The decimal form of the integers that a {@link StringValue} stores as numbers. */
final class IntegerText {
    /** The length of the longest integer, including its sign. */
    static final int MAX_BYTES = 20;

    private IntegerText() {}

    /** Returns the length of the decimal form, including the sign. */
    static int digits(long value) {
        if (value == Long.MIN_VALUE) {
            return MAX_BYTES;
        }
        int count = value < 0 ? 2 : 1;
        long rest = Math.abs(value);
        for (long limit = 10; rest >= limit && limit <= Long.MAX_VALUE / 10; limit *= 10) {
            count++;
        }
        return rest >= 1_000_000_000_000_000_000L ? MAX_BYTES - (value < 0 ? 0 : 1) : count;
    }
}
