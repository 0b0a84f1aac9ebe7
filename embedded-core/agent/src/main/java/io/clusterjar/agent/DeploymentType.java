package io.clusterjar.agent;

/**
 * The kind of Redis deployment that a simulated application uses.
 *
 * @since 0.1.0
 */
public enum DeploymentType {
    /** A Redis Cluster. */
    CLUSTER,
    /** A master and its replicas, monitored by sentinels. */
    SENTINEL,
    /** A master and its replicas, without automatic failover. */
    STANDALONE
}
