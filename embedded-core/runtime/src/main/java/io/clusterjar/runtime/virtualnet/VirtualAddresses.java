package io.clusterjar.runtime.virtualnet;

/**
 * The addresses of the servers in virtual time, unless their configuration names others.
 *
 * @param firstPort the lowest of the ports that are assigned in turn
 */
public record VirtualAddresses(String host, int firstPort) {
    /** Those of Redis' cluster tutorial. They are safe only if the agent refuses real sockets. */
    public static final VirtualAddresses TUTORIAL = new VirtualAddresses("127.0.0.1", 7000);

    /**
     * The broadcast address of the loopback network: it accepts no TCP connection, and no packet to it leaves the
     * machine. The ports are unusual too, because programs combine them with {@code localhost}.
     */
    public static final VirtualAddresses UNREACHABLE = new VirtualAddresses("127.255.255.255", 3811);

    /** Returns the host that replaces this machine's default one, or else the argument. */
    public String replaceDefault(String name) {
        return name.equals(TUTORIAL.host) ? host : name;
    }

    /** Returns the same ports on 127.0.0.1. */
    public VirtualAddresses onLoopback() {
        return new VirtualAddresses(TUTORIAL.host, firstPort);
    }
}
