package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.TextDecoder;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * An entry of {@code predixy.conf}, with its nested block.
 *
 * @param location the file and line, for error messages
 * @param key the first token; {@code +} or {@code -} in lists
 * @param rawValue the value with one char per byte, as passwords and key prefixes require; may be empty
 */
record ConfNode(String location, String key, String rawValue, List<ConfNode> children) {
    /** predixy scans numbers with {@code sscanf}, which ignores any text after the digits. */
    private static final Pattern NUMBER = Pattern.compile("\\s*\\+?0*(\\d{1,18})(?!\\d)");

    String value() {
        return TextDecoder.utf8(location + ": " + key, rawValue);
    }

    boolean is(String name) {
        return key.equalsIgnoreCase(name);
    }

    IllegalArgumentException error(String reason) {
        String entry = rawValue.isEmpty() ? key : key + "=" + Bytes.fromByteString(rawValue);
        return new IllegalArgumentException(location + ": " + entry + " " + reason);
    }

    int number(int min, int max) {
        Matcher digits = NUMBER.matcher(rawValue);
        long number = digits.lookingAt() ? Long.parseLong(digits.group(1)) : -1;
        if (number < min || number > max) {
            throw error("is not a number from " + min + " to " + max);
        }
        return (int) number;
    }

    boolean flag() {
        if (!rawValue.equalsIgnoreCase("true") && !rawValue.equalsIgnoreCase("false")) {
            throw error("is not true or false");
        }
        return rawValue.equalsIgnoreCase("true");
    }

    /** Parses {@code 5}, {@code 5s}, {@code 5ms} or {@code 5us}. The default unit is seconds. */
    long durationUs() {
        Matcher parts = Pattern.compile("\\+?(\\d{1,12})\\s*(s|ms?|us?)?", Pattern.CASE_INSENSITIVE)
                .matcher(rawValue);
        if (!parts.matches()) {
            throw error("is not a duration such as 2, 2s, 500ms or 100us");
        }
        String unit = parts.group(2) == null ? "s" : parts.group(2).toLowerCase(java.util.Locale.ROOT);
        return Long.parseLong(parts.group(1)) * (unit.startsWith("s") ? 1_000_000L : unit.startsWith("m") ? 1000L : 1L);
    }

    /** Parses {@code 100}, {@code 100K} or {@code 2GB}. Returns -1 for an invalid size. */
    static long bytes(String value) {
        Matcher parts = Pattern.compile("\\+?(\\d{1,12})\\s*(?:([KMG])?B?)", Pattern.CASE_INSENSITIVE)
                .matcher(value);
        if (!parts.matches()) {
            return -1;
        }
        String unit = parts.group(2) == null ? "" : parts.group(2).toUpperCase(java.util.Locale.ROOT);
        return Long.parseLong(parts.group(1)) << 10 * (" KMG".indexOf(unit.isEmpty() ? " " : unit));
    }

    /** Returns the nested entries, or throws if there are none. */
    List<ConfNode> requireBlock() {
        if (children.isEmpty()) {
            throw error("requires a block in braces with at least one entry");
        }
        return children;
    }
}
