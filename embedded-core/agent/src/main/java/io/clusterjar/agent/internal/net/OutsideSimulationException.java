package io.clusterjar.agent.internal.net;

/** The failure of a network guard. It has no stack trace, because its message contains that of the offending thread. */
final class OutsideSimulationException extends RuntimeException {
    private static final long serialVersionUID = 1;

    OutsideSimulationException(String message) {
        super(message, null, true, false);
    }
}
