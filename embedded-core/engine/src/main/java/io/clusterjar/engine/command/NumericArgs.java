package io.clusterjar.engine.command;

import io.clusterjar.engine.profile.KeyFeature;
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
        } catch (InvalidNumberException _) {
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

    /** Parses a score or a weight, which some versions accept only in decimal notation. */
    public static double parseScore(Call call, int argIndex, String error) {
        double value = parseDouble(call.args(), argIndex, error);
        checkDecimal(call, argIndex, error);
        return value;
    }

    /** Rejects hexadecimal notation and white space in a score, if the server version does. */
    public static void checkDecimal(Call call, int argIndex, String error) {
        if (!call.has(KeyFeature.DECIMAL_SCORES)) {
            return;
        }
        Args args = call.args();
        for (int at = 0; at < args.length(argIndex); at++) {
            byte character = args.buffer()[args.offset(argIndex) + at];
            if (character == 'x' || character == 'X' || Character.isWhitespace(character)) {
                throw new CommandError(error);
            }
        }
    }

    public static double parseDouble(Args args, int argIndex, String error) {
        try {
            return Numbers.parseDouble(args.buffer(), args.offset(argIndex), args.length(argIndex));
        } catch (InvalidNumberException _) {
            throw new CommandError(error);
        }
    }
}
