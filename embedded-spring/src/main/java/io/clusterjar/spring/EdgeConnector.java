package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.frameworks.DeploymentMode;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Connects the application's Redis clients to the edge machine. Their timeouts and retries stay as the application set
 * them. Lettuce and Jedis read from masters by default, and {@link RedissonReadMode} makes Redisson do so.
 */
final class EdgeConnector {
    /** Without a topology refresh, Lettuce keeps sending commands to a master that has failed. */
    private static final Map<String, Object> CLUSTER_DEFAULTS =
            Map.of(ConnectionProperties.PREFIX + "lettuce.cluster.refresh.period", "5s");

    private EdgeConnector() {}

    static void register(ConfigurableApplicationContext context) {
        Supplier<RedisDeployment> deployment =
                () -> EdgeHandles.deployment(context.getBeanFactory().getBean(EdgeProperties.BEAN, EdgeRedis.class));
        ServiceConnector.register(context, EdgeProperties.BEAN, deployment, deployment, started -> {
            if (DeploymentMode.of(started) == DeploymentMode.CLUSTER) {
                ConnectionProperties.addDefaults(context.getEnvironment().getPropertySources(), CLUSTER_DEFAULTS);
            }
        });
        RedissonReadMode.register(context, deployment);
    }
}
