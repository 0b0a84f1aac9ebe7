package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.tcp.SilentPort;
import io.clusterjar.runtime.tcp.TcpListener;
import io.clusterjar.runtime.tcp.TcpPlatform;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.StandardSocketOptions;
import java.nio.channels.SocketChannel;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Reserves the ports of stopped nodes, so that no other socket takes them before a restart. A port is either bound
 * without listening, which refuses connections, or silent, like that of a machine without power. Where a bound port
 * does not refuse connections (macOS), it is left free. Thread-safe, because nodes may fail concurrently.
 */
public final class ReservedPorts {
    /** Keyed by {@link Address#connectable}, because a wildcard and a loopback socket cannot share a port. */
    private final Map<Address, Reservation> reservations = new LinkedHashMap<>();

    private final TcpPlatform platform;

    private record Reservation(AutoCloseable channel, String owner) {}

    ReservedPorts(TcpPlatform platform) {
        this.platform = platform;
    }

    /**
     * Reserves the port of a stopped node, unless clients would then time out instead of being refused.
     *
     * @return true if the port is reserved
     */
    public boolean reserveIfRefusing(Address address, String owner) {
        return platform.refusesOnBoundPort() && reserve(address, owner);
    }

    /** Binds a port without listening on it. Returns false if it is not available. */
    synchronized boolean reserve(Address address, String owner) {
        SocketChannel channel = null;
        try {
            InetAddress host = InetAddress.getByName(address.host());
            channel = SocketChannel.open(TcpListener.familyOf(host));
            channel.setOption(StandardSocketOptions.SO_REUSEADDR, true);
            channel.bind(new InetSocketAddress(host, address.port()));
            put(address, channel, owner);
            return true;
        } catch (IOException _) {
            if (channel != null) {
                Closeables.close(channel);
            }
            return false; // the port is taken or no descriptor is left; a restart reports that if it still holds
        }
    }

    /**
     * Reserves a port that has just been closed, and drops connection attempts to it. Does nothing if it cannot be
     * bound.
     */
    public synchronized void reserveSilent(Address address, String owner, List<SocketChannel> waiting) {
        try {
            put(address, SilentPort.open(address, waiting, platform), owner);
        } catch (UncheckedIOException _) {
            waiting.forEach(Closeables::close); // another socket took the port; a restart reports that
        }
    }

    /** Reserves {@code another} for the same owner and in the same mode as {@code port}. */
    synchronized void reserveLike(Address port, Address another) {
        Reservation first = reservations.get(port.connectable());
        String owner = first == null ? "" : first.owner;
        if (first != null && first.channel instanceof SilentPort) {
            reserveSilent(another, owner, List.of());
        } else {
            reserveIfRefusing(another, owner);
        }
    }

    private void put(Address address, AutoCloseable channel, String owner) {
        Reservation previous = reservations.put(address.connectable(), new Reservation(channel, owner));
        if (previous != null) {
            Closeables.close(previous.channel);
        }
    }

    public synchronized void release(Address address) {
        Reservation port = reservations.remove(address.connectable());
        if (port != null) {
            Closeables.close(port.channel);
        }
    }

    public synchronized void release(String owner) {
        reservations.values().removeIf(port -> {
            boolean owned = port.owner.equals(owner);
            if (owned) {
                Closeables.close(port.channel);
            }
            return owned;
        });
    }

    public synchronized void releaseAll() {
        for (Reservation port : reservations.values()) {
            Closeables.close(port.channel);
        }
        reservations.clear();
    }
}
