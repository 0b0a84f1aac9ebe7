package io.clusterjar;

/**
 * The state of a node's process.
 *
 * @since 0.1.0
 */
public enum NodeState {
    /** The node is running. */
    RUNNING,
    /**
     * The node is suspended, as by {@code SIGSTOP} or {@code DEBUG SLEEP}. It accepts connections but does not reply.
     */
    PAUSED,
    /**
     * The node has crashed, was stopped or has not started. Its ports stay reserved for {@link ClusterNode#restart()}.
     */
    DOWN
}
