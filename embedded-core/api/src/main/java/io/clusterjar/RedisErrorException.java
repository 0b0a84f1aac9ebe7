package io.clusterjar;

import java.util.Objects;

/**
 * Thrown if a node replies with an error. The message is the reply, starting with the error code.
 *
 * @since 0.1.0
 */
public final class RedisErrorException extends ClusterjarException {
    private static final long serialVersionUID = 1L;

    /**
     * Creates an exception for an error reply.
     *
     * @param text the reply, such as {@code WRONGTYPE Operation against a key ...}
     */
    public RedisErrorException(String text) {
        super(text);
        Objects.requireNonNull(text, "text");
    }

    /** Returns the error code, which is the first word of the reply, such as {@code WRONGTYPE}. */
    public String code() {
        String text = String.valueOf(getMessage());
        int blank = text.indexOf(' ');
        return blank < 0 ? text : text.substring(0, blank);
    }
}
