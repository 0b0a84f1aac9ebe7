package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;

/** Parses numeric arguments and throws Redis' errors for invalid ones. */
public final class NumericArgs {
    private NumericArgs() {}

    /** Parses a signed 64-bit integer in canonical form. */
    public static long parseLong(Args args, int argIndex) {
        return parseLong(args, argIndex, "ERR value is not an integer or out of range");
    }

    public static long parseLong(Args args, int argIndex, String error) {
        try {
            return Numbers.parseLong(args.buffer(), args.offset(argIndex), args.length(argIndex));
        } catch (InvalidNumberException e) {
            throw new CommandError(error);
        }
    }

    public static long parseLong(Args args, int argIndex, long min, long max, String error) {
        long value = parseLong(args, argIndex, error);
        if (value < min || value > max) {
            throw new CommandError(error);
        }
        return value;
    }

    public static int parseInt(Args args, int argIndex) {
        long value = parseLong(args, argIndex);
        if (value < Integer.MIN_VALUE || value > Integer.MAX_VALUE) {
            throw new CommandError(
                    "ERR value is out of range, value must between " + Integer.MIN_VALUE + " and " + Integer.MAX_VALUE);
        }
        return (int) value;
    }

    /** Parses a double. Accepts {@code inf} and rejects {@code nan}. */
    public static double parseDouble(Args args, int argIndex) {
        return parseDouble(args, argIndex, "ERR value is not a valid float");
    }

    public static double parseDouble(Args args, int argIndex, String error) {
        try {
            return Numbers.parseDouble(args.buffer(), args.offset(argIndex), args.length(argIndex));
        } catch (InvalidNumberException e) {
            throw new CommandError(error);
        }
    }
}
