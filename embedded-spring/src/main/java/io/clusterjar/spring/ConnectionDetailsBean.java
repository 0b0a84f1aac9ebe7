package io.clusterjar.spring;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ClientCredentials;
import io.clusterjar.frameworks.SeedAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.util.ClassUtils;

/** Creates the connection details by reflection, because Spring Boot 3 and 4 have different interfaces for them. */
final class ConnectionDetailsBean {
    private ConnectionDetailsBean() {}

    static Object create(Class<?> type, RedisDeployment deployment, ClientLogin login) {
        Map<String, @Nullable Object> details = settings(login.credentials());
        Map<String, @Nullable Object> topology = new LinkedHashMap<>();
        // Spring Boot 4 reads the bundle from the details, and 3.5 from the topology.
        Object bundle = SslBundleFactory.of(deployment);
        details.put("getSslBundle", bundle);
        topology.put("getSslBundle", bundle);
        topology.put("getDatabase", login.database());
        if (deployment instanceof EmbeddedCluster) {
            topology.put("getNodes", nodes(type, SeedAddress.of(deployment)));
            details.put("getCluster", Proxies.returning(nested(type, "Cluster"), topology));
        } else if (deployment instanceof EmbeddedSentinel redis) {
            topology.put("getMaster", redis.masterNames().get(0));
            topology.put("getNodes", nodes(type, SeedAddress.of(redis.sentinels())));
            topology.putAll(settings(ClientCredentials.ofSentinels(redis)));
            details.put("getSentinel", Proxies.returning(nested(type, "Sentinel"), topology));
        } else {
            SeedAddress master = SeedAddress.of(deployment).get(0);
            topology.put("getHost", master.host());
            topology.put("getPort", master.port());
            details.put("getStandalone", Proxies.returning(nested(type, "Standalone"), topology));
        }
        return Proxies.returning(type, details);
    }

    /** Returns a member type of the connection details interface. */
    static Class<?> nested(Class<?> type, String simpleName) {
        return ClassUtils.resolveClassName(type.getName() + "$" + simpleName, type.getClassLoader());
    }

    private static Map<String, @Nullable Object> settings(ClientCredentials credentials) {
        Map<String, @Nullable Object> settings = new LinkedHashMap<>();
        settings.put("getUsername", credentials.user());
        settings.put("getPassword", credentials.passwordOrNull());
        return settings;
    }

    private static List<Object> nodes(Class<?> type, List<SeedAddress> servers) {
        Class<?> node = nested(type, "Node");
        return servers.stream()
                .<Object>map(server -> BeanUtils.instantiateClass(
                        BeanUtils.getResolvableConstructor(node), server.host(), server.port()))
                .toList();
    }
}
