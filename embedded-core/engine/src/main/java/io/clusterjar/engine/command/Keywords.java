package io.clusterjar.engine.command;

import io.clusterjar.engine.protocol.Args;

/** Parses arguments that must be one of two keywords, such as {@code LEFT | RIGHT}. */
public final class Keywords {
    private Keywords() {}

    /** Returns true for the first lower-case keyword and false for the second. Anything else is a syntax error. */
    public static boolean isFirst(Args args, int argIndex, String first, String second) {
        boolean isFirst = args.is(argIndex, first);
        if (!isFirst && !args.is(argIndex, second)) {
            throw CommandError.syntax();
        }
        return isFirst;
    }
}
