package io.clusterjar.spring;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.integration.MasterSuccessor;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode.NodeFlag;
import io.lettuce.core.internal.HostAndPort;
import io.lettuce.core.resource.ClientResources;
import io.lettuce.core.resource.Delay;
import io.lettuce.core.resource.MappingSocketAddressResolver;
import java.lang.reflect.Proxy;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.core.Ordered;
import org.springframework.util.ClassUtils;

/**
 * The settings of {@link ClientDefaults#GENTLE} for Lettuce that have no Spring Boot property. They are registered as
 * customizers that run first, so the application's own customizers override them. Loaded only if Lettuce is present.
 */
final class LettuceDefaults {
    /** The packages of the customizer interfaces in Spring Boot 4 and 3. */
    private static final List<String> PACKAGES = List.of(
            "org.springframework.boot.data.redis.autoconfigure.", "org.springframework.boot.autoconfigure.data.redis.");

    private static final Duration MAX_RECONNECT_DELAY = Duration.ofMillis(100);
    private static final ClassLoader LOADER = LettuceDefaults.class.getClassLoader();

    private LettuceDefaults() {}

    static void register(ConfigurableListableBeanFactory beans, RedisDeployment deployment) {
        register(beans, "LettuceClientOptionsBuilderCustomizer", LettuceDefaults::dropReplacedMasters);
        register(beans, "ClientResourcesBuilderCustomizer", builder -> {
            if (deployment instanceof EmbeddedSentinel redis) {
                followSuccessor((ClientResources.Builder) builder, redis);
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

    private static void followSuccessor(ClientResources.Builder builder, EmbeddedSentinel redis) {
        MasterSuccessor successor =
                new MasterSuccessor(redis, redis.masterNames().get(0), null);
        builder.reconnectDelay(() -> Delay.exponential(Duration.ZERO, MAX_RECONNECT_DELAY, 2, TimeUnit.MILLISECONDS))
                .socketAddressResolver(MappingSocketAddressResolver.create((HostAndPort address) ->
                        HostAndPort.of(address.getHostText(), successor.resolve(address.getPort()))));
    }

    private static void register(ConfigurableListableBeanFactory beans, String customizer, Consumer<Object> customize) {
        for (String prefix : PACKAGES) {
            if (ClassUtils.isPresent(prefix + customizer, LOADER)) {
                Class<?> type = ClassUtils.resolveClassName(prefix + customizer, LOADER);
                beans.registerSingleton("embeddedRedis" + customizer, proxy(type, customize));
                return;
            }
        }
    }

    private static Object proxy(Class<?> type, Consumer<Object> customize) {
        Class<?>[] types = {type, Ordered.class};
        return Proxy.newProxyInstance(type.getClassLoader(), types, (self, method, arguments) -> {
            if (method.getDeclaringClass() == type) {
                customize.accept(arguments[0]);
                return null;
            }
            return switch (method.getName()) {
                case "getOrder" -> Ordered.HIGHEST_PRECEDENCE;
                case "equals" -> self == arguments[0];
                case "hashCode" -> System.identityHashCode(self);
                default -> "clusterjar " + type.getSimpleName();
            };
        });
    }
}
