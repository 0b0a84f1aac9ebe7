package io.clusterjar.engine.aof;

/**
 * Thrown if an AOF cannot be loaded. The message uses Redis' wording and gives the file and, if known, the byte offset.
 */
public final class CorruptAof extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CorruptAof(String message) {
        super(message);
    }

    CorruptAof(String message, Throwable cause) {
        super(message, cause);
    }
}
