package io.clusterjar.engine.sentinel.monitor;

import io.clusterjar.engine.util.IpLiterals;
import java.util.Locale;

/**
 * The address of a monitored instance.
 *
 * @param hostname the host as configured or announced
 * @param ip the IP address; empty while the host name does not resolve
 * @param port 1 to 65535, or 0 if the address belongs to another instance
 */
public record InstanceAddress(String hostname, String ip, int port) {
    static final int MAX_PORT = 65_535;

    /** Returns true for an IP literal. An IPv6 address may have a {@code %} zone suffix. */
    public static boolean isLiteral(String host) {
        int zone = host.indexOf(':') < 0 ? -1 : host.indexOf('%');
        return IpLiterals.isLiteral(zone < 0 ? host : host.substring(0, zone));
    }

    boolean hasSameIpAndPort(InstanceAddress other) {
        return port == other.port && ip.equalsIgnoreCase(other.ip);
    }

    boolean matchesIpOrHostname(InstanceAddress other) {
        return port == other.port && (ip.equals(other.ip) || hostname.equalsIgnoreCase(other.hostname));
    }

    /** Formats {@code host:port}, with brackets around an IPv6 address. */
    static String format(String host, int port) {
        return host.contains(":") ? String.format(Locale.ROOT, "[%s]:%d", host, port) : host + ":" + port;
    }
}
