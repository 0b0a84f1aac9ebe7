package io.clusterjar.command;

import io.clusterjar.base.NotANumber;
import io.clusterjar.base.Numbers;
import io.clusterjar.protocol.Args;

/** Parses numeric arguments and throws Redis' errors for invalid ones. */
public final class Words {
    private Words() {}

    /** Parses a signed 64-bit integer in canonical form. */
    public static long integer(Args args, int word) {
        return integer(args, word, "ERR value is not an integer or out of range");
    }

    public static long integer(Args args, int word, String error) {
        try {
            return Numbers.parseLong(args.buffer(), args.offset(word), args.length(word));
        } catch (NotANumber e) {
            throw new CommandError(error);
        }
    }

    public static long integer(Args args, int word, long min, long max, String error) {
        long value = integer(args, word, error);
        if (value < min || value > max) {
            throw new CommandError(error);
        }
        return value;
    }

    public static int shortInteger(Args args, int word) {
        long value = integer(args, word);
        if (value < Integer.MIN_VALUE || value > Integer.MAX_VALUE) {
            throw new CommandError(
                    "ERR value is out of range, value must between " + Integer.MIN_VALUE + " and " + Integer.MAX_VALUE);
        }
        return (int) value;
    }

    /** Parses a double. Accepts {@code inf} and rejects {@code nan}. */
    public static double number(Args args, int word) {
        return number(args, word, "ERR value is not a valid float");
    }

    public static double number(Args args, int word, String error) {
        try {
            return Numbers.parseDouble(args.buffer(), args.offset(word), args.length(word));
        } catch (NotANumber e) {
            throw new CommandError(error);
        }
    }
}
