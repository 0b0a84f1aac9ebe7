package io.clusterjar.edge.internal.monitor;

/** The effect of a problem on the health of a machine, in order of increasing severity. */
public enum Impact {
    /** The machine stays ready. */
    DEGRADED,
    /** The machine cannot serve requests, but recovers by itself once the cause is gone. */
    NOT_READY,
    /** The process should be restarted. */
    NOT_LIVE
}
