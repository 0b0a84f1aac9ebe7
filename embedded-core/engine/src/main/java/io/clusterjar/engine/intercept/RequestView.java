package io.clusterjar.engine.intercept;

import io.clusterjar.engine.util.Glob;
import java.util.List;

/** A live or journalled request, as seen by a {@link RequestFilter}. */
public interface RequestView {
    String node();

    /**
     * Returns the lower-case command name, such as {@code client|setname}, or the first argument if the command is
     * unknown.
     */
    String command();

    /** Returns true if the command only reads keys. */
    boolean isReadOnly();

    boolean isWrite();

    /** Returns the keys, truncated in number and length. For an unknown command, returns the second argument. */
    List<byte[]> keys();

    /** Returns the truncated arguments, starting with the command name. Secrets are redacted. */
    List<byte[]> args();

    /** Returns true if reports must not show the keys and arguments, because any of them may be a secret. */
    boolean hidesArguments();

    default boolean hasKey(byte[] pattern) {
        return keys().stream().anyMatch(key -> Glob.matches(pattern, key));
    }

    /** Returns true if an argument after the command name matches, ignoring case. */
    default boolean hasArg(byte[] pattern) {
        return args().stream().skip(1).anyMatch(arg -> Glob.matches(pattern, arg, true));
    }

    /** Returns the client name, or an empty string. */
    String clientName();

    /** Returns the name of the client's network endpoint. */
    String endpoint();
}
