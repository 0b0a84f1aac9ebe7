package io.clusterjar.runtime.strand;

/** Wraps the failure of a simulated thread or client callback when no failure listener is set. */
public final class StrandFailedException extends RuntimeException {
    private static final long serialVersionUID = 1;

    StrandFailedException(String who, Throwable cause) {
        super(who + " failed: " + cause, cause);
    }
}
