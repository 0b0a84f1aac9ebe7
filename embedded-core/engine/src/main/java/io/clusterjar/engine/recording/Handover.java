package io.clusterjar.engine.recording;

import org.jspecify.annotations.Nullable;

/**
 * A moment at which one data set took the place of another: a promotion or a restart.
 *
 * @param master the replaced node
 * @param successor the node that replaced it, or the node itself after a restart
 * @param replicationId the successor's ID at that moment
 * @param offset the successor's replication offset
 * @param data the successor's data
 * @param lastTerm the number of the latest term that began earlier
 * @param takeover the spread of a {@link Kind#FORCED} promotion in a cluster, otherwise null
 */
public record Handover(
        Kind kind,
        long atNs,
        String master,
        String successor,
        String replicationId,
        long offset,
        Position data,
        int lastTerm,
        @Nullable Takeover takeover) {
    /** The ways in which a node takes over. */
    public enum Kind {
        /** A cluster replica won an election after its master had failed. */
        ELECTION,
        /** A cluster replica won the election of a {@code CLUSTER FAILOVER}. */
        MANUAL_ELECTION,
        /** A replica was promoted without an election: by {@code TAKEOVER}, or by any means outside a cluster. */
        FORCED,
        /**
         * A master stepped down for one that took its epoch without an election. {@code CLUSTER SETSLOT .. NODE} or
         * {@code CLUSTER BUMPEPOCH} on a replaced master that is unaware of its successor has this effect.
         */
        EPOCH_BUMP,
        RESTART
    }
}
