package io.clusterjar.engine.persistence.aof;

/**
 * Thrown if an AOF cannot be loaded. The message uses Redis' wording and gives the file and, if known, the byte offset.
 */
public final class CorruptAofException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    CorruptAofException(String message) {
        super(message);
    }

    CorruptAofException(String message, Throwable cause) {
        super(message, cause);
    }
}
