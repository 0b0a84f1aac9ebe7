package io.clusterjar.engine.protocol;

/**
 * Thrown for malformed RESP. The message is the error reply, after which the connection is closed. Has no stack trace.
 */
public final class RespProtocolException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public RespProtocolException(String text) {
        super("ERR Protocol error: " + text, null, false, false);
    }

    /** Returns the error reply without the leading {@code -}. */
    public String text() {
        return String.valueOf(getMessage());
    }
}
