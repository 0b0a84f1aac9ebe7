package io.clusterjar.engine;

/** Stops a node because a command from its master or its AOF failed, as {@code propagation-error-behavior} demands. */
public final class PropagationPanic extends RuntimeException {
    private static final long serialVersionUID = 1L;

    PropagationPanic(String message) {
        super(message);
    }
}
