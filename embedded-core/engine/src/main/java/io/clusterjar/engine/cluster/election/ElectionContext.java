package io.clusterjar.engine.cluster.election;

import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.slot.SlotSet;

/** The state and configuration that an election reads. */
public interface ElectionContext {
    boolean isMaster();

    boolean ownsSlots();

    /** Returns true if this node is a replica of a known master. */
    boolean hasMaster();

    boolean masterFailed();

    boolean masterOwnsSlots();

    /** Returns the size of a majority of the masters that own slots. */
    int quorum();

    /** Returns the number of siblings that may fail over and have a greater offset. */
    int rank();

    long offset();

    /** Returns the time since the last interaction with the master. */
    long dataAgeMs();

    long currentEpoch();

    long lastVoteEpoch();

    /** Returns the greatest config epoch among the owners of one or more slots. An unclaimed slot counts as -1. */
    long maxEpochOf(SlotSet slots);

    /** {@code cluster-node-timeout} in milliseconds. */
    long nodeTimeoutMs();

    /** {@code cluster-replica-validity-factor}; 0 is no limit. */
    int validityFactor();

    /** {@code repl-ping-replica-period} in milliseconds. */
    long pingPeriodMs();

    /** {@code cluster-replica-no-failover}. */
    boolean noFailover();

    /** Returns true if a test has injected this bug. */
    default boolean has(InjectedBug bug) {
        return false;
    }

    /** Returns true if the emulated version has this feature. */
    default boolean has(ClusterFeature feature) {
        return false;
    }

    /** Returns true on an edge site. */
    default boolean isSite() {
        return false;
    }

    /** Returns the number of other failed shards that hold their election before this one. */
    default int shardRank(long nowMs) {
        return 0;
    }

    /** Returns true if every other replica of the master, even a failed one, has reported the master as FAIL. */
    default boolean siblingsSeeMasterFailed() {
        return false;
    }

    /** {@code cluster-manual-failover-timeout} in milliseconds. */
    default long manualTimeoutMs() {
        return ManualFailover.TIMEOUT_MS;
    }
}
