package io.clusterjar.client;

import io.clusterjar.base.Bytes;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The words of a request as callers give them, who may be mistaken. */
public final class Words {
    private Words() {}

    /** Refuses a request without words, or with one that is null. */
    public static void check(String parameter, @Nullable Object[] words) {
        checkEach(parameter, words);
        if (words.length == 0) {
            throw new IllegalArgumentException(parameter + "=[] must contain a command name");
        }
    }

    /** Refuses null among them. */
    static void checkEach(String parameter, @Nullable Object[] words) {
        Objects.requireNonNull(words, parameter);
        for (int i = 0; i < words.length; i++) {
            if (words[i] == null) {
                throw new IllegalArgumentException(parameter + "[" + i + "]=null");
            }
        }
    }

    /** A request in UTF-8, when nothing is wrong with {@code words}. */
    public static byte[][] utf8(String... words) {
        check("words", words);
        byte[][] bytes = new byte[words.length][];
        for (int i = 0; i < words.length; i++) {
            bytes[i] = Bytes.utf8(words[i]);
        }
        return bytes;
    }
}
