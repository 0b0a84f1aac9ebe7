package io.clusterjar.spring;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.Tls;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.springframework.core.env.ConfigurableEnvironment;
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

    private static final Pattern DATABASE = Pattern.compile("\\d{1,6}");
    private static final Pattern URL_DATABASE = Pattern.compile("rediss?://[^/]*/(" + DATABASE + ")(?:\\?.*)?");

    private ConnectionProperties() {}

    /** Returns the database from the application's URL or property, or 0. Call before {@link #contribute}. */
    static int databaseOf(ConfigurableEnvironment environment) {
        Matcher path = URL_DATABASE.matcher(property(environment, "url"));
        String database = path.matches() ? path.group(1) : property(environment, "database");
        return DATABASE.matcher(database).matches() ? Integer.parseInt(database) : 0;
    }

    /** Returns an application property, or an empty string. Unresolvable placeholders are left unchanged. */
    static String property(ConfigurableEnvironment environment, String name) {
        return environment.resolvePlaceholders("${" + PREFIX + name + ":}").strip();
    }

    static void contribute(
            RedisDeployment deployment,
            ClientCredentials credentials,
            int database,
            ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        sources.addFirst(
                new MapPropertySource(ADDRESS_SOURCE, address(deployment, credentials, database, environment)));
    }

    /** Moves the source inherited from a parent context to the front. */
    static void moveToFront(MutablePropertySources sources) {
        PropertySource<?> source = sources.remove(ADDRESS_SOURCE);
        if (source != null) {
            sources.addFirst(source);
        }
    }

    private static Map<String, Object> address(
            RedisDeployment deployment,
            ClientCredentials credentials,
            int database,
            ConfigurableEnvironment environment) {
        Map<String, Object> properties = new LinkedHashMap<>();
        List<SeedAddress> seeds = SeedAddress.of(deployment);
        SeedAddress first = seeds.get(0);
        deployment
                .stableEndpoints()
                .forEach(endpoint -> properties.put("clusterjar." + endpoint.name(), endpoint.address()));
        if (deployment instanceof EmbeddedCluster) {
            properties.put(
                    PREFIX + "cluster.nodes",
                    String.join(",", seeds.stream().map(SeedAddress::address).toList()));
        } else if (deployment instanceof EmbeddedSentinel redis) {
            properties.put(PREFIX + "sentinel.master", redis.masterNames().get(0));
            properties.put(PREFIX + "sentinel.nodes", String.join(",", redis.sentinelAddresses()));
            putCredentials(properties, environment, "sentinel.", ClientCredentials.ofSentinels(redis));
            properties.put(PREFIX + "database", database);
        } else if (deployment instanceof EmbeddedRedis) {
            properties.put(PREFIX + "host", first.host());
            properties.put(PREFIX + "port", first.port());
            properties.put(PREFIX + "database", database);
        }
        // Spring binds these even if unused, and their placeholders may be unresolvable in tests.
        for (String number : List.of("port", "database")) {
            if (environment.containsProperty(PREFIX + number)) {
                properties.putIfAbsent(PREFIX + number, number.equals("port") ? first.port() : database);
            }
        }
        putCredentials(properties, environment, "", credentials);
        // Overrides the application's production TLS settings.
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
        if (environment.containsProperty(PREFIX + "url")) {
            properties.put(
                    PREFIX + "url",
                    url(first, credentials, deployment.usesTls())
                            + (deployment instanceof EmbeddedCluster ? "" : "/" + database));
        }
        return properties;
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
        String userInfo = credentials.password().isEmpty() ? "" : user + ":" + encoded(credentials.password()) + "@";
        return (tls ? "rediss://" : "redis://") + userInfo + node.address();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    static void addGentleDefaults(MutablePropertySources sources) {
        Map<String, Object> defaults = new LinkedHashMap<>(CLIENT_DEFAULTS);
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
