package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ClientCredentials;
import io.clusterjar.frameworks.ConnectionInfo;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.SeedAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanUtils;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.util.ClassUtils;

/** Creates the connection details by reflection, because Spring Boot 3 and 4 have different interfaces for them. */
final class ConnectionDetailsBean {
    private ConnectionDetailsBean() {}

    static Object create(
            Class<?> type, RedisDeployment deployment, ConfigurableApplicationContext context, ClientLogin login) {
        ConfigurableEnvironment environment = context.getEnvironment();
        Map<String, @Nullable Object> details = settings(login.credentials());
        Map<String, @Nullable Object> topology = new LinkedHashMap<>();
        // Spring Boot 4 reads the bundle from the details, and 3.5 from the topology.
        Object bundle = KeptSslBundle.isRequested(environment)
                ? SslBundleFactory.ofApplication(context)
                : SslBundleFactory.of(deployment);
        details.put("getSslBundle", bundle);
        topology.put("getSslBundle", bundle);
        topology.put("getDatabase", login.database());
        ConnectionInfo info = ConnectionProperties.connectionInfo(deployment, environment);
        String member = switch (info.mode()) {
            case CLUSTER -> "Cluster";
            case SENTINEL -> "Sentinel";
            case STANDALONE -> "Standalone";
        };
        if (info.mode() == DeploymentMode.STANDALONE) {
            topology.put("getHost", info.seeds().getFirst().host());
            topology.put("getPort", info.seeds().getFirst().port());
        } else {
            topology.put("getNodes", nodes(type, info.entryPoints()));
        }
        if (info.mode() == DeploymentMode.SENTINEL) {
            topology.put("getMaster", ConnectionProperties.masterName(info, environment));
            topology.putAll(settings(info.sentinelCredentials()));
        }
        details.put("get" + member, Proxies.returning(nested(type, member), topology));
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
