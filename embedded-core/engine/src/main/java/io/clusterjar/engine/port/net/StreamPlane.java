package io.clusterjar.engine.port.net;

/** The type of traffic on a stream. A fault can affect some planes only, such as replication but not gossip. */
public enum StreamPlane {
    /** Client commands, including those that one node sends to another ({@code MIGRATE}). */
    CLIENT,
    /** Cluster bus packets between nodes. */
    BUS,
    /** A replica's link to its master. */
    REPLICATION
}
