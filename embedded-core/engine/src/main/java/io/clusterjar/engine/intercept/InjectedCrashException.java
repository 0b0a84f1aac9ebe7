package io.clusterjar.engine.intercept;

/** Thrown when a request fault kills the node. It aborts the rest of the event-loop iteration. */
public final class InjectedCrashException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public InjectedCrashException(RequestPhase phase) {
        super("killed " + phase, null, false, false);
    }
}
