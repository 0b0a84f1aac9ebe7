package io.clusterjar.engine;

/**
 * The replication state that the engine depends on. Implementations must call {@link Engine#conditionsChanged()} when
 * the role or the loading state changes.
 */
public interface Replicator {
    /** A master without replicas. */
    Replicator ALONE = new Replicator() {
        @Override
        public boolean isReplica() {
            return false;
        }

        @Override
        public boolean loading() {
            return false;
        }

        @Override
        public boolean masterLinkUp() {
            return false;
        }

        @Override
        public int goodReplicas() {
            return 0;
        }

        @Override
        public long offset() {
            return 0;
        }
    };

    boolean isReplica();

    /** Returns true while a load prevents clients from being served. */
    boolean loading();

    /** Returns true while clients are served the previous data during a load. */
    default boolean loadingBeside() {
        return false;
    }

    /** Returns true if this replica's master link is up and synchronised. */
    boolean masterLinkUp();

    /** Returns the number of replicas within {@code min-replicas-max-lag}. */
    int goodReplicas();

    /** Returns the replication offset. */
    long offset();

    /** Returns the number of bytes in the replication backlog. */
    default long backlogBytes() {
        return 0;
    }

    /** Returns the unsent bytes of the replication stream for the replica that lags most. */
    default long largestPendingBytes() {
        return 0;
    }

    /** Forces all replicas into a full resync, because keys may have changed without propagation. */
    default void loseTrack() {}
}
