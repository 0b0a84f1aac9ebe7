package io.clusterjar.engine.cluster.gossip;

/** Flags for work deferred to the end of the current event, like Redis' {@code CLUSTER_TODO_*}. */
public final class ClusterTodo {
    /** Advance the election. */
    public static final int FAILOVER = 1;
    /** Recompute {@code cluster_state}. */
    public static final int STATE = 2;
    /** Write {@code nodes.conf}. */
    public static final int SAVE = 4;
    /** Fsync {@code nodes.conf} when writing it. */
    public static final int FSYNC = 8;
    /** Advance the manual failover. */
    public static final int MANUAL_FAILOVER = 16;
    /** Broadcast a pong to all nodes. */
    public static final int BROADCAST = 32;

    private ClusterTodo() {}
}
