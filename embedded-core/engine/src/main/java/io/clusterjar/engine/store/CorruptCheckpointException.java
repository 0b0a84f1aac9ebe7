package io.clusterjar.engine.store;

/** Thrown when a checkpoint is damaged or does not fit the node that reads it. */
public final class CorruptCheckpointException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public CorruptCheckpointException(String message) {
        super(message);
    }
}
