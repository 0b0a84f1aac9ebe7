package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.election.ManualFailover;
import io.clusterjar.engine.cluster.gossip.GossipSettings;

/** The configuration of the cluster state machine. Values may change at any time. */
public interface ClusterSettings extends GossipSettings {
    /** {@code cluster-replica-validity-factor}; 0 is no limit. */
    int validityFactor();

    /** {@code tls-replication}, which makes replicas connect to the master's TLS port. */
    default boolean tlsReplication() {
        return false;
    }

    /** {@code repl-ping-replica-period} in milliseconds. */
    long replicaPingPeriodMs();

    /** {@code cluster-manual-failover-timeout} in milliseconds. */
    default long manualFailoverTimeoutMs() {
        return ManualFailover.TIMEOUT_MS;
    }
}
