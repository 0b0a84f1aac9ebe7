package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.runtime.tcp.TcpListener;
import io.clusterjar.runtime.tcp.TcpPlatform;
import io.clusterjar.runtime.virtualnet.ListenerRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** Allocates client ports whose cluster bus port is also valid and unused. */
public final class PortAllocator {
    private static final int MAX_TRIES = 200;
    /** The highest port whose bus port is in range. */
    private static final int LAST_PORT = Address.MAX_PORT - Address.BUS_PORT_OFFSET;
    /** Offset from a port that is too high to one whose bus port is in range and differs from the original. */
    private static final int STEP_DOWN = 2 * Address.BUS_PORT_OFFSET;

    private final ListenerRegistry registry;
    private final ReservedPorts reserved = new ReservedPorts(TcpPlatform.SYSTEM);
    private final Set<Integer> busPorts = ConcurrentHashMap.newKeySet();
    private final BiFunction<String, Integer, ServerSocketChannel> binder;

    public PortAllocator(ListenerRegistry registry) {
        this(registry, new BiFunction<>() {
            @Override
            public ServerSocketChannel apply(String host, Integer port) {
                return TcpListener.bind(host, port);
            }
        });
    }

    /** Creates an allocator that binds ports through {@code binder}. */
    PortAllocator(ListenerRegistry registry, BiFunction<String, Integer, ServerSocketChannel> binder) {
        this.registry = registry;
        this.binder = binder;
    }

    /** Returns a free port on the virtual network. */
    public int allocateVirtual(String host) {
        for (int port = registry.virtualAddresses().firstPort(); port <= LAST_PORT; port++) {
            if (reserve(host, port)) {
                return port;
            }
        }
        throw new UncheckedIOException(new IOException("No free port on " + host));
    }

    /**
     * Binds a listening channel, choosing a port if it is 0.
     *
     * @param withBus true to also reserve a chosen port's bus port on this machine, until that is bound
     */
    public ServerSocketChannel bind(Address at, boolean withBus) {
        if (at.port() != 0) {
            reserved.release(at);
            ServerSocketChannel bound = binder.apply(at.host(), at.port());
            if (at.port() <= LAST_PORT) {
                busPorts.add(at.port() + Address.BUS_PORT_OFFSET);
            }
            return bound;
        }
        List<ServerSocketChannel> rejected = new ArrayList<>();
        try {
            for (int tries = 0; tries < MAX_TRIES; tries++) {
                ServerSocketChannel bound = bindEphemeral(at.host(), rejected);
                int port = bound.socket().getLocalPort();
                if (reserve(at.host(), port) && (!withBus || reserveBusPort(at.host(), port))) {
                    return bound;
                }
                rejected.add(bound);
            }
        } finally {
            for (ServerSocketChannel channel : rejected) {
                Closeables.close(channel);
            }
        }
        throw new UncheckedIOException(
                new IOException("No free pair of client port and cluster bus port on " + at.host()));
    }

    /**
     * Binds an ephemeral port, or a lower one if it is too high. Some systems assign ports sequentially and may return
     * only high ones for hours.
     */
    private ServerSocketChannel bindEphemeral(String host, List<ServerSocketChannel> rejected) {
        ServerSocketChannel ephemeral = binder.apply(host, 0);
        int port = ephemeral.socket().getLocalPort();
        if (port <= LAST_PORT || !isUnused(host, port - STEP_DOWN)) {
            return ephemeral;
        }
        try {
            ServerSocketChannel below = binder.apply(host, port - STEP_DOWN);
            rejected.add(ephemeral);
            return below;
        } catch (UncheckedIOException _) {
            return ephemeral; // the lower port is in use
        }
    }

    private boolean reserveBusPort(String host, int clientPort) {
        int busPort = clientPort + Address.BUS_PORT_OFFSET;
        return isUnused(host, busPort) && reserved.reserve(new Address(host, busPort), "");
    }

    /**
     * Returns true if no socket has the port. A listener cannot detect that: it has {@code SO_REUSEADDR}, so Linux lets
     * it take a port that another deployment has reserved for a stopped node.
     */
    private static boolean isUnused(String host, int port) {
        InetSocketAddress address = new InetSocketAddress(host, port);
        try (SocketChannel probe = SocketChannel.open(TcpListener.familyOf(address.getAddress()))) {
            probe.bind(address);
            return true;
        } catch (IOException _) {
            return false; // the caller tries another port
        }
    }

    /** Allocates and reserves another port for the stopped node that owns {@code port}. */
    public Address reserveAnother(Address port) {
        ServerSocketChannel bound = bind(port.withPort(0), false);
        Address another = port.withPort(bound.socket().getLocalPort());
        Closeables.close(bound);
        reserved.reserveLike(port, another);
        return another;
    }

    public ReservedPorts reserved() {
        return reserved;
    }

    private synchronized boolean reserve(String host, int port) {
        int busPort = port + Address.BUS_PORT_OFFSET;
        return busPort <= Address.MAX_PORT
                && !busPorts.contains(port)
                && !registry.isInUse(new Address(host, port))
                && !registry.isInUse(new Address(host, busPort))
                && busPorts.add(busPort);
    }
}
