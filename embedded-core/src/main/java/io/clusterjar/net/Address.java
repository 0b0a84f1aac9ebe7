package io.clusterjar.net;

/**
 * Where a node listens, as Redis names it: a literal IP address or host name, and a port.
 *
 * @param host literal address or host name, without brackets
 * @param port 0 to 65535
 */
public record Address(String host, int port) {
    /** How far above the port for clients the port of the cluster bus is, where nobody says otherwise. */
    public static final int BUS_PORT_OFFSET = 10_000;

    /** The greatest port. */
    public static final int MAX_PORT = 65_535;

    private static final String LOOPBACK = "127.0.0.1";

    /** Checks the range of the port. */
    public Address {
        if (port < 0 || port > MAX_PORT) {
            throw new IllegalArgumentException("port=" + port + " must be between 0 and " + MAX_PORT);
        }
    }

    /** The same host with another port. */
    public Address withPort(int other) {
        return new Address(host, other);
    }

    /** Whether it stands for all addresses of a machine, at one of which somebody listens. */
    public boolean isEverywhere() {
        return host.equals("0.0.0.0") || host.equals("::");
    }

    /**
     * By what address others of this machine find who is here: {@code localhost} has one, and who listens everywhere is
     * found at the loopback's.
     */
    public Address nearby() {
        return isEverywhere() || host.equalsIgnoreCase("localhost") ? new Address(LOOPBACK, port) : this;
    }

    /** Whether it is one of this machine that others cannot reach. */
    public boolean isLoopback() {
        return host.startsWith("127.") || host.equals("::1") || host.equals("localhost") || isUnixSocket();
    }

    /** Returns true if this is the absolute path of a Unix domain socket, which Redis shows with port 0. */
    public boolean isUnixSocket() {
        return port == 0 && (host.indexOf('/') >= 0 || host.indexOf('\\') >= 0);
    }

    /** {@code host:port} as Redis names an end of a connection: IPv6 in brackets. */
    public String inBrackets() {
        return host.indexOf(':') < 0 || isUnixSocket() ? toString() : "[" + host + "]:" + port;
    }

    /** {@code host:port}, IPv6 not in brackets, as Redis names nodes. */
    @Override
    public String toString() {
        return host + ":" + port;
    }
}
