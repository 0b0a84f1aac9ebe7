package io.clusterjar.requests;

/** Thrown when a request fault kills the node. It aborts the rest of the event-loop iteration. */
public final class KilledInTurn extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public KilledInTurn(Moment at) {
        super("killed " + at, null, false, false);
    }
}
