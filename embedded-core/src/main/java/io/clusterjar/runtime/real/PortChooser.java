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

/** Chooses port numbers: one whose bus port is a port too, and clashes with nobody's. */
public final class PortChooser {
    private static final int MAX_TRIES = 200;
    private static final int FIRST_VIRTUAL_PORT = 7_000;
    /** The last one that has a bus port. */
    private static final int LAST_PORT = Address.MAX_PORT - Address.BUS_PORT_OFFSET;
    /** So far below one that is too high there is one whose bus port is neither too high nor the one above. */
    private static final int STEP_DOWN = 2 * Address.BUS_PORT_OFFSET;

    private final Directory directory;
    private final KeptPorts kept = new KeptPorts(TcpPlatform.SYSTEM);
    private final Set<Integer> busPorts = ConcurrentHashMap.newKeySet();
    private final BiFunction<String, Integer, ServerSocketChannel> system;

    /** Chooses around the doors of {@code directory}. */
    public PortChooser(Directory directory) {
        this(directory, TcpDoor::bind);
    }

    /** The same where {@code system} binds ports, and gives one for port 0. */
    PortChooser(Directory directory, BiFunction<String, Integer, ServerSocketChannel> system) {
        this.directory = directory;
        this.system = system;
    }

    /** A free port for a node in a world without sockets. */
    public int chooseVirtual(String host) {
        for (int port = FIRST_VIRTUAL_PORT; port <= LAST_PORT; port++) {
            if (reserve(host, port)) {
                return port;
            }
        }
        throw new UncheckedIOException(new IOException("No free port on " + host));
    }

    /**
     * Binds a listening channel; port 0 chooses.
     *
     * @param withBus whether the port that is chosen must have a bus port that is free on this machine as well, which
     *     is kept until somebody binds it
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
     * A port of the system's choice, or one below: some systems give one after the other, and for hours none but those
     * that are too high.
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
            return drawn; // somebody has that one
        }
    }

    /** Chooses one more port for a node that is down, which has {@code port} already, and keeps it for the node. */
    public Address keepAnother(Address port) {
        ServerSocketChannel bound = bind(port.withPort(0), false);
        Address another = port.withPort(bound.socket().getLocalPort());
        Closing.close(bound);
        kept.keepBeside(port, another);
        return another;
    }

    /** The ports of nodes that are down. */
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
