package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.LongDouble;
import io.clusterjar.engine.util.Numbers;

/** Parses the timeouts of blocking commands. A timeout of 0 blocks indefinitely. */
public final class Timeouts {
    private static final double MAX_MS = 9.2e18;

    private Timeouts() {}

    /** Parses fractional seconds and rounds up to milliseconds. */
    public static long secondsAsMs(Call call, int argIndex) {
        double ms = seconds(call.args(), argIndex) * 1000;
        if (ms > MAX_MS) {
            throw new CommandError("ERR timeout is out of range");
        }
        long timeoutMs = (long) Math.ceil(ms);
        return checkRange(call, timeoutMs);
    }

    /** Parses integer milliseconds. */
    public static long ms(Call call, int argIndex) {
        return checkRange(
                call, NumericArgs.parseLong(call.args(), argIndex, "ERR timeout is not an integer or out of range"));
    }

    private static long checkRange(Call call, long timeoutMs) {
        if (timeoutMs < 0) {
            throw new CommandError("ERR timeout is negative");
        }
        if (timeoutMs > Long.MAX_VALUE - call.nowMs()) {
            throw new CommandError("ERR timeout is out of range");
        }
        return timeoutMs;
    }

    /** Parses seconds. A value that fits only a {@code long double} is out of range rather than malformed. */
    private static double seconds(Args args, int argIndex) {
        try {
            return Numbers.parseDouble(args.buffer(), args.offset(argIndex), args.length(argIndex));
        } catch (InvalidNumberException notDouble) {
            try {
                return LongDouble.parse(args.buffer(), args.offset(argIndex), args.length(argIndex))
                        .toDouble();
            } catch (InvalidNumberException _) {
                throw new CommandError("ERR timeout is not a float or out of range");
            }
        }
    }
}
