package io.clusterjar;

/**
 * The replication role of a node.
 *
 * @since 0.1.0
 */
public enum NodeRole {
    /** A node that accepts writes and can own slots. */
    MASTER,
    /** A node that replicates a master. */
    REPLICA
}
