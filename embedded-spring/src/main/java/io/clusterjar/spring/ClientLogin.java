package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.frameworks.ClientCredentials;
import io.clusterjar.frameworks.LoadedNames;
import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;
import org.springframework.core.env.Environment;
import org.springframework.util.ClassUtils;
import org.springframework.util.ReflectionUtils;
import org.springframework.util.StringUtils;

/** The settings that the application keeps when its client is connected to a deployment. */
record ClientLogin(ClientCredentials credentials, int database) {
    private static final Pattern DATABASE = Pattern.compile("\\d{1,6}");

    /** More lenient than {@code URI}, because the host may be a placeholder that only production can resolve. */
    private static final Pattern URL = Pattern.compile(
            "\\w+://(?:(?<user>[^:/]*):(?<password>.*)@|.*@)?[^/]*(?:/(?<database>" + DATABASE + ")?)?(?:\\?.*)?");

    /** Reads the application's properties. The URL takes precedence over the separate properties. */
    static ClientLogin of(Environment environment) {
        String url = property(environment, "url");
        ClientCredentials credentials = Objects.requireNonNullElseGet(
                userIn(url),
                () -> ClientCredentials.of(property(environment, "username"), property(environment, "password")));
        Matcher parts = URL.matcher(url);
        String database = parts.matches() && parts.group("database") != null
                ? parts.group("database")
                : property(environment, "database");
        return new ClientLogin(credentials, DATABASE.matcher(database).matches() ? Integer.parseInt(database) : 0);
    }

    /** Returns the credentials in a Redis URL, or null if it names no user. */
    static @Nullable ClientCredentials userIn(String url) {
        Matcher parts = URL.matcher(url);
        return parts.matches() && StringUtils.hasLength(parts.group("user"))
                ? ClientCredentials.of(decode(parts.group("user")), decode(parts.group("password")))
                : null;
    }

    /** Reads a connection details bean of any Spring Boot version. */
    static ClientLogin ofDetails(Class<?> type, Object details) {
        Object server = get(type, details, "getSentinel");
        Class<?> serverType = ConnectionDetailsBean.nested(type, server == null ? "Standalone" : "Sentinel");
        if (server == null) {
            server = get(type, details, "getStandalone");
        }
        return new ClientLogin(
                ClientCredentials.of(
                        (String) get(type, details, "getUsername"), (String) get(type, details, "getPassword")),
                server != null && get(serverType, server, "getDatabase") instanceof Integer database ? database : 0);
    }

    /** Returns the master that a connection details bean names, or null. */
    static @Nullable String masterInDetails(Class<?> type, Object details) {
        Object sentinel = get(type, details, "getSentinel");
        return sentinel == null
                ? null
                : (String) get(ConnectionDetailsBean.nested(type, "Sentinel"), sentinel, "getMaster");
    }

    /** Returns this login with the deployment's credentials, unless the deployment defines the user. */
    ClientLogin validIn(RedisDeployment deployment) {
        return new ClientLogin(credentials.validIn(deployment), database);
    }

    /** Like {@link #validIn}, but throws if a loaded file lacks the user. */
    ClientLogin checkedIn(RedisDeployment deployment) {
        LoadedNames.requireUser(deployment, credentials);
        return validIn(deployment);
    }

    /** Throws if a loaded file lacks a user or the master that the application's properties name. */
    static void checkProperties(Environment environment, RedisDeployment deployment) {
        LoadedNames.requireUser(deployment, of(environment).credentials());
        LoadedNames.requireSentinelUser(deployment, property(environment, "sentinel.username"));
        LoadedNames.requireMaster(deployment, ConnectionProperties.ownMasterName(environment));
    }

    /** Returns an application property, or an empty string. Unresolvable placeholders are left unchanged. */
    private static String property(Environment environment, String name) {
        return environment
                .resolvePlaceholders("${" + ConnectionProperties.PREFIX + name + ":}")
                .strip();
    }

    private static String decode(String text) {
        try {
            return URLDecoder.decode(text.replace("+", "%2B"), StandardCharsets.UTF_8);
        } catch (IllegalArgumentException _) {
            return text; // A password with an unescaped percent sign.
        }
    }

    private static @Nullable Object get(Class<?> type, Object target, String getter) {
        return ReflectionUtils.invokeMethod(ClassUtils.getMethod(type, getter), target);
    }
}
