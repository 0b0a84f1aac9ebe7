package io.clusterjar.engine.proxy.twemproxy;

import io.clusterjar.engine.port.net.Address;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** Typed, validated access to the directives of a pool. */
final class PoolDirectives {
    private final Map<String, String> values;
    private final Set<String> known = new HashSet<>();

    PoolDirectives(Map<String, String> values) {
        this.values = values;
    }

    /** Rejects any directive that has not been read. */
    void rejectUnknown() {
        for (String key : values.keySet()) {
            if (!known.contains(key)) {
                throw new IllegalArgumentException("directive \"" + key + "\" is unknown");
            }
        }
    }

    private String find(String key, String defaultValue) {
        known.add(key);
        return values.getOrDefault(key, defaultValue);
    }

    /** Returns the value, or an empty string. */
    String text(String key) {
        return find(key, "");
    }

    /** Returns the value; the default is false. */
    boolean flag(String key) {
        String value = find(key, "false");
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException(key + "=" + value + " is not \"true\" or \"false\"");
        }
        return value.equals("true");
    }

    int number(String key, int defaultValue, int min) {
        String value = find(key, "");
        return value.isEmpty() && !values.containsKey(key) ? defaultValue : number(key, value, min, Integer.MAX_VALUE);
    }

    static int number(String name, String value, int min, int max) {
        long number = value.matches("0*\\d{1,10}") ? Long.parseLong(value) : -1;
        if (number < min || number > max) {
            throw new IllegalArgumentException(name + "=" + value + " is not a number from " + min + " to " + max);
        }
        return (int) number;
    }

    /** Parses the lower-case name of an enum constant. */
    <E extends Enum<E>> E choice(String key, E defaultValue, E[] all) {
        String value = find(key, label(defaultValue));
        for (E each : all) {
            if (label(each).equals(value)) {
                return each;
            }
        }
        throw new IllegalArgumentException(key + "=" + value + " is not a valid " + key + "; valid values are "
                + Arrays.stream(all).map(PoolDirectives::label).collect(Collectors.joining(", ")));
    }

    private static String label(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** Parses a required {@code hostname:port}. */
    Address address(String key) {
        String value = find(key, "");
        int colon = value.lastIndexOf(':');
        if (value.isEmpty()) {
            throw new IllegalArgumentException("directive \"" + key + ":\" is missing");
        }
        if (value.startsWith("/")) {
            throw new IllegalArgumentException(
                    key + "=" + value + " is a Unix socket; only hostname:port is supported");
        }
        if (colon < 1) {
            throw new IllegalArgumentException(key + "=" + value + " is not of the form \"hostname:port\"");
        }
        int port = number("port of " + key, value.substring(colon + 1), 0, Address.MAX_PORT);
        return new Address(value.substring(0, colon), port);
    }
}
