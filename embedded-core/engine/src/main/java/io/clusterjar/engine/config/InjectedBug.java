package io.clusterjar.engine.config;

/**
 * Deliberate bugs that prove the invariants and checkers can fail. Only this project's own tests can inject them; no
 * configuration parameter does.
 */
public enum InjectedBug {
    /** A master grants every vote request in an epoch. */
    VOTES_TWICE,
    /** A master does not persist its vote in {@code nodes.conf}. */
    DOES_NOT_PERSIST_VOTE,
    /** A single vote wins an election. */
    NEEDS_NO_MAJORITY,
    /** No {@code UPDATE} is sent to a node that claims slots with a stale epoch. */
    SENDS_NO_UPDATE,
    /** A partial resync starts one byte too early. */
    SENDS_A_BYTE_TWICE,
    /** A master keeps serving in a minority partition. */
    SERVES_IN_A_MINORITY,
    /** A replica expires keys itself. */
    EXPIRES_ON_REPLICAS,
    /** A replaced master keeps its slots. */
    KEEPS_ITS_SLOTS,
    /** A replica starts its election without the rank delay that favours replicas with more data. */
    IGNORES_ITS_RANK,
    /** A write is acknowledged before it is sent to the replicas. */
    FEEDS_REPLICAS_LATE,
    /** A promoted replica claims its slots with the old master's epoch. */
    KEEPS_THE_OLD_EPOCH,
    /** A node adopts the most recently received epoch, even if it is older. */
    ACCEPTS_STALE_EPOCH,
    /** A sentinel grants every vote request in an epoch. */
    SENTINEL_VOTES_TWICE,
    /** A sentinel does not persist the epoch of its vote. */
    SENTINEL_DOES_NOT_PERSIST_VOTE,
    /** A sentinel leads a failover with only its own vote. */
    SENTINEL_NEEDS_NO_MAJORITY,
    /** A sentinel adopts the master from every hello message, regardless of the configuration epoch. */
    SENTINEL_ACCEPTS_STALE_HELLO,
    /** A sentinel does not demote a replaced master when it returns. */
    SENTINEL_DOES_NOT_DEMOTE,
    /** The master of an edge site confirms a write without its replicas. */
    SITE_CONFIRMS_ALONE,
    /** The master of an edge site serves without having compared its data with a majority of the copies. */
    SITE_NEEDS_NO_WITNESS,
    /** A replica of an edge site follows a master with older data. */
    SITE_REPLACES_NEWER_DATA,
    /** The source of a slot move keeps executing writes for the slots. */
    SITE_MOVE_DOES_NOT_FREEZE,
    /** The keys of a slot move are copied although a failover of the source can still undo the freeze. */
    SITE_MOVE_COPIES_UNCOMMITTED,
    /** The source of a slot move deletes its keys before a majority of the target's copies has them. */
    SITE_MOVE_DELETES_UNCONFIRMED,
    /** A node of a resized site gives up slots to any claim with a higher epoch, as in Redis. */
    SITE_MOVE_OBEYS_GOSSIP,
    /** A new master of a resized site serves the slots in its {@code nodes.conf}, instead of those in its data. */
    SITE_MOVE_TRUSTS_NODES_CONF,
    /** A restarted node of an edge site takes part at once, although its disk may be outdated. */
    SITE_TRUSTS_A_RESTART
}
