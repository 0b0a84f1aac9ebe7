package io.clusterjar.engine.port.net;

import io.clusterjar.engine.util.IpLiterals;
import org.jspecify.annotations.Nullable;

/**
 * A host and port.
 *
 * @param host IP address or host name, without brackets
 * @param port 0 to 65535
 */
public record Address(String host, int port) {
    /** Default offset of the cluster bus port from the client port. */
    public static final int BUS_PORT_OFFSET = 10_000;

    public static final int MAX_PORT = 65_535;

    private static final String LOOPBACK = "127.0.0.1";

    public Address {
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("port=" + port + " must be between 0 and " + MAX_PORT);
        }
    }

    public Address withPort(int newPort) {
        return new Address(host, newPort);
    }

    public boolean isWildcard() {
        return host.equals("0.0.0.0") || host.equals("::");
    }

    /** Returns the address to connect to from this machine: 127.0.0.1 for {@code localhost} and wildcard addresses. */
    public Address connectable() {
        return isWildcard() || host.equalsIgnoreCase("localhost") ? new Address(LOOPBACK, port) : this;
    }

    public boolean isLoopback() {
        return IpLiterals.isLoopback(host) || isUnixSocket();
    }

    /** Returns true if this is the absolute path of a Unix domain socket, which Redis shows with port 0. */
    public boolean isUnixSocket() {
        return port == 0 && (host.indexOf('/') >= 0 || host.indexOf('\\') >= 0);
    }

    /** Returns {@code host:port} with an IPv6 host in brackets, as in {@code CLIENT LIST}. */
    public String toBracketedString() {
        return host.indexOf(':') < 0 || isUnixSocket() ? toString() : "[" + host + "]:" + port;
    }

    /** Returns {@code host:port} without brackets, as Redis formats node addresses. */
    @Override
    public String toString() {
        return host + ":" + port;
    }

    // The generated equals and hashCode would cost the first start in a JVM about 30 ms to link.
    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof Address address && port == address.port && host.equals(address.host);
    }

    @Override
    public int hashCode() {
        return 31 * host.hashCode() + port;
    }
}
