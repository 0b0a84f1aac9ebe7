package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.AddressMapper;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.engine.port.net.Transport;
import io.clusterjar.runtime.os.Closeables;
import io.clusterjar.runtime.os.SocketListener;
import io.clusterjar.runtime.os.SocketStream;
import io.clusterjar.runtime.os.UnixListener;
import io.clusterjar.runtime.tls.ContextCache;
import io.clusterjar.runtime.tls.LoadedCertificates;
import io.clusterjar.runtime.tls.RenewableContexts;
import io.clusterjar.runtime.tls.TlsLayer;
import io.clusterjar.runtime.virtualnet.ListenerRegistry;
import io.clusterjar.runtime.virtualnet.VirtualStream;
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

    private final NodeRuntime runtime;
    private final NodeHost host;
    private final EventLoop loop;
    private final List<OpenListener> listeners = new ArrayList<>();
    private final List<Binding> unixListeners = new ArrayList<>();
    /** Ports to reserve for a restart, even if the node closes their listeners before it stops. */
    private final Set<Address> portsToReserve = new LinkedHashSet<>();

    private volatile @Nullable VirtualStream masterLink;
    private int ephemeralPort = FIRST_EPHEMERAL_PORT;
    /** Null until TLS is configured, so that the TLS classes are loaded only on demand. */
    private @Nullable TlsLayer tls;

    HostNet(NodeRuntime runtime, NodeHost host, EventLoop loop) {
        this.runtime = runtime;
        this.host = host;
        this.loop = loop;
    }

    @Override
    public Stream connect(Listener to, StreamHandler handler) {
        requireAlive();
        host.markDirty();
        if (to.transport() == Transport.LOCAL_TCP) {
            String self = host.endpoint();
            return SocketStream.connect(host, runtime.network(), self, nextLocal(), to.address(), to.plane(), handler);
        }
        ListenerRegistry.Entry entry =
                runtime.registry().find(runtime.registry().resolve(to.address()));
        Address local = nextLocal();
        if (entry == null && to.transport() != Transport.VIRTUAL && loop.poller != null) {
            host.skipping.onChange(); // a server outside the runtime may answer any retry
            Function<StreamHandler, Stream> opening = inner -> SocketStream.connect(
                    host, runtime.network(), ExternalEndpoint.ENDPOINT, local, to.address(), to.plane(), inner);
            return to.transport() == Transport.TLS
                    ? tls().connect(to.address(), handler, opening)
                    : opening.apply(handler);
        }
        ListenerRegistry.Entry target =
                entry == null ? ListenerRegistry.closedEntry(to.address(), new ExternalEndpoint(loop)) : entry;
        VirtualStream stream =
                VirtualStream.connect(runtime.network(), host, local, target, to.address(), to.plane(), handler);
        if (to.plane() == StreamPlane.REPLICATION) {
            masterLink = stream;
        }
        return stream;
    }

    /** Returns the node of this runtime from which the host replicates, or null. Thread-safe. */
    @Nullable
    NodeHost master() {
        VirtualStream link = masterLink;
        return link != null && link.connectedPeer() instanceof NodeHost master ? master : null;
    }

    /** Drops the last link to a master, whose handler refers to the node's data. */
    void forgetMaster() {
        masterLink = null;
    }

    /** Returns the next source address, which is never a wildcard. */
    private Address nextLocal() {
        String name = listeners.isEmpty()
                ? DEFAULT_HOST
                : listeners.getFirst().address().connectable().host();
        int port = ephemeralPort;
        ephemeralPort = port == LAST_EPHEMERAL_PORT ? FIRST_EPHEMERAL_PORT : port + 1;
        return new Address(name, port);
    }

    @Override
    public Binding listen(Listener requested, StreamAcceptor acceptor) {
        return listen(requested, acceptor, false);
    }

    @Override
    public Binding listenWhenAssigned(Listener requested, StreamAcceptor acceptor) {
        return listen(requested, acceptor, runtime.isProduction());
    }

    private Binding listen(Listener requested, StreamAcceptor acceptor, boolean mayWait) {
        requireAlive();
        boolean virtualOnly = requested.transport() == Transport.VIRTUAL
                || requested.plane() == StreamPlane.BUS && !runtime.hasOpenBus();
        OpenListener listener = !virtualOnly && loop.poller != null
                ? openReal(requested, acceptor, mayWait)
                : openVirtual(requested, acceptor);
        listeners.add(listener);
        for (ViewPorts view : runtime.views().values()) {
            openFor(view, listener);
        }
        return listener;
    }

    @Override
    public Binding listenOnUnixSocket(String path, int permissions, StreamAcceptor acceptor) {
        requireAlive();
        Binding listener = new UnixListener(
                runtime.network(), host, ViewPorts.DEFAULT_ENDPOINT, Path.of(path), permissions, acceptor);
        unixListeners.add(listener);
        return listener;
    }

    @Override
    public void registerSourceAddress(String sourceHost) {
        runtime.registerSourceAddress(sourceHost, host.endpoint());
    }

    /** Does nothing in virtual time, where no traffic is encrypted. */
    @Override
    public void configureTls(TlsSettings settings) {
        if (loop.poller != null) {
            // A starting node may share cached contexts. A reconfiguration must read the files again.
            ContextCache cache = runtime.tlsContexts();
            RenewableContexts contexts = tls == null ? cache.get(settings) : cache.load(settings);
            tls = new TlsLayer(contexts, (work, onDone) -> host.runInBackground(0, work, onDone));
        }
    }

    @Nullable
    LoadedCertificates certificates() {
        return tls == null ? null : tls.certificates();
    }

    private TlsLayer tls() {
        TlsLayer layer = tls;
        if (layer == null) {
            throw new IllegalStateException("endpoint=" + host.endpoint() + " has no TLS configuration");
        }
        return layer;
    }

    private OpenListener openVirtual(Listener requested, StreamAcceptor acceptor) {
        Address at = requested.address();
        at = new Address(runtime.registry().virtualAddresses().replaceDefault(at.host()), at.port());
        Address address = at.port() == 0 ? at.withPort(runtime.ports().allocateVirtual(at.host())) : at;
        return new OpenListener(address, requested.plane(), register(address, acceptor), acceptor);
    }

    private OpenListener openReal(Listener requested, StreamAcceptor plainAcceptor, boolean mayWait) {
        boolean bus = requested.plane() == StreamPlane.BUS;
        StreamAcceptor secured = requested.transport() == Transport.TLS
                ? stream -> tls().accept(stream, bus, plainAcceptor)
                : plainAcceptor;
        StreamAcceptor acceptor = !bus
                ? secured
                : stream -> {
                    runtime.onExternalPeer(stream.remote());
                    return secured.onAccept(stream);
                };
        Address at = requested.address();
        ServerSocketChannel bound;
        try {
            at = runtime.isProduction() ? BindWatch.withIp(runtime.names(), at) : at;
            bound = runtime.ports().bind(at, !bus && runtime.hasOpenBus());
        } catch (UncheckedIOException e) {
            if (!mayWait || !BindWatch.isUnassigned(runtime.names(), at)) {
                throw e;
            }
            return openLater(requested, plainAcceptor, acceptor);
        }
        Address address = requested.address().withPort(bound.socket().getLocalPort());
        ListenerRegistry.Entry registered;
        try {
            registered = register(address, plainAcceptor);
        } catch (UncheckedIOException e) {
            Closeables.close(bound);
            throw e;
        }
        OpenListener listener = new OpenListener(address, requested.plane(), registered, acceptor);
        Address ip = at.withPort(address.port());
        listener.accept(ip, bound);
        if (runtime.isProduction()) {
            listener.watch(ip, mayWait);
        }
        return listener;
    }

    /** Opens a listener that only the nodes of this runtime can reach until the machine has its address. */
    private OpenListener openLater(Listener requested, StreamAcceptor plainAcceptor, StreamAcceptor acceptor) {
        Address address = requested.address();
        if (address.port() == 0) {
            ServerSocketChannel free = runtime.ports().bind(new Address(DEFAULT_HOST, 0), false);
            address = address.withPort(free.socket().getLocalPort());
            Closeables.close(free);
        }
        OpenListener listener =
                new OpenListener(address, requested.plane(), register(address, plainAcceptor), acceptor);
        listener.watch(null, true);
        return listener;
    }

    private ListenerRegistry.Entry register(Address address, StreamAcceptor acceptor) {
        ListenerRegistry.Entry listener = runtime.registry().open(address, host, acceptor);
        if (listener == null) {
            throw new UncheckedIOException(new IOException("cannot listen on " + address + ": Address already in use"));
        }
        return listener;
    }

    /** Opens a port for the view on each client listener. Called at a safepoint. */
    void openFor(ViewPorts view) {
        for (OpenListener listener : listeners) {
            openFor(view, listener);
        }
    }

    private void openFor(ViewPorts view, OpenListener listener) {
        if (listener.plane != StreamPlane.CLIENT || listener.sockets.isEmpty()) {
            return; // without sockets, a view uses the nodes' own addresses
        }
        ServerSocketChannel bound = bindFor(view, listener.address);
        Address ownAddress = listener.address.withPort(bound.socket().getLocalPort());
        listener.sockets.add(new SocketListener(
                runtime.network(), host, ownAddress, bound, view.endpoint(), view, listener.plane, listener.acceptor));
        view.addMapping(listener.address, ownAddress);
        runtime.registry().alias(ownAddress, listener.registered);
    }

    /** Binds the view's port. On a local host it prefers the one on loopback, which is the one that the API reports. */
    private ServerSocketChannel bindFor(ViewPorts view, Address at) {
        Address known = view.translate(at);
        if (!known.equals(at)) {
            return runtime.ports().bind(at.withPort(known.port()), false);
        }
        int onLoopback = view.translate(new Address(DEFAULT_HOST, at.port())).port();
        if (onLoopback == at.port() || !runtime.registry().isLocalHost(at.host())) {
            return runtime.ports().bind(at.withPort(0), false);
        }
        try {
            return runtime.ports().bind(at.withPort(onLoopback), false);
        } catch (UncheckedIOException _) { // the port is in use; any other cause fails the second attempt too
            return runtime.ports().bind(at.withPort(0), false);
        }
    }

    void closeFor(ViewPorts view) {
        for (OpenListener listener : listeners) {
            for (SocketListener socket : new ArrayList<>(listener.sockets)) {
                if (socket.clientEndpoint().equals(view.endpoint())) {
                    listener.sockets.remove(socket);
                    runtime.registry().removeAlias(socket.address());
                    socket.close();
                }
            }
        }
        releasePorts();
    }

    /** Returns the socket of an open listener for the clients of a view, or null. Called on the node's loop. */
    @Nullable
    SocketListener socketOf(ListenerRegistry.Entry registered, String clientEndpoint) {
        return listeners.stream()
                .filter(listener -> listener.registered == registered)
                .flatMap(listener -> listener.sockets.stream())
                .filter(socket -> socket.clientEndpoint().equals(clientEndpoint))
                .findFirst()
                .orElse(null);
    }

    /** Updates the sockets after the node was paused or resumed. */
    void refreshSockets() {
        for (OpenListener listener : listeners) {
            listener.sockets.forEach(SocketListener::refresh);
        }
        host.refreshStreams();
    }

    /** Makes the node's ports drop connection attempts after a power loss. */
    void onPowerLoss() {
        Map<Address, List<SocketChannel>> backlogs = new LinkedHashMap<>();
        for (OpenListener listener : new ArrayList<>(listeners)) {
            for (SocketListener socket : listener.sockets) {
                backlogs.put(socket.address(), socket.onPowerLoss());
            }
            listener.sockets.clear();
            listener.closeSockets();
        }
        releasePorts();
        backlogs.forEach((port, waiting) -> runtime.ports().reserved().reserveSilent(port, host.endpoint(), waiting));
    }

    /** Marks the open ports to be reserved after the node stops. Called at a safepoint. */
    void reservePorts() {
        for (OpenListener listener : listeners) {
            for (SocketListener socket : listener.sockets) {
                portsToReserve.add(socket.address());
            }
        }
    }

    /** Closes all listeners and reserves their ports after the node has died. */
    void close() {
        reservePorts();
        for (OpenListener listener : new ArrayList<>(listeners)) {
            listener.closeSockets();
        }
        for (Binding binding : unixListeners) {
            binding.close();
        }
        releasePorts();
        for (Address port : portsToReserve) {
            runtime.ports().reserved().reserveIfRefusing(port, host.endpoint());
        }
    }

    private void releasePorts() {
        if (loop.poller != null) {
            loop.poller.releasePorts();
        }
    }

    private void requireAlive() {
        if (!host.isAlive()) {
            throw new IllegalStateException("endpoint=" + host.endpoint() + " is not running");
        }
    }

    private final class OpenListener implements Binding {
        private final Address address;
        private final ListenerRegistry.Entry registered;
        private final StreamAcceptor acceptor;
        private final StreamPlane plane;
        private final List<SocketListener> sockets = new ArrayList<>();
        private @Nullable BindWatch watch;

        OpenListener(Address address, StreamPlane plane, ListenerRegistry.Entry registered, StreamAcceptor acceptor) {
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
            closeSockets();
            releasePorts();
        }

        void watch(@Nullable Address bound, boolean mayWait) {
            watch = new BindWatch(host, address, bound, mayWait && plane == StreamPlane.CLIENT, this::moveTo);
        }

        /** Keeps the former socket if the new one cannot be bound. Accepted connections stay open. */
        private void moveTo(Address ip) {
            ServerSocketChannel bound = runtime.ports().bind(ip, false);
            sockets.forEach(SocketListener::close);
            sockets.clear();
            accept(ip, bound);
        }

        void accept(Address at, ServerSocketChannel bound) {
            String peer = plane == StreamPlane.BUS ? ExternalEndpoint.ENDPOINT : ViewPorts.DEFAULT_ENDPOINT;
            sockets.add(new SocketListener(
                    runtime.network(), host, at, bound, peer, AddressMapper.IDENTITY, plane, acceptor));
        }

        private void closeSockets() {
            if (watch != null) {
                watch.cancel();
            }
            registered.close();
            for (SocketListener socket : sockets) {
                socket.close();
            }
            sockets.clear();
            listeners.remove(this);
        }

        @Override
        public String toString() {
            return address.toString();
        }
    }
}
