package io.clusterjar.engine.config;

import java.util.regex.Pattern;

/** Validates parameters that hold a numeric IP address or are empty. */
final class IpAddresses {
    private static final String OCTET = "(25[0-5]|2[0-4]\\d|1\\d\\d|[1-9]?\\d)";
    private static final Pattern V4 = Pattern.compile(OCTET + "(\\." + OCTET + "){3}");
    private static final Pattern V6_GROUPS = Pattern.compile("(\\p{XDigit}{1,4}(:\\p{XDigit}{1,4}){0,7})?");
    private static final int V6_GROUP_COUNT = 8;

    private IpAddresses() {}

    static String requireV4(String text) {
        if (!text.isEmpty() && !V4.matcher(text).matches()) {
            throw new InvalidConfigException("Invalid IPv4 address");
        }
        return text;
    }

    static String requireV6(String text) {
        if (!text.isEmpty() && !isV6(text)) {
            throw new InvalidConfigException("Invalid IPv6 address");
        }
        return text;
    }

    private static boolean isV6(String text) {
        int tail = text.lastIndexOf(':') + 1;
        String hex = V4.matcher(text.substring(tail)).matches() ? text.substring(0, tail) + "0:0" : text;
        String[] halves = hex.split("::", 2);
        int groups = 0;
        for (String half : halves) {
            if (!V6_GROUPS.matcher(half).matches()) {
                return false;
            }
            groups += half.isEmpty() ? 0 : half.split(":", -1).length;
        }
        return halves.length == 2 ? groups < V6_GROUP_COUNT : groups == V6_GROUP_COUNT;
    }
}
