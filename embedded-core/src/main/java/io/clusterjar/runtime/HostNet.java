package io.clusterjar.runtime;

import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.Naming;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.TlsSettings;
import io.clusterjar.net.Transport;
import io.clusterjar.net.virtual.Directory;
import io.clusterjar.net.virtual.VirtualStream;
import io.clusterjar.runtime.real.Closing;
import io.clusterjar.runtime.real.SocketDoor;
import io.clusterjar.runtime.real.SocketStream;
import io.clusterjar.runtime.real.UnixListener;
import io.clusterjar.runtime.tls.TlsContexts;
import io.clusterjar.runtime.tls.TlsLayer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** A node's network port. Uses virtual streams for peers in the same runtime and real sockets for all others. */
final class HostNet implements Net {
    private static final String DEFAULT_HOST = "127.0.0.1";
    private static final int FIRST_EPHEMERAL_PORT = 32_768;
    private static final int LAST_EPHEMERAL_PORT = 60_999;

    private final World world;
    private final NodeHost host;
    private final EventLoop loop;
    private final List<HostDoor> doors = new ArrayList<>();
    private final List<Listener> unixListeners = new ArrayList<>();
    /** Ports to reserve for a restart, even if the node closes their listeners before it stops. */
    private final Set<Address> wantedAgain = new LinkedHashSet<>();

    private int ephemeralPort = FIRST_EPHEMERAL_PORT;
    /** Null until TLS is configured, so that the TLS classes are loaded only on demand. */
    private @Nullable TlsLayer tls;

    HostNet(World world, NodeHost host, EventLoop loop) {
        this.world = world;
        this.host = host;
        this.loop = loop;
    }

    @Override
    public Stream connect(Door to, StreamHandler handler) {
        requireAlive();
        host.touch();
        if (to.transport() == Transport.OWN_MACHINE) {
            String here = host.endpoint();
            return SocketStream.connect(host, world.network(), here, nextLocal(), to.at(), to.plane(), handler);
        }
        Directory.Door there = world.directory().find(to.at());
        Address local = nextLocal();
        if (there == null && to.transport() != Transport.IN_WORLD && loop.poller != null) {
            Function<StreamHandler, Stream> opening = heard ->
                    SocketStream.connect(host, world.network(), Outside.ENDPOINT, local, to.at(), to.plane(), heard);
            return to.transport() == Transport.TLS ? tls().connect(to.at(), handler, opening) : opening.apply(handler);
        }
        Directory.Door target = there == null ? Directory.nowhere(to.at(), new Outside(loop)) : there;
        return VirtualStream.connect(world.network(), host, local, target, to.at(), to.plane(), handler);
    }

    /** Returns the next source address, which is never a wildcard. */
    private Address nextLocal() {
        String name =
                doors.isEmpty() ? DEFAULT_HOST : doors.get(0).address().nearby().host();
        int port = ephemeralPort;
        ephemeralPort = port == LAST_EPHEMERAL_PORT ? FIRST_EPHEMERAL_PORT : port + 1;
        return new Address(name, port);
    }

    @Override
    public Listener listen(Door asked, StreamAcceptor acceptor) {
        requireAlive();
        boolean within =
                asked.transport() == Transport.IN_WORLD || asked.plane() == StreamPlane.BUS && !world.hasOpenBus();
        HostDoor door = !within && loop.poller != null ? openReal(asked, acceptor) : openVirtual(asked, acceptor);
        doors.add(door);
        for (ViewPorts view : world.views().values()) {
            openFor(view, door);
        }
        return door;
    }

    @Override
    public Listener listenOnUnixSocket(String path, int permissions, StreamAcceptor acceptor) {
        requireAlive();
        Listener listener = new UnixListener(
                world.network(), host, ViewPorts.DEFAULT_ENDPOINT, Path.of(path), permissions, acceptor);
        unixListeners.add(listener);
        return listener;
    }

    @Override
    public void speakFrom(String from) {
        world.speaks(from, host.endpoint());
    }

    /** Does nothing in virtual time, where no traffic is encrypted. */
    @Override
    public void secure(TlsSettings settings) {
        if (loop.poller != null) {
            // A starting node may share cached contexts. A reconfiguration must read the files again.
            TlsContexts contexts = tls == null ? world.tlsContexts(settings) : new TlsContexts(settings);
            tls = new TlsLayer(contexts, (work, whenDone) -> host.aside(0, work, whenDone));
        }
    }

    private TlsLayer tls() {
        TlsLayer layer = tls;
        if (layer == null) {
            throw new IllegalStateException("endpoint=" + host.endpoint() + " has no TLS configuration");
        }
        return layer;
    }

    private HostDoor openVirtual(Door asked, StreamAcceptor acceptor) {
        Address at = asked.at();
        Address address = at.port() == 0 ? at.withPort(world.ports().chooseVirtual(at.host())) : at;
        return new HostDoor(address, asked.plane(), register(address, acceptor), acceptor);
    }

    private HostDoor openReal(Door asked, StreamAcceptor within) {
        StreamAcceptor secured = asked.transport() == Transport.TLS ? stream -> tls().accept(stream, within) : within;
        boolean bus = asked.plane() == StreamPlane.BUS;
        StreamAcceptor acceptor = !bus
                ? secured
                : stream -> {
                    world.peerCame(stream.remote());
                    return secured.onAccept(stream);
                };
        ServerSocketChannel bound = world.ports().bind(asked.at(), !bus && world.hasOpenBus());
        Address address = asked.at().withPort(bound.socket().getLocalPort());
        Directory.Door registered;
        try {
            registered = register(address, within);
        } catch (UncheckedIOException e) {
            Closing.close(bound);
            throw e;
        }
        HostDoor door = new HostDoor(address, asked.plane(), registered, acceptor);
        door.sockets.add(new SocketDoor(
                world.network(),
                host,
                address,
                bound,
                bus ? Outside.ENDPOINT : ViewPorts.DEFAULT_ENDPOINT,
                Naming.PLAIN,
                asked.plane(),
                acceptor));
        return door;
    }

    private Directory.Door register(Address address, StreamAcceptor acceptor) {
        Directory.Door door = world.directory().open(address, host, acceptor);
        if (door == null) {
            throw new UncheckedIOException(new IOException("cannot listen on " + address + ": Address already in use"));
        }
        return door;
    }

    /** Opens a port for the view on each client listener. Called at a safepoint. */
    void openFor(ViewPorts view) {
        for (HostDoor door : doors) {
            openFor(view, door);
        }
    }

    private void openFor(ViewPorts view, HostDoor door) {
        if (door.plane != StreamPlane.CLIENT || door.sockets.isEmpty()) {
            return; // without sockets, a view uses the nodes' own addresses
        }
        Address known = view.translate(door.address);
        int port = known.equals(door.address) ? 0 : known.port();
        ServerSocketChannel bound = world.ports().bind(door.address.withPort(port), false);
        Address here = door.address.withPort(bound.socket().getLocalPort());
        door.sockets.add(
                new SocketDoor(world.network(), host, here, bound, view.endpoint(), view, door.plane, door.acceptor));
        view.remember(door.address, here);
        world.directory().alias(here, door.registered);
    }

    void closeFor(ViewPorts view) {
        for (HostDoor door : doors) {
            for (SocketDoor socket : new ArrayList<>(door.sockets)) {
                if (socket.clients().equals(view.endpoint())) {
                    door.sockets.remove(socket);
                    world.directory().forget(socket.at());
                    socket.close();
                }
            }
        }
        settle();
    }

    /** Updates the sockets after the node was paused or resumed. */
    void refreshSockets() {
        for (HostDoor door : doors) {
            door.sockets.forEach(SocketDoor::refresh);
        }
        host.refreshStreams();
    }

    /** Makes the node's ports drop connection attempts after a power loss. */
    void vanish() {
        Map<Address, List<SocketChannel>> left = new LinkedHashMap<>();
        for (HostDoor door : new ArrayList<>(doors)) {
            for (SocketDoor socket : door.sockets) {
                left.put(socket.at(), socket.vanish());
            }
            door.sockets.clear();
            door.shut();
        }
        settle();
        left.forEach((port, waiting) -> world.ports().kept().keepSilent(port, host.endpoint(), waiting));
    }

    /** Marks the open ports to be reserved after the node stops. Called at a safepoint. */
    void keepPorts() {
        for (HostDoor door : doors) {
            door.sockets.forEach(socket -> wantedAgain.add(socket.at()));
        }
    }

    /** Closes all listeners and reserves their ports after the node has died. */
    void close() {
        keepPorts();
        new ArrayList<>(doors).forEach(HostDoor::shut);
        unixListeners.forEach(Listener::close);
        settle();
        wantedAgain.forEach(port -> world.ports().kept().keep(port, host.endpoint()));
    }

    private void settle() {
        if (loop.poller != null) {
            loop.poller.releasePorts();
        }
    }

    private void requireAlive() {
        if (!host.isAlive()) {
            throw new IllegalStateException("endpoint=" + host.endpoint() + " is not running");
        }
    }

    private final class HostDoor implements Listener {
        private final Address address;
        private final Directory.Door registered;
        private final StreamAcceptor acceptor;
        private final StreamPlane plane;
        private final List<SocketDoor> sockets = new ArrayList<>();

        HostDoor(Address address, StreamPlane plane, Directory.Door registered, StreamAcceptor acceptor) {
            this.address = address;
            this.plane = plane;
            this.registered = registered;
            this.acceptor = acceptor;
        }

        @Override
        public Address address() {
            return address;
        }

        @Override
        public void close() {
            shut();
            settle();
        }

        private void shut() {
            registered.close();
            sockets.forEach(SocketDoor::close);
            sockets.clear();
            doors.remove(this);
        }

        @Override
        public String toString() {
            return address.toString();
        }
    }
}
