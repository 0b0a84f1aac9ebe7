package io.clusterjar.engine.core;

/** Stops a node because a command from its master or its AOF failed, as {@code propagation-error-behavior} demands. */
public final class PropagationPanicException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PropagationPanicException(String message) {
        super(message);
    }
}
