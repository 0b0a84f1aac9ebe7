package io.clusterjar.runtime;

/** Thrown if the runtime is closed before or during a call. */
public final class RuntimeClosedException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    RuntimeClosedException(String message) {
        super(message);
    }
}
