package io.clusterjar.engine.store;

/** The decimal form of the integers that a {@link StringValue} stores as numbers. */
final class IntegerText {
    /** The length of the longest integer, including its sign. */
    static final int MAX_BYTES = 20;

    private IntegerText() {}

    /** Checks the syntax without parsing, because a failed parse throws and most strings are not integers. */
    static boolean looksLikeInteger(byte[] source, int offset, int lengthBytes) {
        if (lengthBytes == 0 || lengthBytes > MAX_BYTES) {
            return false;
        }
        int at = offset;
        int end = offset + lengthBytes;
        if (source[at] == '-' && ++at == end) {
            return false;
        }
        if (source[at] == '0') {
            return lengthBytes == 1;
        }
        for (; at < end; at++) {
            if (source[at] < '0' || source[at] > '9') {
                return false;
            }
        }
        return true;
    }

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
