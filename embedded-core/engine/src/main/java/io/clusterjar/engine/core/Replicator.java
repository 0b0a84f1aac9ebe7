package io.clusterjar.engine.core;

/**
 * The replication state that the engine depends on. Implementations must call {@link NodeConditions#refresh()} when
 * the role or the loading state changes.
 */
public interface Replicator {
    /** A master without replicas. */
    Replicator NONE = new Replicator() {
        @Override
        public boolean isReplica() {
            return false;
        }

        @Override
        public boolean isLoading() {
            return false;
        }

        @Override
        public boolean isMasterLinkUp() {
            return false;
        }

        @Override
        public int goodReplicaCount() {
            return 0;
        }

        @Override
        public long offset() {
            return 0;
        }
    };

    boolean isReplica();

    /** Returns true while a load prevents clients from being served. */
    boolean isLoading();

    /** Returns true while clients are served the previous data during a load. */
    default boolean isAsyncLoading() {
        return false;
    }

    /** Returns true if this replica's master link is up and synchronised. */
    boolean isMasterLinkUp();

    /** Returns the number of replicas within {@code min-replicas-max-lag}. */
    int goodReplicaCount();

    /** Returns the replication offset. */
    long offset();

    /** Returns the number of bytes in the replication backlog. */
    default long backlogBytes() {
        return 0;
    }

    /** Returns how long pings take to grow the backlog by {@code bytes}, or {@link Long#MAX_VALUE} if they never do. */
    default long timeToGrowBacklogMs(long bytes) {
        return Long.MAX_VALUE;
    }

    /** Returns the unsent bytes of the replication stream for the replica that lags most. */
    default long largestPendingBytes() {
        return 0;
    }

    /** Forces all replicas into a full resync, because keys may have changed without propagation. */
    default void forceFullResync() {}
}
