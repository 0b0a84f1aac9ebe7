package io.clusterjar;

/**
 * The steps at which a rolling upgrade can be held, in order.
 *
 * @see EmbeddedCluster#rollingUpgrade(ServerVersion, UpgradeStep)
 * @since 0.1.0
 */
public enum UpgradeStep {
    /** All replicas run the new version and are in sync. All masters run the old version. */
    REPLICAS_UPGRADED,

    /** One shard has failed over to its upgraded replica. The version that a client reaches depends on the key. */
    FIRST_FAILED_OVER,

    /** All masters run the new version. The former masters are their replicas and still run the old version. */
    ALL_FAILED_OVER
}
