package io.clusterjar.engine;

/**
 * This node's part in replication, as the engine asks for it. {@link Engine#conditionsChanged()} is said when one of
 * the first two answers changes.
 */
public interface Replicator {
    /** A master that nobody replicates. */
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

    /** Whether this node is a replica. */
    boolean isReplica();

    /** Whether data are being loaded, so that clients cannot be served. */
    boolean loading();

    /** Whether data are being loaded while clients are served those of before. */
    default boolean loadingBeside() {
        return false;
    }

    /** On a replica: whether the link to the master is up and in sync. */
    boolean masterLinkUp();

    /** On a master: replicas whose last acknowledgement is recent enough for {@code min-replicas-max-lag}. */
    int goodReplicas();

    /** Bytes of the replication stream so far. */
    long offset();

    /** Returns the number of bytes in the replication backlog. */
    default long backlogBytes() {
        return 0;
    }

    /** Returns the unsent bytes of the replication stream for the replica that lags most. */
    default long largestPendingBytes() {
        return 0;
    }

    /** Keys may have changed without the stream telling: whoever follows this node must take all of them anew. */
    default void loseTrack() {}
}
