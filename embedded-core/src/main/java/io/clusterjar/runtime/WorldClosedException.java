package io.clusterjar.runtime;

/** Thrown if the runtime is closed before or during a call. */
public final class WorldClosedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    WorldClosedException(String message) {
        super(message);
    }
}
