package io.clusterjar.engine.sentinel.monitor;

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
