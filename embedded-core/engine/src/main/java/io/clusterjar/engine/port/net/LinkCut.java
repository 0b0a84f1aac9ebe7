package io.clusterjar.engine.port.net;

/** The failure mode of a cut link, in order of severity. If several cuts apply, the most severe wins. */
public enum LinkCut {
    /** Buffers all traffic and delivers it when the link heals. */
    HOLD,
    /** Drops all traffic silently. Streams stall, connects hang, and TCP retransmits with exponential backoff. */
    BLACKHOLE,
    /** Resets open streams and refuses new connections. */
    RESET
}
