package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.Args;

/**
 * The arguments {@code numkeys key [key ...] end [COUNT count]} of {@code LMPOP}, {@code ZMPOP} and their blocking
 * variants.
 *
 * @param keys the number of keys
 * @param atStart true for {@code LEFT} and {@code MIN}
 */
public record MultiPopOptions(int keys, boolean atStart, long count) {

    /** Parses the arguments. {@code start} and {@code end} are the lower-case keywords for the two ends. */
    public static MultiPopOptions parse(Args args, int numkeysArg, String start, String end) {
        long keys = NumericArgs.parseLong(args, numkeysArg, 1, Long.MAX_VALUE, "ERR numkeys should be greater than 0");
        if (keys >= args.count() - numkeysArg - 1) {
            throw CommandError.syntax();
        }
        int endArg = numkeysArg + (int) keys + 1;
        boolean atStart = Keywords.isFirst(args, endArg, start, end);
        long count = 0;
        for (int argIndex = endArg + 1; argIndex < args.count(); argIndex += 2) {
            if (count > 0 || !args.is(argIndex, "count") || argIndex + 1 == args.count()) {
                throw CommandError.syntax();
            }
            count = NumericArgs.parseLong(args, argIndex + 1, 1, Long.MAX_VALUE, "ERR count should be greater than 0");
        }
        return new MultiPopOptions((int) keys, atStart, Math.max(count, 1));
    }
}
