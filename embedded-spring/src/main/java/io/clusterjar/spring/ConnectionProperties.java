package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.StableEndpoint;
import io.clusterjar.Tls;
import io.clusterjar.frameworks.ClientCredentials;
import io.clusterjar.frameworks.ConnectionInfo;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.LoadedNames;
import io.clusterjar.frameworks.SeedAddress;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import org.springframework.beans.BeanWrapper;
import org.springframework.beans.BeanWrapperImpl;
import org.springframework.core.env.ConfigurableEnvironment;
import org.springframework.core.env.Environment;
import org.springframework.core.env.MapPropertySource;
import org.springframework.core.env.MutablePropertySources;
import org.springframework.core.env.PropertySource;

/** Publishes the connection properties with the highest precedence, and optional client defaults with the lowest. */
final class ConnectionProperties {
    static final String PREFIX = "spring.data.redis.";

    private static final String ADDRESS_SOURCE = "clusterjar";
    /** The property prefix of the deployment's SSL bundle. */
    private static final String BUNDLE = "spring.ssl.bundle.pem." + ADDRESS_SOURCE + ".";

    /** Spring Boot moves the source with this name to the end after processing {@code @PropertySource}. */
    private static final String DEFAULTS_SOURCE = "defaultProperties";

    /** The timeout is short, but exceeds the two seconds for which Spring's stream listeners block. */
    private static final Map<String, Object> CLIENT_DEFAULTS = Map.of(
            PREFIX + "timeout", "3s",
            PREFIX + "connect-timeout", "2s",
            PREFIX + "lettuce.cluster.refresh.period", "1s");

    /** The properties that select a topology, by the member of Spring Boot's properties class that they set. */
    private static final Map<String, List<String>> TOPOLOGIES = Map.of(
            "cluster", List.of("nodes"),
            "sentinel", List.of("master", "nodes"),
            "masterreplica", List.of("nodes"));

    private ConnectionProperties() {}

    /** Publishes the properties ahead of all present sources, in place of any that were published before. */
    static void publish(RedisDeployment deployment, ConfigurableEnvironment environment, ClientLogin login) {
        Map<String, Object> properties = new LinkedHashMap<>();
        putAddresses(properties, deployment, environment, login);
        putCredentials(properties, environment, "", login.credentials());
        putTls(properties, deployment);
        if (KeptSslBundle.isRequested(environment)) {
            properties.remove(PREFIX + "ssl.enabled");
            properties.remove(PREFIX + "ssl.bundle");
        }
        environment.getPropertySources().addFirst(new MapPropertySource(ADDRESS_SOURCE, properties));
    }

    /** Returns the application's own login, which published properties would hide. Removes those properties. */
    static ClientLogin withdraw(ConfigurableEnvironment environment) {
        environment.getPropertySources().remove(ADDRESS_SOURCE);
        return ClientLogin.of(environment);
    }

    /**
     * Removes the other topologies from Spring Boot's bound properties. Clients select a topology whenever it has any
     * property, and a property source cannot unset a property.
     */
    static void removeOtherTopologies(Object boundProperties, RedisDeployment deployment) {
        BeanWrapper members = new BeanWrapperImpl(boundProperties);
        for (String topology : TOPOLOGIES.keySet()) {
            if (!topology.equalsIgnoreCase(DeploymentMode.of(deployment).name())
                    && members.isWritableProperty(topology)) {
                members.setPropertyValue(topology, null);
            }
        }
    }

    /** Returns the addresses to publish. A simulated application keeps a host that is the name of a stable endpoint. */
    static ConnectionInfo connectionInfo(RedisDeployment deployment, ConfigurableEnvironment environment) {
        ConnectionInfo info = ConnectionInfo.of(deployment);
        for (StableEndpoint endpoint : deployment.stableEndpoints()) {
            SeedAddress named = new SeedAddress(endpoint.name(), endpoint.port());
            // Unlike getProperty, this tolerates a production value such as ${REDIS_HOST}.
            if (named.isEndpointName(deployment)
                    && environment.resolvePlaceholders("${" + PREFIX + "host:}").equalsIgnoreCase(named.host())) {
                return info.withSeed(named);
            }
        }
        return info;
    }

    /** Returns the application's {@code sentinel.master} if the deployment has that master, and otherwise the first. */
    static String masterName(ConnectionInfo info, Environment environment) {
        String own = ownMasterName(environment);
        return info.masterNames().contains(own) ? own : info.masterName();
    }

    /** Returns the master for a client whose configuration names one. A loaded {@code sentinel.conf} must have it. */
    static String masterName(RedisDeployment deployment, Environment environment, @Nullable String configured) {
        LoadedNames.requireMaster(deployment, configured);
        ConnectionInfo info = ConnectionInfo.of(deployment);
        return configured != null
                        && LoadedNames.definesMasters(deployment)
                        && info.masterNames().contains(configured)
                ? configured
                : masterName(info, environment);
    }

    /** Returns the application's {@code sentinel.master}, or an empty string. */
    static String ownMasterName(Environment environment) {
        try {
            return environment.getProperty(PREFIX + "sentinel.master", "").strip();
        } catch (IllegalArgumentException _) {
            return ""; // A placeholder that is circular, or that only production can resolve.
        }
    }

    private static void putAddresses(
            Map<String, Object> properties,
            RedisDeployment deployment,
            ConfigurableEnvironment environment,
            ClientLogin login) {
        TOPOLOGIES.forEach((topology, names) -> names.stream()
                .map(name -> PREFIX + topology + "." + name)
                .filter(environment::containsProperty)
                .forEach(name -> properties.put(name, "")));
        ConnectionInfo info = connectionInfo(deployment, environment);
        SeedAddress first = info.seeds().getFirst();
        properties.put(PREFIX + "host", first.host());
        properties.put(PREFIX + "port", first.port());
        boolean cluster = info.mode() == DeploymentMode.CLUSTER;
        properties.put(PREFIX + "database", login.database());
        if (cluster) {
            properties.put(PREFIX + "cluster.nodes", SeedAddress.join(",", info.seeds()));
        } else if (info.mode() == DeploymentMode.SENTINEL) {
            properties.put(PREFIX + "sentinel.master", masterName(info, environment));
            properties.put(PREFIX + "sentinel.nodes", SeedAddress.join(",", info.sentinels()));
            putCredentials(properties, environment, "sentinel.", info.sentinelCredentials());
        }
        if (environment.containsProperty(PREFIX + "url")) {
            properties.put(
                    PREFIX + "url",
                    url(first, login.credentials(), deployment.usesTls()) + (cluster ? "" : "/" + login.database()));
        }
        deployment
                .stableEndpoints()
                .forEach(endpoint -> properties.put("clusterjar." + endpoint.name(), endpoint.address()));
    }

    /** Overrides the application's production TLS settings. */
    private static void putTls(Map<String, Object> properties, RedisDeployment deployment) {
        properties.put(PREFIX + "ssl.enabled", deployment.usesTls());
        if (deployment.usesTls()) {
            Tls tls = deployment.tls();
            properties.put(PREFIX + "ssl.bundle", ADDRESS_SOURCE);
            properties.put(
                    BUNDLE + "truststore.certificate",
                    tls.caCertificate().toUri().toString());
            if (tls.hasClientCertificate()) {
                properties.put(
                        BUNDLE + "keystore.certificate",
                        tls.clientCertificate().toUri().toString());
                properties.put(
                        BUNDLE + "keystore.private-key", tls.clientKey().toUri().toString());
            }
        }
    }

    /** Sets the credentials, and overrides the application's production credentials with empty strings. */
    private static void putCredentials(
            Map<String, Object> properties,
            ConfigurableEnvironment environment,
            String infix,
            ClientCredentials credentials) {
        String password = PREFIX + infix + "password";
        if (!credentials.password().isEmpty() || environment.containsProperty(password)) {
            properties.put(password, credentials.password());
        }
        String user = PREFIX + infix + "username";
        String name = credentials.user();
        if (name != null || environment.containsProperty(user)) {
            properties.put(user, name == null ? "" : name);
        }
    }

    private static String url(SeedAddress node, ClientCredentials credentials, boolean tls) {
        String user = credentials.user() == null ? "" : encoded(credentials.user());
        String password = encoded(credentials.password());
        String userInfo = user.isEmpty() && password.isEmpty() ? "" : user + ":" + password + "@";
        return (tls ? "rediss://" : "redis://") + userInfo + node.address();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    static void addClientDefaults(MutablePropertySources sources) {
        addDefaults(sources, CLIENT_DEFAULTS);
    }

    /** Adds properties with the lowest precedence. */
    static void addDefaults(MutablePropertySources sources, Map<String, Object> properties) {
        Map<String, Object> defaults = new LinkedHashMap<>(properties);
        PropertySource<?> present = sources.get(DEFAULTS_SOURCE);
        if (present instanceof MapPropertySource map) {
            defaults.putAll(map.getSource());
            sources.replace(DEFAULTS_SOURCE, new MapPropertySource(DEFAULTS_SOURCE, defaults));
        } else if (present == null) {
            sources.addLast(new MapPropertySource(DEFAULTS_SOURCE, defaults));
        } else {
            sources.addLast(new MapPropertySource(ADDRESS_SOURCE + "-defaults", defaults));
        }
    }
}
