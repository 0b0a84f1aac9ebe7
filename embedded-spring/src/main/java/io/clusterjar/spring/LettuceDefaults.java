package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ConnectionInfo;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.MasterSuccessor;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode.NodeFlag;
import io.lettuce.core.internal.HostAndPort;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.MappingSocketAddressResolver;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.core.env.Environment;

/**
 * The settings of {@link ClientDefaults#FAST_FAILOVER} for Lettuce that have no Spring Boot property. They are
 * registered as customizers that run first, so the application's own customizers override them. Loaded only if Lettuce
 * is present.
 */
final class LettuceDefaults {
    private static final Duration MAX_RECONNECT_DELAY = Duration.ofMillis(100);

    private LettuceDefaults() {}

    static void register(ConfigurableListableBeanFactory beans, RedisDeployment deployment, Environment environment) {
        DeploymentMode mode = DeploymentMode.of(deployment);
        if (mode == DeploymentMode.CLUSTER) {
            register(beans, "LettuceClientOptionsBuilderCustomizer", LettuceDefaults::dropReplacedMasters);
        }
        register(beans, "ClientResourcesBuilderCustomizer", builder -> {
            if (mode == DeploymentMode.SENTINEL) {
                followSuccessor((ClientResources.Builder) builder, deployment, environment);
            }
        });
    }

    /** Makes Lettuce resend the commands queued for a failed master once another node owns its slots. */
    private static void dropReplacedMasters(Object builder) {
        if (builder instanceof ClusterClientOptions.Builder cluster) {
            cluster.nodeFilter(
                    node -> !node.is(NodeFlag.FAIL) || !node.getSlots().isEmpty());
        }
    }

    private static void followSuccessor(
            ClientResources.Builder builder, RedisDeployment redis, Environment environment) {
        MasterSuccessor successor = new MasterSuccessor(
                redis, ConnectionProperties.masterName(ConnectionInfo.of(redis), environment), null);
        builder.reconnectDelay(() -> Delay.exponential(Duration.ZERO, MAX_RECONNECT_DELAY, 2, TimeUnit.MILLISECONDS))
                .socketAddressResolver(MappingSocketAddressResolver.create((HostAndPort address) ->
                        HostAndPort.of(address.getHostText(), successor.resolve(address.getPort()))));
    }

    private static void register(ConfigurableListableBeanFactory beans, String name, Consumer<Object> customize) {
        Class<?> type = BootTypes.named(name);
        if (type != null) {
            beans.registerSingleton(
                    "embeddedRedis" + name, Proxies.customizer(type, Ordered.HIGHEST_PRECEDENCE, customize));
        }
    }
}
