package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;

/**
 * The integer type of a bit field: {@code i1} to {@code i64} or {@code u1} to {@code u63}.
 *
 * <p>Sums and their limits wrap around at 64 bits, as in C. This reproduces Redis' replies near the bounds of
 * {@code long}.
 */
record FieldType(boolean signed, int width) {
    private static final int MAX_SIGNED_WIDTH = 64;
    private static final int MAX_UNSIGNED_WIDTH = 63;

    static FieldType parse(Args args, int argIndex) {
        int offset = args.offset(argIndex);
        int length = args.length(argIndex);
        int sign = length > 0 ? args.buffer()[offset] : 0;
        if (sign != 'i' && sign != 'u') {
            throw invalid();
        }
        boolean signed = sign == 'i';
        try {
            long width = Numbers.parseLong(args.buffer(), offset + 1, length - 1);
            if (width < 1 || width > (signed ? MAX_SIGNED_WIDTH : MAX_UNSIGNED_WIDTH)) {
                throw invalid();
            }
            return new FieldType(signed, (int) width);
        } catch (InvalidNumberException _) {
            throw invalid();
        }
    }

    private static CommandError invalid() {
        return new CommandError("ERR Invalid bitfield type. Use something like i16 u8."
                + " Note that u64 is not supported but i64 is.");
    }

    /** Converts raw bits to a value, with sign extension if the type is signed. */
    long fromBits(long bits) {
        int unused = Long.SIZE - width;
        return signed ? bits << unused >> unused : bits;
    }

    private long max() {
        return signed ? (1L << (width - 1)) - 1 : -1L >>> (Long.SIZE - width);
    }

    private boolean isAboveMax(long value, long increment) {
        long headroom = max() - value;
        if (!signed) {
            return Long.compareUnsigned(value, max()) > 0 || (increment > 0 && increment > headroom);
        }
        return value > max()
                || (width != Long.SIZE && increment > headroom)
                || (value >= 0 && increment > 0 && increment > headroom);
    }

    /** Returns true if the sum underflows. Assumes that it does not exceed the maximum. */
    private boolean isBelowMin(long value, long increment) {
        if (!signed) {
            return increment < 0 && increment < -value;
        }
        long min = -max() - 1;
        long headroom = min - value;
        return value < min
                || (width != Long.SIZE && increment < headroom)
                || (value < 0 && increment < 0 && increment < headroom);
    }

    boolean overflows(long value, long increment) {
        return isAboveMax(value, increment) || isBelowMin(value, increment);
    }

    /** Returns the sum, saturated or wrapped to this type. */
    long sum(long value, long increment, Overflow overflow) {
        if (overflow == Overflow.SAT) {
            if (isAboveMax(value, increment)) {
                return max();
            }
            if (isBelowMin(value, increment)) {
                return signed ? -max() - 1 : 0;
            }
        }
        return fromBits(value + increment & -1L >>> (Long.SIZE - width));
    }
}
