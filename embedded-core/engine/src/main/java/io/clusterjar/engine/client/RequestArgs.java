package io.clusterjar.engine.client;

import io.clusterjar.engine.util.Bytes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Validates and encodes command arguments passed to the public API. */
public final class RequestArgs {
    private RequestArgs() {}

    /** Rejects an empty array and null elements. */
    public static void check(String parameter, @Nullable Object[] args) {
        checkEach(parameter, args);
        if (args.length == 0) {
            throw new IllegalArgumentException(parameter + "=[] must contain a command name");
        }
    }

    /** Rejects null elements. */
    static void checkEach(String parameter, @Nullable Object[] args) {
        Objects.requireNonNull(args, parameter);
        for (int i = 0; i < args.length; i++) {
            if (args[i] == null) {
                throw new IllegalArgumentException(parameter + "[" + i + "]=null");
            }
        }
    }

    /** Validates the arguments and encodes them as UTF-8. */
    public static byte[][] utf8(String... args) {
        check("words", args);
        byte[][] bytes = new byte[args.length][];
        for (int i = 0; i < args.length; i++) {
            bytes[i] = Bytes.utf8(args[i]);
        }
        return bytes;
    }
}
