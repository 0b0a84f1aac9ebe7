package io.clusterjar.proxy.twemproxy;

import io.clusterjar.net.Address;
import java.util.Arrays;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

/** The directives of a pool with their values, read and checked one by one. */
final class Directives {
    private final Map<String, String> values;
    private final Set<String> known = new HashSet<>();

    Directives(Map<String, String> values) {
        this.values = values;
    }

    /** Refuses what nobody has asked for until now. */
    void checkKnown() {
        for (String key : values.keySet()) {
            if (!known.contains(key)) {
                throw new IllegalArgumentException("directive \"" + key + "\" is unknown");
            }
        }
    }

    private String find(String key, String preset) {
        known.add(key);
        return values.getOrDefault(key, preset);
    }

    /** A text; empty when it is missing. */
    String text(String key) {
        return find(key, "");
    }

    /** {@code true} or {@code false}, which it is when it is missing. */
    boolean flag(String key) {
        String value = find(key, "false");
        if (!value.equals("true") && !value.equals("false")) {
            throw new IllegalArgumentException(key + "=" + value + " is not \"true\" or \"false\"");
        }
        return value.equals("true");
    }

    /** A number from {@code least} on; {@code preset} when it is missing. */
    int number(String key, int preset, int least) {
        String value = find(key, "");
        return value.isEmpty() && !values.containsKey(key) ? preset : number(key, value, least, Integer.MAX_VALUE);
    }

    static int number(String what, String value, int least, int most) {
        long number = value.matches("0*\\d{1,10}") ? Long.parseLong(value) : -1;
        if (number < least || number > most) {
            throw new IllegalArgumentException(what + "=" + value + " is not a number from " + least + " to " + most);
        }
        return (int) number;
    }

    /** One of an enum's names, in small letters. */
    <E extends Enum<E>> E choice(String key, E preset, E[] all) {
        String value = find(key, word(preset));
        for (E each : all) {
            if (word(each).equals(value)) {
                return each;
            }
        }
        throw new IllegalArgumentException(key + "=" + value + " is not a valid " + key + "; valid values are "
                + Arrays.stream(all).map(Directives::word).collect(Collectors.joining(", ")));
    }

    private static String word(Enum<?> value) {
        return value.name().toLowerCase(Locale.ROOT);
    }

    /** {@code hostname:port}; it must be there. */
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
