package io.clusterjar.runtime.virtualnet;

/**
 * The kernel's state for one end of a virtual stream. The two ends change independently, so half-open connections are
 * possible.
 */
enum TcpState {
    /** SYN sent, no answer yet. */
    CONNECTING,
    /** The peer's SYN is in flight. */
    EXPECTED,
    /** Established, as far as this end knows. */
    OPEN,
    /** Closed by the process. The remaining data and the FIN are sent in this iteration. */
    ENDING,
    /** Closed. Incoming segments are answered with a reset. */
    CLOSED,
    /** The machine lost power. Nothing is sent or retransmitted. */
    VANISHED;

    enum Event {
        /** A SYN was accepted or answered. */
        OPENED,
        /** The process closes the stream cleanly. */
        CLOSE,
        END_SENT,
        /** A reset, refusal, timeout or the peer's FIN ends the stream. */
        OVER,
        POWER_LOST
    }

    /** Returns the state after {@code event}. An event that no longer applies leaves it unchanged. */
    TcpState after(Event event) {
        return switch (event) {
            case OPENED -> isOpening() ? OPEN : this;
            case CLOSE -> this == OPEN ? ENDING : isOpening() ? CLOSED : this;
            case END_SENT -> this == ENDING ? CLOSED : this;
            case OVER -> isTerminated() ? this : CLOSED;
            case POWER_LOST -> VANISHED;
        };
    }

    boolean isOpening() {
        return this == CONNECTING || this == EXPECTED;
    }

    boolean isWritable() {
        return this == OPEN || this == CONNECTING;
    }

    /** Returns true if the process no longer uses the stream. */
    boolean isTerminated() {
        return this == ENDING || this == CLOSED || this == VANISHED;
    }

    /** Returns true if the kernel accepts segments for the stream instead of answering with a reset. */
    boolean acceptsSegments() {
        return this == CONNECTING || this == OPEN;
    }

    /** Returns true if the kernel retransmits unacknowledged data. */
    boolean retransmits() {
        return this == OPEN || this == ENDING || this == CLOSED;
    }
}
