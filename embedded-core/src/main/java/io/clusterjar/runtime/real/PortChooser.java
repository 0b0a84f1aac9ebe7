package io.clusterjar.runtime.real;

import io.clusterjar.net.Address;
import io.clusterjar.net.tcp.TcpDoor;
import io.clusterjar.net.tcp.TcpPlatform;
import io.clusterjar.net.virtual.Directory;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ServerSocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;

/** Allocates client ports whose cluster bus port is also valid and unused. */
public final class PortChooser {
    private static final int MAX_TRIES = 200;
    private static final int FIRST_VIRTUAL_PORT = 7_000;
    /** The highest port whose bus port is in range. */
    private static final int LAST_PORT = Address.MAX_PORT - Address.BUS_PORT_OFFSET;
    /** Offset from a port that is too high to one whose bus port is in range and differs from the original. */
    private static final int STEP_DOWN = 2 * Address.BUS_PORT_OFFSET;

    private final Directory directory;
    private final KeptPorts kept = new KeptPorts(TcpPlatform.SYSTEM);
    private final Set<Integer> busPorts = ConcurrentHashMap.newKeySet();
    private final BiFunction<String, Integer, ServerSocketChannel> system;

    public PortChooser(Directory directory) {
        this(directory, TcpDoor::bind);
    }

    /** Creates an allocator that binds ports through {@code binder}. */
    PortChooser(Directory directory, BiFunction<String, Integer, ServerSocketChannel> system) {
        this.directory = directory;
        this.system = system;
    }

    /** Returns a free port on the virtual network. */
    public int chooseVirtual(String host) {
        for (int port = FIRST_VIRTUAL_PORT; port <= LAST_PORT; port++) {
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
            kept.release(at);
            ServerSocketChannel bound = system.apply(at.host(), at.port());
            if (at.port() <= LAST_PORT) {
                busPorts.add(at.port() + Address.BUS_PORT_OFFSET);
            }
            return bound;
        }
        List<ServerSocketChannel> unfit = new ArrayList<>();
        try {
            for (int tries = 0; tries < MAX_TRIES; tries++) {
                ServerSocketChannel bound = draw(at.host(), unfit);
                int port = bound.socket().getLocalPort();
                if (reserve(at.host(), port)
                        && (!withBus || kept.reserve(new Address(at.host(), port + Address.BUS_PORT_OFFSET), ""))) {
                    return bound;
                }
                unfit.add(bound);
            }
        } finally {
            for (ServerSocketChannel channel : unfit) {
                Closing.close(channel);
            }
        }
        throw new UncheckedIOException(
                new IOException("No free pair of client port and cluster bus port on " + at.host()));
    }

    /**
     * Binds an ephemeral port, or a lower one if it is too high. Some systems assign ports sequentially and may return
     * only high ones for hours.
     */
    private ServerSocketChannel draw(String host, List<ServerSocketChannel> unfit) {
        ServerSocketChannel drawn = system.apply(host, 0);
        int port = drawn.socket().getLocalPort();
        if (port <= LAST_PORT) {
            return drawn;
        }
        try {
            ServerSocketChannel below = system.apply(host, port - STEP_DOWN);
            unfit.add(drawn);
            return below;
        } catch (UncheckedIOException e) {
            return drawn; // the lower port is in use
        }
    }

    /** Allocates and reserves another port for the stopped node that owns {@code port}. */
    public Address keepAnother(Address port) {
        ServerSocketChannel bound = bind(port.withPort(0), false);
        Address another = port.withPort(bound.socket().getLocalPort());
        Closing.close(bound);
        kept.keepBeside(port, another);
        return another;
    }

    public KeptPorts kept() {
        return kept;
    }

    private synchronized boolean reserve(String host, int port) {
        int busPort = port + Address.BUS_PORT_OFFSET;
        return busPort <= Address.MAX_PORT
                && !busPorts.contains(port)
                && !directory.isTaken(new Address(host, port))
                && !directory.isTaken(new Address(host, busPort))
                && busPorts.add(busPort);
    }
}
