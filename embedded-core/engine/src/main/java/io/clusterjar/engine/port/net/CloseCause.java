package io.clusterjar.engine.port.net;

/** The reason why a stream ended. */
public enum CloseCause {
    /** The peer closed the stream cleanly. */
    END_OF_STREAM,
    /** The peer or a fault reset the stream. */
    RESET,
    /** Nothing is listening at the address. */
    REFUSED,
    /** The connect timed out, or sent data stayed unacknowledged for too long. */
    TIMED_OUT
}
