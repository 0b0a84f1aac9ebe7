package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.beans.factory.config.ConfigurableListableBeanFactory;
import org.springframework.util.ClassUtils;

/**
 * Registers the connection details for Spring Boot 3.5, by reflection. Properties would not suffice, because an
 * application's cluster or Sentinel properties override standalone ones and cannot be unset.
 */
final class OlderConnectionDetailsBean {
    static final String TYPE = "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails";

    private static final ClassLoader LOADER = OlderConnectionDetailsBean.class.getClassLoader();

    private OlderConnectionDetailsBean() {}

    static void register(ConfigurableListableBeanFactory beans, RedisDeployment deployment, Login login, int database) {
        Map<String, @Nullable Object> details = new LinkedHashMap<>();
        details.put("getUsername", login.user());
        details.put("getPassword", login.password().isEmpty() ? null : login.password());
        Map<String, @Nullable Object> place = new LinkedHashMap<>();
        place.put("getSslBundle", Certificates.of(deployment));
        if (deployment instanceof EmbeddedCluster) {
            place.put("getNodes", nodes(deployment.nodes()));
            details.put("getCluster", answering(TYPE + "$Cluster", place));
        } else if (deployment instanceof EmbeddedSentinel redis) {
            place.put("getMaster", redis.masterNames().get(0));
            place.put("getNodes", nodes(redis.sentinels()));
            place.put("getDatabase", database);
            place.put("getUsername", null); // Sentinel credentials.
            place.put("getPassword", redis.sentinelPassword().isEmpty() ? null : redis.sentinelPassword());
            details.put("getSentinel", answering(TYPE + "$Sentinel", place));
        } else {
            ClusterNode master = deployment.node(0);
            place.put("getHost", master.host());
            place.put("getPort", master.port());
            place.put("getDatabase", database);
            details.put("getStandalone", answering(TYPE + "$Standalone", place));
        }
        beans.registerSingleton("embeddedRedisConnectionDetails", answering(TYPE, details));
    }

    private static List<Object> nodes(List<? extends ServerNode> servers) {
        Class<?> type = ClassUtils.resolveClassName(TYPE + "$Node", LOADER);
        return servers.stream()
                .<Object>map(server -> BeanUtils.instantiateClass(
                        BeanUtils.getResolvableConstructor(type), server.host(), server.port()))
                .toList();
    }

    /** Returns a proxy with fixed return values. Other methods use their default implementations. */
    private static Object answering(String type, Map<String, @Nullable Object> answers) {
        Class<?> wanted = ClassUtils.resolveClassName(type, LOADER);
        return Proxy.newProxyInstance(wanted.getClassLoader(), new Class<?>[] {wanted}, (self, method, arguments) -> {
            String name = method.getName();
            if (method.getDeclaringClass() == Object.class) {
                return switch (name) {
                    case "equals" -> self == arguments[0];
                    case "hashCode" -> System.identityHashCode(self);
                    default -> "clusterjar " + wanted.getSimpleName();
                };
            }
            return answers.containsKey(name)
                    ? answers.get(name)
                    : InvocationHandler.invokeDefault(self, method, arguments);
        });
    }
}
