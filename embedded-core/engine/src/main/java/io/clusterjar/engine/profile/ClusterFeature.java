package io.clusterjar.engine.profile;

import static io.clusterjar.engine.profile.ServerProfile.REDIS_7_4;
import static io.clusterjar.engine.profile.ServerProfile.REDIS_8_8;
import static io.clusterjar.engine.profile.ServerProfile.VALKEY_8_1;
import static io.clusterjar.engine.profile.ServerProfile.VALKEY_9_1;

/** The differences from Redis 7.2 in cluster mode and in failovers. */
public enum ClusterFeature implements Feature {
    /** {@code SORT} accepts {@code BY} and {@code GET} patterns that stay in the key's slot. */
    SORT_PATTERNS(REDIS_7_4, REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** {@code SUNSUBSCRIBE} is not redirected. */
    LOCAL_SUNSUBSCRIBE(REDIS_8_8),
    /** {@code CLUSTER SLOT-STATS}. */
    SLOT_STATS(REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** {@code CLUSTER SLOT-STATS} also reports memory. */
    SLOT_MEMORY(REDIS_8_8),

    /** A manual failover need not wait for the previous election to expire. */
    REPEATED_MANUAL_FAILOVER(VALKEY_8_1, VALKEY_9_1),
    /** Replicas with equal offsets are ranked by node ID, and failed shards by shard ID. */
    ORDERED_ELECTIONS(VALKEY_8_1, VALKEY_9_1),
    /** Election delays scale with the node timeout, and a replica without a competitor has none. */
    FAST_ELECTIONS(VALKEY_9_1),
    /** {@code SHUTDOWN FAILOVER} and {@code SHUTDOWN SAFE}. */
    SHUTDOWN_FAILOVER(VALKEY_9_1),
    /** {@code CLIENT CAPA redirect}, and {@code READONLY} and {@code READWRITE} without cluster mode. */
    STANDALONE_REDIRECTS(VALKEY_8_1, VALKEY_9_1),
    /** A demoted master redirects blocked clients instead of closing them. */
    BLOCKED_CLIENT_REDIRECTS(VALKEY_9_1),
    /** {@code CLUSTER KEYSLOT} works without cluster mode. */
    STANDALONE_KEYSLOT(VALKEY_9_1),
    /** {@code CLUSTER SETSLOT} is replicated before it is applied, and has a {@code TIMEOUT}. */
    REPLICATED_SETSLOT(VALKEY_8_1, VALKEY_9_1),
    /** Nodes gossip the IP addresses that they announce to clients. */
    CLIENT_ADDRESSES(VALKEY_8_1, VALKEY_9_1),
    /** Nodes gossip the ports that they announce to clients, and their availability zone. */
    CLIENT_PORTS_AND_ZONE(VALKEY_9_1),
    /** A sentinel's {@code INFO} has {@code sentinel_total_tilt}. */
    TILT_COUNT(REDIS_8_8, VALKEY_9_1),
    /** {@code cluster-databases}. */
    DATABASES(VALKEY_9_1),

    /** {@code CLUSTER SHARDS} has shard IDs, and {@code CLUSTER INFO} counts failed nodes and bus bytes. */
    EXTENDED_REPORTS(VALKEY_9_1);

    private final int profiles;

    ClusterFeature(ServerProfile... profiles) {
        this.profiles = Feature.in(profiles);
    }

    @Override
    public int profiles() {
        return profiles;
    }
}
