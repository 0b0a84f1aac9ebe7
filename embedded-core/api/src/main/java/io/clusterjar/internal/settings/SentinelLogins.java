package io.clusterjar.internal.settings;

import io.clusterjar.engine.acl.AnyCommand;
import io.clusterjar.engine.acl.User;
import io.clusterjar.engine.acl.Users;
import io.clusterjar.internal.settings.ConfigFile.Directive;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.TreeSet;

/** The settings of one {@code sentinel.conf} that decide whether the sentinel can use the other servers. */
final class SentinelLogins {
    private static final String USER = "user ";
    private static final String PEER_USER = "sentinel-user";

    /** The effective values, each by the option and by its master or command. Defaults are absent. */
    private final Map<String, String> values = new TreeMap<>();

    private final Map<String, Directive> lines = new HashMap<>();
    private final Users users;
    private boolean allowsChannels;

    private SentinelLogins(ConfigFile file) {
        users = new Users(AnyCommand.INSTANCE, () -> allowsChannels);
        file.directives().forEach(this::read);
        for (Directive line : file.directives()) {
            if (line.name().equals("user")) { // It overrides requirepass, wherever that is.
                List<String> words = line.line().arguments();
                users.define(words.getFirst(), words.subList(1, words.size()));
                lines.put(USER + words.getFirst(), line);
            }
        }
        for (String name : List.of(Users.DEFAULT, values.getOrDefault(PEER_USER, Users.DEFAULT))) {
            User user = users.find(name);
            values.put(USER + name, user == null ? "" : permissions(user));
        }
    }

    /** All sentinels get the merged files, so the file of one sentinel would hide what that of another lacks. */
    static void requireSame(ConfigFile file, ConfigFile other) {
        SentinelLogins own = new SentinelLogins(file);
        Map<String, String> others = new SentinelLogins(other).values;
        own.values.forEach((subject, value) -> {
            Directive line = own.lines.get(subject);
            if (line != null && !value.equals(others.get(subject))) {
                throw new IllegalArgumentException(line.masked() + ": " + other.name() + " monitors the same master"
                        + " without this line, but all sentinels of a deployment have the same configuration. Make the"
                        + " files agree, or load one of them");
            }
        });
    }

    private void read(Directive line) {
        String first = line.argument(0);
        switch (line.name()) {
            case "requirepass" -> {
                users.requirePassword(first);
                lines.put(USER + Users.DEFAULT, line);
                set("requirepass", first, line);
            }
            case "acl-pubsub-default" -> allowsChannels = first.equalsIgnoreCase("allchannels");
            case "tls-replication" -> set(line.name(), first.equalsIgnoreCase("yes") ? "yes" : "", line);
            case "rename-command" -> set("rename " + lowerCase(first), "to " + lowerCase(line.argument(1)), line);
            case "sentinel" -> readOption(lowerCase(first), line);
            default -> {}
        }
    }

    private void readOption(String option, Directive line) {
        switch (option) {
            case PEER_USER, "sentinel-pass" -> setLogin(option, option, line.argument(1), line);
            case "auth-user", "auth-pass" -> setLogin(option + " " + line.argument(1), option, line.argument(2), line);
            case "rename-command" ->
                set(
                        "rename " + line.argument(1) + " " + lowerCase(line.argument(2)),
                        lowerCase(line.argument(3)),
                        line);
            default -> {}
        }
    }

    private void setLogin(String subject, String option, String value, Directive line) {
        set(subject, option.endsWith("-user") && value.equals(Users.DEFAULT) ? "" : value, line);
    }

    private void set(String subject, String value, Directive line) {
        lines.put(subject, line);
        if (value.isEmpty()) {
            values.remove(subject);
        } else {
            values.put(subject, value);
        }
    }

    /** A sentinel has no keys and no payloads, and the order of the passwords has no effect. */
    private static String permissions(User user) {
        List<String> selectors = user.selectors().stream()
                .map(selector -> selector.toString()
                        .replaceAll("(^| )(~|%[RW]+~)\\S*", "")
                        .strip())
                .toList();
        return List.of(user.isEnabled(), user.isNoPass(), new TreeSet<>(user.passwords()), selectors)
                .toString();
    }

    private static String lowerCase(String text) {
        return text.toLowerCase(Locale.ROOT);
    }
}
