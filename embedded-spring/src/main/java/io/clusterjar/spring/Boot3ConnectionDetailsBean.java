package io.clusterjar.spring;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Proxy;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;

/**
 * Creates the connection details for Spring Boot 3.5, by reflection. Properties would not suffice, because an
 * application's cluster or Sentinel properties override standalone ones and cannot be unset.
 */
final class Boot3ConnectionDetailsBean {
    static final String TYPE = "org.springframework.boot.autoconfigure.data.redis.RedisConnectionDetails";

    private static final ClassLoader LOADER = Boot3ConnectionDetailsBean.class.getClassLoader();

    private Boot3ConnectionDetailsBean() {}

    static Object create(RedisDeployment deployment, ClientCredentials credentials, int database) {
        Map<String, @Nullable Object> details = new LinkedHashMap<>();
        details.put("getUsername", credentials.user());
        details.put("getPassword", credentials.password().isEmpty() ? null : credentials.password());
        Map<String, @Nullable Object> topology = new LinkedHashMap<>();
        topology.put("getSslBundle", SslBundleFactory.of(deployment));
        if (deployment instanceof EmbeddedCluster) {
            topology.put("getNodes", nodes(SeedAddress.of(deployment)));
            details.put("getCluster", proxy(TYPE + "$Cluster", topology));
        } else if (deployment instanceof EmbeddedSentinel redis) {
            topology.put("getMaster", redis.masterNames().get(0));
            topology.put("getNodes", nodes(SeedAddress.of(redis.sentinels())));
            topology.put("getDatabase", database);
            topology.put("getUsername", ClientCredentials.ofSentinels(redis).user());
            topology.put("getPassword", redis.sentinelPassword().isEmpty() ? null : redis.sentinelPassword());
            details.put("getSentinel", proxy(TYPE + "$Sentinel", topology));
        } else {
            SeedAddress master = SeedAddress.of(deployment).get(0);
            topology.put("getHost", master.host());
            topology.put("getPort", master.port());
            topology.put("getDatabase", database);
            details.put("getStandalone", proxy(TYPE + "$Standalone", topology));
        }
        return proxy(TYPE, details);
    }

    private static List<Object> nodes(List<SeedAddress> servers) {
        Class<?> type = ClassUtils.resolveClassName(TYPE + "$Node", LOADER);
        return servers.stream()
                .<Object>map(server -> BeanUtils.instantiateClass(
                        BeanUtils.getResolvableConstructor(type), server.host(), server.port()))
                .toList();
    }

    /** Returns a proxy with fixed return values. Other methods use their default implementations. */
    private static Object proxy(String type, Map<String, @Nullable Object> returnValues) {
        Class<?> proxyType = ClassUtils.resolveClassName(type, LOADER);
        return Proxy.newProxyInstance(
                proxyType.getClassLoader(), new Class<?>[] {proxyType}, (self, method, arguments) -> {
                    String name = method.getName();
                    if (method.getDeclaringClass() == Object.class) {
                        return switch (name) {
                            case "equals" -> self == arguments[0];
                            case "hashCode" -> System.identityHashCode(self);
                            default -> "clusterjar " + proxyType.getSimpleName();
                        };
                    }
                    return returnValues.containsKey(name)
                            ? returnValues.get(name)
                            : InvocationHandler.invokeDefault(self, method, arguments);
                });
    }
}
