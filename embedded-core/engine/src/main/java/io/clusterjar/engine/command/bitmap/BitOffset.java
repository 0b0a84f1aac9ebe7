package io.clusterjar.engine.command.bitmap;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.StringLimits;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.InvalidNumberException;
import io.clusterjar.engine.util.Numbers;

/** Parses bit offsets and checks them against the maximum string length. */
final class BitOffset {
    private BitOffset() {}

    static long parseArg(Call call, int argIndex) {
        Args args = call.args();
        return check(call, parse(args, args.offset(argIndex), args.length(argIndex)));
    }

    /** Parses an offset. With a {@code #} prefix, it is in units of {@code width} bits. */
    static long parseArg(Call call, int argIndex, int width) {
        Args args = call.args();
        int offset = args.offset(argIndex);
        int length = args.length(argIndex);
        if (length > 0 && args.buffer()[offset] == '#') {
            return check(call, parse(args, offset + 1, length - 1) * width);
        }
        return check(call, parse(args, offset, length));
    }

    private static long parse(Args args, int offset, int length) {
        try {
            return Numbers.parseLong(args.buffer(), offset, length);
        } catch (InvalidNumberException _) {
            throw outOfRange();
        }
    }

    private static long check(Call call, long bit) {
        if (bit < 0 || bit >> 3 >= StringLimits.maxLengthBytes(call)) {
            throw outOfRange();
        }
        return bit;
    }

    private static CommandError outOfRange() {
        return new CommandError("ERR bit offset is not an integer or out of range");
    }
}
