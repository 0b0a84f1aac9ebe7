package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.Args;

/** The count argument and the limits of {@code HRANDFIELD}, {@code SRANDMEMBER} and {@code ZRANDMEMBER}. */
public final class RandomSamples {
    /** If at least 1/3 of the elements is requested, they are selected in one pass over the collection. */
    public static final int SAMPLING_RATIO = 3;

    /** Limit for a negative count. Redis has no such limit and would exhaust its memory. */
    private static final long MAX_SAMPLES = 1L << 24;

    private static final String OUT_OF_RANGE = "ERR value is out of range";

    private RandomSamples() {}

    /** Parses argument 2. A negative count allows repetitions. */
    public static long parseCount(Args args) {
        long count = NumericArgs.parseLong(args, 2);
        if (count == Long.MIN_VALUE) {
            throw new CommandError(OUT_OF_RANGE + ", value must between -9223372036854775807 and 9223372036854775807");
        }
        return count;
    }

    /** Returns true if the count is followed by {@code keyword}, which doubles the length of the reply. */
    public static boolean parseWithValues(Args args, long count, String keyword) {
        boolean withValues = args.count() > 3;
        if (args.count() > 4 || (withValues && !args.is(3, keyword))) {
            throw CommandError.syntax();
        }
        if (withValues && Math.abs(count) > Long.MAX_VALUE / 2) {
            throw new CommandError(OUT_OF_RANGE);
        }
        return withValues;
    }

    /** Checks the size of a sample with repetitions. */
    public static void checkRepeating(long count) {
        if (count > MAX_SAMPLES) {
            throw new CommandError(OUT_OF_RANGE);
        }
    }
}
