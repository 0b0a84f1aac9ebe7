package io.clusterjar.engine.config;

import io.clusterjar.engine.profile.ClusterFeature;

/** The number of databases of a node. */
public final class DatabaseCount {
    private DatabaseCount() {}

    /** Returns {@code cluster-databases} where that parameter applies, and otherwise {@code databases}. */
    public static int of(ServerConfig config) {
        boolean separate =
                config.flag(ConfigKey.CLUSTER_ENABLED) && config.profile().has(ClusterFeature.DATABASES);
        return config.integer(separate ? ConfigKey.CLUSTER_DATABASES : ConfigKey.DATABASES);
    }
}
