package io.clusterjar.requests;

import io.clusterjar.base.Glob;
import java.util.List;

/** A live or journalled request, as seen by a {@link RequestFilter}. */
public interface Asked {
    String node();

    /**
     * Returns the lower-case command name, such as {@code client|setname}, or the first argument if the command is
     * unknown.
     */
    String command();

    /** Returns true if the command only reads keys. */
    boolean reads();

    boolean writes();

    /** Returns the keys, truncated in number and length. For an unknown command, returns the second argument. */
    List<byte[]> keys();

    /** Returns the truncated arguments, starting with the command name. Secrets are redacted. */
    List<byte[]> words();

    default boolean hasKey(byte[] pattern) {
        return keys().stream().anyMatch(key -> Glob.matches(pattern, key));
    }

    /** Returns true if an argument after the command name matches, ignoring case. */
    default boolean hasWord(byte[] pattern) {
        return words().stream().skip(1).anyMatch(word -> Glob.matches(pattern, word, true));
    }

    /** Returns the client name, or an empty string. */
    String clientName();

    /** Returns the name of the client's network endpoint. */
    String place();
}
