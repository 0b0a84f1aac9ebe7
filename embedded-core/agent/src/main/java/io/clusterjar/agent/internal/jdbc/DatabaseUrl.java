package io.clusterjar.agent.internal.jdbc;

import io.clusterjar.agent.internal.process.SimProcess;
import io.clusterjar.agent.internal.process.Task;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The URL with which the server opens an application's in-memory database.
 *
 * @param name the database's name, which is empty for one that is private to its connection
 * @param text the whole URL
 * @param properties further settings, without the account
 * @param networkTimeoutMs the time that a request waits for its reply, or 0 for no limit
 */
record DatabaseUrl(String name, String text, Properties properties, int networkTimeoutMs) {
    static final String H2 = "jdbc:h2:";
    static final String IN_MEMORY = H2 + "mem:";

    /** The name that Spring Boot uses if it does not generate one. */
    static final String DEFAULT_NAME = "testdb";

    /** MySQL's default. H2's two seconds would fail waits that succeed on any database server. */
    private static final int LOCK_TIMEOUT_MS = 50_000;

    private static final String SOCKET_TIMEOUT = "SOCKETTIMEOUT";
    private static final Pattern UUID = Pattern.compile("\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");
    private static final Pattern SEPARATOR = Pattern.compile("(?<!\\\\);");

    /** The settings of the account and of the database's lifetime, which the simulation controls. */
    private static final Set<String> REPLACED =
            Set.of("USER", "PASSWORD", "DB_CLOSE_DELAY", "DB_CLOSE_ON_EXIT", "IFEXISTS");

    /** The random names that one process has used, in order. */
    private static final class RandomNames {
        final List<String> seen = new ArrayList<>();
    }

    /** Parses an in-memory URL. The n-th random name of each process selects the same database. */
    static DatabaseUrl parse(String url, @Nullable Properties info, SimProcess process) throws SQLException {
        String[] parts = SEPARATOR.split(url.substring(IN_MEMORY.length()), -1);
        List<String> seen = process.attachment(RandomNames.class, _ -> new RandomNames()).seen;
        String name = UUID.matcher(parts[0]).replaceAll(match -> {
            if (!seen.contains(match.group())) {
                seen.add(match.group());
            }
            int index = seen.indexOf(match.group());
            return index == 0 ? DEFAULT_NAME : DEFAULT_NAME + (index + 1);
        });
        Map<String, String> settings = new LinkedHashMap<>();
        for (int i = 1; i < parts.length; i++) {
            if (!parts[i].isEmpty()) {
                settings.put(parts[i].split("=", 2)[0].toUpperCase(Locale.ROOT), parts[i]);
            }
        }
        settings.keySet().removeAll(REPLACED);
        Properties properties = new Properties();
        if (info != null) {
            for (String key : new TreeSet<>(info.stringPropertyNames())) {
                if (!REPLACED.contains(key.toUpperCase(Locale.ROOT))) {
                    properties.setProperty(key.toUpperCase(Locale.ROOT), info.getProperty(key));
                }
            }
        }
        if (!properties.containsKey("LOCK_TIMEOUT")
                && !properties.containsKey("DEFAULT_LOCK_TIMEOUT")
                && !settings.containsKey("DEFAULT_LOCK_TIMEOUT")) {
            settings.putIfAbsent("LOCK_TIMEOUT", "LOCK_TIMEOUT=" + LOCK_TIMEOUT_MS);
        }
        int networkTimeoutMs = networkTimeoutMs(settings, properties);
        StringBuilder text = new StringBuilder(IN_MEMORY + name + ";DB_CLOSE_DELAY=-1;DB_CLOSE_ON_EXIT=FALSE");
        settings.values().forEach(setting -> text.append(';').append(setting));
        return new DatabaseUrl(name, text.toString(), properties, networkTimeoutMs);
    }

    /** Removes the {@code socketTimeout} of other drivers, which is in seconds only for PostgreSQL's, and converts it. */
    private static int networkTimeoutMs(Map<String, String> settings, Properties properties) throws SQLException {
        String setting = settings.remove(SOCKET_TIMEOUT);
        Object property = properties.remove(SOCKET_TIMEOUT);
        String value = setting != null ? setting.substring(setting.indexOf('=') + 1) : Objects.toString(property, "0");
        if (!value.matches("\\d{1,9}")) {
            throw new SQLException("socketTimeout=" + value + " must be a number with at most nine digits");
        }
        String mode = settings.getOrDefault("MODE", "MODE=" + properties.getProperty("MODE", ""));
        long timeout = Long.parseLong(value);
        if (timeout > 0 && mode.equals("MODE=")) {
            throw JdbcHooks.refuse(
                    Objects.requireNonNull(Task.current()),
                    "set socketTimeout=" + value
                            + ", whose unit depends on the driver. Add MODE=PostgreSQL (seconds) or"
                            + " MODE=MySQL (milliseconds) to the URL. The connection was opened");
        }
        return (int) Math.min(Integer.MAX_VALUE, mode.equalsIgnoreCase("MODE=PostgreSQL") ? timeout * 1000 : timeout);
    }

    /** Returns this URL without the script that H2 runs for each new session. */
    DatabaseUrl withoutInit() {
        Properties others = new Properties();
        others.putAll(properties);
        others.remove("INIT");
        String rest = SEPARATOR
                .splitAsStream(text)
                .filter(part -> !part.toUpperCase(Locale.ROOT).startsWith("INIT="))
                .collect(Collectors.joining(";"));
        return new DatabaseUrl(name, rest, others, networkTimeoutMs);
    }

    /** Returns the name in a URL that may be wrapped by another driver, as far as it is the same in each process. */
    static String stableName(String url) {
        String name = url.substring(url.indexOf(":mem:") + ":mem:".length()).split(";", 2)[0];
        return UUID.matcher(name).replaceAll(DEFAULT_NAME);
    }
}
