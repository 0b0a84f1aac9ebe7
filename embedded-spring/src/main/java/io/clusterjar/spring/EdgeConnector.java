package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.frameworks.DeploymentMode;
import java.util.Map;
import java.util.function.Supplier;
import org.springframework.beans.factory.support.DefaultListableBeanFactory;
import org.springframework.context.ConfigurableApplicationContext;

/**
 * Connects the application's Redis clients to the edge machine. Their timeouts and retries stay as the application set
 * them. Lettuce and Jedis read from masters by default, and {@link RedissonReadMode} makes Redisson do so.
 */
final class EdgeConnector {
    /** Without a topology refresh, Lettuce keeps sending commands to a master that has failed. */
    private static final Map<String, Object> CLUSTER_DEFAULTS =
            Map.of(ConnectionProperties.PREFIX + "lettuce.cluster.refresh.period", "5s");

    private static final String WATCH = "clusterjarEdgeAddressWatch";

    private EdgeConnector() {}

    static void register(ConfigurableApplicationContext context) {
        Supplier<RedisDeployment> deployment =
                () -> EdgeHandles.deployment(context.getBeanFactory().getBean(EdgeProperties.BEAN, EdgeRedis.class));
        AddressWatch addresses = reconnectClients((DefaultListableBeanFactory) context.getBeanFactory());
        ServiceConnector.register(context, EdgeProperties.BEAN, deployment, deployment, started -> {
            if (DeploymentMode.of(started) == DeploymentMode.CLUSTER) {
                ConnectionProperties.addDefaults(context.getEnvironment().getPropertySources(), CLUSTER_DEFAULTS);
                addresses.start();
            }
        });
        RedissonReadMode.register(context, deployment);
    }

    /** Makes each client that is present close its connections from the addresses that the returned watch reports. */
    private static AddressWatch reconnectClients(DefaultListableBeanFactory beans) {
        AddressWatch watch = new AddressWatch();
        beans.registerSingleton(WATCH, watch);
        beans.registerDisposableBean(WATCH, watch);
        if (OptionalTypes.has("io.lettuce.core.RedisClient")) {
            LettuceReconnect.register(beans, watch);
        }
        if (OptionalTypes.has("redis.clients.jedis.Jedis") && OptionalTypes.has(ClientPostProcessor.FACTORY_TYPE)) {
            beans.registerSingleton("clusterjarEdgeJedisReconnect", new JedisReconnect(watch));
        }
        Class<?> redisson = OptionalTypes.find(RedissonConfig.CUSTOMIZER);
        if (redisson != null) {
            RedissonReconnect.register(beans, redisson, watch);
        }
        return watch;
    }
}
