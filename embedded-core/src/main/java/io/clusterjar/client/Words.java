package io.clusterjar.client;

import io.clusterjar.base.Bytes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Validates and encodes command arguments passed to the public API. */
public final class Words {
    private Words() {}

    /** Rejects an empty array and null elements. */
    public static void check(String parameter, @Nullable Object[] words) {
        checkEach(parameter, words);
        if (words.length == 0) {
            throw new IllegalArgumentException(parameter + "=[] must contain a command name");
        }
    }

    /** Rejects null elements. */
    static void checkEach(String parameter, @Nullable Object[] words) {
        Objects.requireNonNull(words, parameter);
        for (int i = 0; i < words.length; i++) {
            if (words[i] == null) {
                throw new IllegalArgumentException(parameter + "[" + i + "]=null");
            }
        }
    }

    /** Validates the arguments and encodes them as UTF-8. */
    public static byte[][] utf8(String... words) {
        check("words", words);
        byte[][] bytes = new byte[words.length][];
        for (int i = 0; i < words.length; i++) {
            bytes[i] = Bytes.utf8(words[i]);
        }
        return bytes;
    }
}
