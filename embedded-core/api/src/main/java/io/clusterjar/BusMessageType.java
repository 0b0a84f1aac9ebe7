package io.clusterjar;

/**
 * The message types of the cluster bus, in the order of their wire codes.
 *
 * @since 0.1.0
 */
public enum BusMessageType {
    /** A heartbeat request, with gossip. */
    PING,
    /** A heartbeat reply or a configuration announcement, with gossip. */
    PONG,
    /** A request to join the cluster. */
    MEET,
    /** An announcement that a majority of masters considers a node failed. */
    FAIL,
    /** A Pub/Sub message. */
    PUBLISH,
    /** A replica's request for votes. */
    FAILOVER_AUTH_REQUEST,
    /** A master's vote. */
    FAILOVER_AUTH_ACK,
    /** A correction of the receiver's outdated slot configuration. */
    UPDATE,
    /** A replica's request that its master pause writes for a manual failover. */
    MFSTART,
    /** A message of a Redis module. */
    MODULE,
    /** A sharded Pub/Sub message. */
    PUBLISHSHARD
}
