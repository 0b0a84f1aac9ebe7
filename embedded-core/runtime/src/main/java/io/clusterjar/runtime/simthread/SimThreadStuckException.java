package io.clusterjar.runtime.simthread;

/** Thrown when a simulated thread keeps control for too long, usually because it blocks outside virtual time. */
public final class SimThreadStuckException extends RuntimeException {
    private static final long serialVersionUID = 1;

    public SimThreadStuckException(String message) {
        super(message);
    }
}
