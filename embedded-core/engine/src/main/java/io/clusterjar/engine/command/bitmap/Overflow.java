package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;

/** The {@code OVERFLOW} modes of {@code BITFIELD}. */
enum Overflow {
    /** Keeps the low bits. */
    WRAP,
    /** Saturates at the minimum or maximum. */
    SAT,
    /** Skips the write and replies with null. */
    FAIL;

    static Overflow parse(Args args, int argIndex) {
        if (args.is(argIndex, "wrap")) {
            return WRAP;
        } else if (args.is(argIndex, "sat")) {
            return SAT;
        } else if (args.is(argIndex, "fail")) {
            return FAIL;
        }
        throw new CommandError("ERR Invalid OVERFLOW type specified");
    }
}
