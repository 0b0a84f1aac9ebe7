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

    /** A node that becomes a replica, or follows another master, broadcasts that at once. */
    ROLE_BROADCAST(REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** A manual failover need not wait for the previous election to expire. */
    REPEATED_MANUAL_FAILOVER(VALKEY_8_1, VALKEY_9_1),
    /** Replicas with equal offsets are ranked by node ID, and failed shards by shard ID. Ranks can improve. */
    ORDERED_ELECTIONS(VALKEY_8_1, VALKEY_9_1),
    /** Election delays scale with the node timeout, and the best replica has none once its siblings see the FAIL. */
    FAST_ELECTIONS(VALKEY_9_1),
    /** A replica with replication offset 0 delays its election further. */
    EMPTY_REPLICA_DELAY(VALKEY_9_1),
    /** A master that denies a vote for a stale config epoch sends the current one in an UPDATE. */
    UPDATE_AFTER_DENIED_VOTE(VALKEY_9_1),
    /** A master may vote again at once, and a replica restarts an election that a newer epoch has overtaken. */
    PROMPT_REELECTIONS(VALKEY_8_1, VALKEY_9_1),
    /** A restarted master does not vote until it may serve clients. */
    NO_VOTE_WHILE_STARTING(VALKEY_9_1),
    /** A shard without slots fails over too. */
    EMPTY_SHARD_FAILOVER(VALKEY_8_1, VALKEY_9_1),
    /** Only masters with slots count towards marking a node as FAIL. */
    FAILURE_REPORTS_OF_VOTERS(VALKEY_8_1, VALKEY_9_1),
    /** A node is marked as FAIL as soon as another node answers at its address. */
    REPLACED_NODES_FAIL(VALKEY_8_1, VALKEY_9_1),
    /** A node repeats MEET until it is answered, and meets a peer again that does not connect back. */
    REPEATED_MEET(VALKEY_8_1, VALKEY_9_1),
    /** A node dials a lost peer 20 times per node timeout. It pings only when it dials, so failures are found later. */
    THROTTLED_RECONNECTS(VALKEY_9_1),
    /** A new config epoch is broadcast at once. */
    EPOCH_BROADCAST(REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** Shard IDs distinguish a failover from a move to another shard, after which a replica discards its offset. */
    SHARD_AWARE_ROLES(VALKEY_8_1, VALKEY_9_1),
    /** A demoted master keeps its slots in a peer's view until the winner claims them. */
    WINNER_CLAIMS_SLOTS(VALKEY_8_1),
    /** A node that follows another master ends the sharded subscriptions of the slots that this master does not own. */
    MOVED_REPLICA_UNSUBSCRIBES(REDIS_7_4, REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** {@code CLUSTER RESET SOFT} gives a replica a new shard ID. */
    RESET_LEAVES_SHARD(VALKEY_9_1),
    /** A master pings its first replica at once, so that clients do not see it as loading. */
    EARLY_REPLICA_PING(VALKEY_9_1),
    /** {@code CLUSTER SLOTS} and {@code CLUSTER REPLICAS} list replicas by node ID. */
    SORTED_REPLICAS(VALKEY_8_1, VALKEY_9_1),
    /** A master deletes the keys of other masters' slots when it starts, instead of importing those slots. */
    DELETES_FOREIGN_KEYS(REDIS_8_8, VALKEY_8_1, VALKEY_9_1),
    /** A replica deletes the keys of other masters' slots when it is promoted. */
    PROMOTION_DELETES_FOREIGN_KEYS(VALKEY_9_1),
    /** {@code DEBUG} can drop all bus packets, close their links, and disable the random ping. */
    BUS_DEBUGGING(VALKEY_8_1, VALKEY_9_1),
    /** {@code DEBUG DISABLE-CLUSTER-RECONNECTION}. */
    RECONNECTION_DEBUGGING(VALKEY_9_1),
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
    /** An importing master follows claims to the slot, and takes the slot when the source gives it up. */
    TARGET_CLAIMS_SLOT(VALKEY_8_1, VALKEY_9_1),
    /** {@code CLUSTER SETSLOT} refuses to migrate a slot to or from the node itself. */
    SETSLOT_REFUSES_MYSELF(VALKEY_9_1),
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
