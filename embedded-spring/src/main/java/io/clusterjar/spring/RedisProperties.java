package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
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

/**
 * The properties that tell an application where its Redis is, which win over all others, and, where they are wanted,
 * those that make its client fit for tests, which lose against all others.
 */
final class RedisProperties {
    static final String PREFIX = "spring.data.redis.";
    private static final String ADDRESS_SOURCE = "clusterjar";
    /** The certificates of a deployment, as Spring Boot's SSL bundle of the same name. */
    private static final String BUNDLE = "spring.ssl.bundle.pem." + ADDRESS_SOURCE + ".";

    /**
     * The name under which Spring Boot keeps what stands behind everything else. It moves the source of this name back
     * to the end when {@code @PropertySource} annotations have added theirs.
     */
    private static final String DEFAULTS_SOURCE = "defaultProperties";

    /**
     * A command to a node that is gone waits for the whole timeout, so that is short; but longer than the two seconds
     * for which Spring's own listeners to streams block.
     */
    private static final Map<String, Object> CLIENT_DEFAULTS = Map.of(
            PREFIX + "timeout", "3s",
            PREFIX + "connect-timeout", "2s",
            PREFIX + "lettuce.cluster.refresh.period", "1s");

    private static final Pattern DATABASE = Pattern.compile("\\d{1,6}");
    private static final Pattern URL_DATABASE = Pattern.compile("rediss?://[^/]*/(" + DATABASE + ")(?:\\?.*)?");

    private RedisProperties() {}

    /**
     * The database that the application asks for, by the path of its URL or by its own property; 0 when it does not
     * say. Must be asked before {@link #contribute}.
     */
    static int databaseOf(ConfigurableEnvironment environment) {
        Matcher path = URL_DATABASE.matcher(told(environment, "url"));
        String database = path.matches() ? path.group(1) : told(environment, "database");
        return DATABASE.matcher(database).matches() ? Integer.parseInt(database) : 0;
    }

    /**
     * What the application says, empty where it says nothing. It may speak of variables that only the machines of its real
     * servers have: these stay as they are written.
     */
    static String told(ConfigurableEnvironment environment, String name) {
        return environment.resolvePlaceholders("${" + PREFIX + name + ":}").strip();
    }

    static void contribute(RedisDeployment deployment, Login login, int database, ConfigurableEnvironment environment) {
        MutablePropertySources sources = environment.getPropertySources();
        sources.addFirst(new MapPropertySource(ADDRESS_SOURCE, address(deployment, login, database, environment)));
    }

    /** What a context above has contributed to it stands behind its own in a context below: it is to come first. */
    static void bringForward(MutablePropertySources sources) {
        PropertySource<?> source = sources.remove(ADDRESS_SOURCE);
        if (source != null) {
            sources.addFirst(source);
        }
    }

    private static Map<String, Object> address(
            RedisDeployment deployment, Login login, int database, ConfigurableEnvironment environment) {
        Map<String, Object> properties = new LinkedHashMap<>();
        ClusterNode first = deployment.node(0);
        if (deployment instanceof EmbeddedCluster) {
            properties.put(PREFIX + "cluster.nodes", String.join(",", deployment.addresses()));
        } else if (deployment instanceof EmbeddedSentinel redis) {
            properties.put(PREFIX + "sentinel.master", redis.masterNames().get(0));
            properties.put(PREFIX + "sentinel.nodes", String.join(",", redis.sentinelAddresses()));
            login(properties, environment, "sentinel.", new Login(null, redis.sentinelPassword()));
            properties.put(PREFIX + "database", database);
        } else if (deployment instanceof EmbeddedRedis) {
            properties.put(PREFIX + "host", first.host());
            properties.put(PREFIX + "port", first.port());
            properties.put(PREFIX + "database", database);
        }
        // Numbers are read even where nobody needs them, and these may not be known here.
        for (String number : List.of("port", "database")) {
            if (environment.containsProperty(PREFIX + number)) {
                properties.putIfAbsent(PREFIX + number, number.equals("port") ? first.port() : database);
            }
        }
        login(properties, environment, "", login);
        // As the nodes want it, whatever the application's real ones do.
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
                    url(first, login, deployment.usesTls())
                            + (deployment instanceof EmbeddedCluster ? "" : "/" + database));
        }
        return properties;
    }

    /** As whom to come in. What the application says of its real servers is refused here: an empty text takes its place. */
    private static void login(
            Map<String, Object> properties, ConfigurableEnvironment environment, String whose, Login login) {
        String password = PREFIX + whose + "password";
        if (!login.password().isEmpty() || environment.containsProperty(password)) {
            properties.put(password, login.password());
        }
        String user = PREFIX + whose + "username";
        if (login.user() == null && environment.containsProperty(user)) {
            properties.put(user, "");
        }
    }

    private static String url(ClusterNode node, Login login, boolean tls) {
        String user = login.user() == null ? "" : encoded(login.user());
        String before = login.password().isEmpty() ? "" : user + ":" + encoded(login.password()) + "@";
        return (tls ? "rediss://" : "redis://") + before + node.address();
    }

    private static String encoded(String text) {
        return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
    }

    /** Those of {@link ClientDefaults#GENTLE}. */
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
