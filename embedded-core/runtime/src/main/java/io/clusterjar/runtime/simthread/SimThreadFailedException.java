package io.clusterjar.runtime.simthread;

/** Wraps the failure of a simulated thread or client callback when no failure listener is set. */
public final class SimThreadFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    SimThreadFailedException(String source, Throwable cause) {
        super(source + " failed: " + cause, cause);
    }
}
