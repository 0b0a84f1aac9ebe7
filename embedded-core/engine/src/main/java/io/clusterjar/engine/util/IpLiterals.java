package io.clusterjar.engine.util;

import java.net.InetAddress;
import java.util.Optional;

/** Parses and classifies IP address literals. No method looks up a host name. */
public final class IpLiterals {
    private IpLiterals() {}

    /** Returns true if {@code inet_pton} would accept the text as an IPv4 or IPv6 address. */
    public static boolean isLiteral(String text) {
        return text.indexOf(':') >= 0 ? isIpv6(text) : isIpv4(text);
    }

    /** Like {@link #isLiteral}, but an IPv6 address may have a {@code %} zone suffix. */
    public static boolean isScopedLiteral(String text) {
        return isLiteral(withoutZone(text));
    }

    /** Returns true for {@code localhost}, 127.0.0.0/8 and each spelling of {@code ::1}. */
    public static boolean isLoopback(String host) {
        if (host.indexOf(':') < 0) {
            return host.startsWith("127.") ? isIpv4(host) : host.equalsIgnoreCase("localhost");
        }
        Optional<InetAddress> ip = parse(withoutZone(host));
        return ip.isPresent() && ip.get().isLoopbackAddress();
    }

    /** Returns the address of a literal. A zone that names no interface of this machine gives none. */
    public static Optional<InetAddress> parse(String text) {
        try {
            return isScopedLiteral(text) ? Optional.of(InetAddress.ofLiteral(text)) : Optional.empty();
        } catch (IllegalArgumentException unknownZone) {
            return Optional.empty();
        }
    }

    private static String withoutZone(String text) {
        int zone = text.indexOf(':') < 0 ? -1 : text.indexOf('%');
        return zone < 0 ? text : text.substring(0, zone);
    }

    public static boolean isIpv4(String text) {
        String[] parts = text.split("\\.", -1);
        if (parts.length != 4) {
            return false;
        }
        for (String part : parts) {
            if (part.isEmpty() || part.length() > 3 || part.length() > 1 && part.charAt(0) == '0') {
                return false;
            }
            int value = 0;
            for (int i = 0; i < part.length(); i++) {
                char c = part.charAt(i);
                if (c < '0' || c > '9') {
                    return false;
                }
                value = value * 10 + c - '0';
            }
            if (value > 255) {
                return false;
            }
        }
        return true;
    }

    public static boolean isIpv6(String text) {
        int gap = text.indexOf("::");
        if (gap >= 0 && text.indexOf("::", gap + 1) >= 0) {
            return false;
        }
        // The gap stands for at least one group of zeros.
        String withoutGap = gap < 0
                ? text
                : text.substring(0, gap)
                        + (gap == 0 ? "0" : ":0")
                        + (gap + 2 == text.length() ? "" : ":")
                        + text.substring(gap + 2);
        int groups = 0;
        String[] parts = withoutGap.split(":", -1);
        for (int i = 0; i < parts.length; i++) {
            String part = parts[i];
            if (part.isEmpty()) {
                return false;
            } else if (i == parts.length - 1 && part.indexOf('.') >= 0) {
                if (!isIpv4(part)) {
                    return false;
                }
                groups += 2;
            } else if (part.length() > 4 || !part.chars().allMatch(c -> Character.digit(c, 16) >= 0 && c < 128)) {
                return false;
            } else {
                groups++;
            }
        }
        return gap < 0 ? groups == 8 : groups <= 8;
    }
}
