package io.clusterjar.engine.port.net;

import java.net.Inet6Address;
import java.net.InetAddress;

/**
 * Formats IP addresses like {@code inet_ntop}, which Redis uses. Unlike Java, it compresses zero groups and omits the
 * scope ID.
 */
public final class IpFormat {
    private static final int GROUPS = 8;

    private IpFormat() {}

    public static String format(InetAddress address) {
        return address instanceof Inet6Address ? formatIpv6(address.getAddress()) : address.getHostAddress();
    }

    private static String formatIpv6(byte[] bytes) {
        int from = 0; // the first longest run of two or more zero groups
        int count = 1;
        for (int i = 0; i < GROUPS; i++) {
            int zeros = zerosAt(bytes, i);
            if (zeros > count) {
                from = i;
                count = zeros;
            }
        }
        return count == 1
                ? groups(bytes, 0, GROUPS)
                : groups(bytes, 0, from) + "::" + groups(bytes, from + count, GROUPS);
    }

    private static int zerosAt(byte[] bytes, int group) {
        int end = group;
        while (end < GROUPS && group(bytes, end) == 0) {
            end++;
        }
        return end - group;
    }

    private static String groups(byte[] bytes, int from, int to) {
        StringBuilder text = new StringBuilder();
        for (int i = from; i < to; i++) {
            text.append(i > from ? ":" : "").append(Integer.toHexString(group(bytes, i)));
        }
        return text.toString();
    }

    private static int group(byte[] bytes, int index) {
        return (bytes[2 * index] & 0xff) << 8 | bytes[2 * index + 1] & 0xff;
    }
}
