package io.clusterjar.engine.command.string;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.StringValue;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.Xxh3;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/** A comparison of a key's value, or of its digest, with an argument. */
enum ValueCondition {
    IFEQ,
    IFNE,
    IFDEQ,
    IFDNE;

    private static final int DIGEST_LENGTH = 16;

    /** Returns the condition that an argument names, or null. */
    static @Nullable ValueCondition parse(Args args, int argIndex) {
        if (args.is(argIndex, "ifeq")) {
            return IFEQ;
        } else if (args.is(argIndex, "ifne")) {
            return IFNE;
        } else if (args.is(argIndex, "ifdeq")) {
            return IFDEQ;
        }
        return args.is(argIndex, "ifdne") ? IFDNE : null;
    }

    /** Returns the XXH3 hash of a value as 16 hexadecimal digits. */
    static String digest(StringValue value) {
        return HexFormat.of().toHexDigits(Xxh3.hash(value::toBytes, value.lengthBytes()));
    }

    /** Evaluates the condition. A missing value differs from every argument. */
    boolean isMet(@Nullable StringValue value, Args args, int argIndex) {
        boolean equal = value != null
                && (this == IFEQ || this == IFNE ? hasBytes(value, args, argIndex) : hasDigest(value, args, argIndex));
        return equal == (this == IFEQ || this == IFDEQ);
    }

    private static boolean hasBytes(StringValue value, Args args, int argIndex) {
        return value.lengthBytes() == args.length(argIndex)
                && Bytes.equal(value.toBytes(), args.buffer(), args.offset(argIndex), args.length(argIndex));
    }

    private static boolean hasDigest(StringValue value, Args args, int argIndex) {
        if (args.length(argIndex) != DIGEST_LENGTH) {
            throw new CommandError("ERR must be exactly 16 hexadecimal characters");
        }
        return digest(value).equalsIgnoreCase(args.text(argIndex));
    }
}
