package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.profile.ServerProfile;

/** The configuration that {@link Membership} reads. Values may change at any time. */
public interface GossipSettings {
    /** {@code cluster-node-timeout} in milliseconds. */
    long nodeTimeoutMs();

    /** {@code cluster-require-full-coverage}. */
    boolean requireFullCoverage();

    /** {@code cluster-allow-replica-migration}. */
    boolean allowReplicaMigration();

    /** {@code cluster-migration-barrier}. */
    int migrationBarrier();

    /** {@code cluster-replica-no-failover}. */
    boolean replicaNoFailover();

    /** {@code cluster-link-sendbuf-limit} in bytes; 0 is no limit. */
    long linkSendBufferLimitBytes();

    /** {@code cluster-announce-ip}, or else the address of an edge machine, or empty. */
    String announcedIp();

    /** {@code tls-cluster}, which makes the TLS port the primary port in packets. */
    default boolean tlsCluster() {
        return false;
    }

    /** The announced plaintext client port, or 0. */
    int announcedPort();

    /** The announced TLS client port, or 0. */
    default int announcedTlsPort() {
        return 0;
    }

    int announcedBusPort();

    /** {@code cluster-announce-hostname}, or empty. */
    String announcedHostname();

    /** {@code cluster-announce-human-nodename}, or empty. */
    String announcedNodename();

    /** Returns true if a test has injected this bug. */
    default boolean has(InjectedBug bug) {
        return false;
    }

    default ServerProfile profile() {
        return ServerProfile.REDIS_7_2;
    }

    default boolean has(ClusterFeature feature) {
        return profile().has(feature);
    }

    /** {@code cluster-ping-interval} in milliseconds, which is half the node timeout by default. */
    default long pingIntervalMs() {
        return nodeTimeoutMs() / 2;
    }

    /** Returns false after {@code DEBUG DISABLE-CLUSTER-RANDOM-PING 1}. */
    default boolean pingsRandomNodes() {
        return true;
    }

    /** Returns false if the timestamps of other nodes cannot be compared with this node's. */
    default boolean sharesClock() {
        return true;
    }

    /** Returns true on an edge site, whose machines can take over each other's addresses. */
    default boolean isSite() {
        return false;
    }

    /** Returns true if this node broadcasts its new config epoch. A site does that only as Valkey. */
    default boolean broadcastsNewEpoch() {
        return has(ClusterFeature.EPOCH_BROADCAST) && (!isSite() || profile().isValkey());
    }

    /** Returns false after {@code DEBUG DISABLE-CLUSTER-RECONNECTION 1}. */
    default boolean reconnects() {
        return true;
    }

    /** {@code cluster-blacklist-ttl} in milliseconds. */
    default long blacklistTtlMs() {
        return NodeBlacklist.TTL_MS;
    }

    default ClientDetails clientDetails() {
        return ClientDetails.NONE;
    }
}
