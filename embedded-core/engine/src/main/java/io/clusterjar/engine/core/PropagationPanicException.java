package io.clusterjar.engine.core;

/**
 * Stops a node because a command from its master or its AOF failed: as {@code propagation-error-behavior} demands, or
 * because an edge replica cannot undo a part of a transaction.
 */
public final class PropagationPanicException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public PropagationPanicException(String message) {
        super(message);
    }
}
