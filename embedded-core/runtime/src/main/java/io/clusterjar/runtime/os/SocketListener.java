package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.AddressMapper;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import io.clusterjar.runtime.tcp.Poller;
import io.clusterjar.runtime.tcp.SilentPort;
import io.clusterjar.runtime.tcp.TcpConnection;
import io.clusterjar.runtime.tcp.TcpListener;
import io.clusterjar.runtime.virtualnet.LinkConditions;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.LinkWatcher;
import io.clusterjar.runtime.virtualnet.NetworkLoop;
import io.clusterjar.runtime.virtualnet.SkipPolicy;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.List;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A node's listening socket for one client view, with faults applied. While the node is paused or the link is held, the
 * kernel accepts into the backlog, as for a stopped process. While the link is black-holed, a {@link SilentPort}
 * replaces the socket and drops connection attempts.
 */
public final class SocketListener implements TcpListener.AcceptHandler {
    private static final Logger LOG = LazyLogger.of(SocketListener.class);
    /** Delay before retrying a failed accept, in base time. */
    private static final long RETRY_NS = 100_000_000;

    private static final long WARNING_INTERVAL_NS = 10_000_000_000L;

    private final SocketOwner host;
    private final NetworkLoop loop;
    private final Poller poller;
    private final VirtualNetwork network;
    private final AddressMapper addressMapper;
    private final StreamPlane plane;
    private final String clientEndpoint;
    private final Net.StreamAcceptor acceptor;
    private final Address address;
    /** Null while the port is silent. */
    private @Nullable TcpListener listener;

    private @Nullable SilentPort silentPort;
    private final Watcher inbound;
    private final Watcher outbound;
    private boolean closed;
    private long nextWarningNs = Long.MIN_VALUE;

    /**
     * Starts accepting on a bound channel.
     *
     * @param clientEndpoint the endpoint of the connecting clients
     * @param addressMapper maps node addresses for these clients
     */
    public SocketListener(
            VirtualNetwork network,
            SocketOwner host,
            Address address,
            ServerSocketChannel bound,
            String clientEndpoint,
            AddressMapper addressMapper,
            StreamPlane plane,
            Net.StreamAcceptor acceptor) {
        this.host = host;
        this.loop = host.eventLoop();
        this.poller = host.poller();
        this.network = network;
        this.plane = plane;
        this.clientEndpoint = clientEndpoint;
        this.addressMapper = addressMapper;
        this.acceptor = acceptor;
        this.address = address;
        this.listener = TcpListener.open(poller, bound, this);
        this.inbound = new Watcher(new LinkId(clientEndpoint, host.endpoint(), plane));
        this.outbound = new Watcher(new LinkId(host.endpoint(), clientEndpoint, plane));
        network.watch(inbound);
        network.watch(outbound);
        refresh();
    }

    public String clientEndpoint() {
        return clientEndpoint;
    }

    public Address address() {
        return address;
    }

    /** Applies the current state of the links and the node to the socket. */
    public void refresh() {
        try {
            // If the port could not be bound again, keep the socket and only stop accepting.
            boolean silent = (inbound.isBlackholed() || outbound.isBlackholed())
                    && poller.platform().rebindsWithOpenConnections();
            if (silent && silentPort == null) {
                becomeSilent();
            } else if (!silent && listener == null) {
                reopen();
            }
        } catch (UncheckedIOException e) {
            onAcceptFailed(Objects.requireNonNull(e.getCause()));
            return;
        }
        if (listener != null) {
            listener.setSuspended(host.isSuspended() || inbound.isBlocked() || outbound.isBlocked());
        }
    }

    private void becomeSilent() {
        // Connections in the backlog are already established, so they are accepted and stall like all others.
        releasePort().forEach(channel -> loop.submit(loop, () -> acceptFromBacklog(channel)));
        silentPort = SilentPort.open(address, List.of(), poller.platform());
    }

    private void reopen() {
        if (silentPort != null) {
            silentPort.close();
            silentPort = null;
        }
        listener = TcpListener.open(poller, TcpListener.bind(address.host(), address.port()), this);
    }

    /** Releases the port and returns the connections from its backlog. */
    private List<SocketChannel> releasePort() {
        List<SocketChannel> waiting = listener == null ? List.of() : listener.drainAndClose();
        listener = null;
        if (silentPort != null) {
            silentPort.close();
            silentPort = null;
        }
        poller.releasePorts();
        return waiting;
    }

    /** Stops listening. The port is free after the loop's next select. */
    public void close() {
        unwatch();
        if (listener != null) {
            listener.close();
        }
        if (silentPort != null) {
            silentPort.close();
        }
    }

    /** Releases the port after a power loss, and returns the connections from its backlog. */
    public List<SocketChannel> onPowerLoss() {
        unwatch();
        return releasePort();
    }

    private void unwatch() {
        closed = true;
        network.unwatch(inbound);
        network.unwatch(outbound);
    }

    @Override
    public void onAcceptFailed(IOException cause) {
        if (loop.nowNs() >= nextWarningNs) {
            nextWarningNs = loop.nowNs() + WARNING_INTERVAL_NS;
            SafeLog.log(
                    LOG, Logger.Level.WARNING, host.endpoint() + ": cannot accept connections on " + address, cause);
        }
        if (listener != null) {
            listener.setSuspended(true);
        }
        loop.schedule(loop.nowNs() + RETRY_NS, SkipPolicy.PREVENT, () -> {
            if (host.isAlive() && !closed) {
                refresh();
            }
        });
    }

    private void acceptFromBacklog(SocketChannel channel) {
        if (!host.isAlive()) {
            Closeables.close(channel);
            return;
        }
        try {
            onAccept(channel);
        } catch (IOException _) {
            Closeables.close(channel); // the client has already disconnected
        }
    }

    @Override
    public void onAccept(SocketChannel channel) throws IOException {
        if (inbound.isReset() || outbound.isReset()) {
            TcpConnection.refuse(channel);
            return;
        }
        String sourceNode = host.endpointOfSource(
                SocketStream.address(channel.getRemoteAddress()).host());
        SocketStream stream = sourceNode == null
                ? SocketStream.accepted(host, network, clientEndpoint, plane, addressMapper, channel)
                : SocketStream.accepted(host, network, sourceNode, planeOfNodes(), AddressMapper.IDENTITY, channel);
        host.deliver(new Runnable() {
            @Override
            public void run() {
                stream.accept(acceptor);
            }
        });
    }

    /** Returns the plane of a connection from another node. On a client port, that is almost always replication. */
    private StreamPlane planeOfNodes() {
        return plane == StreamPlane.CLIENT ? StreamPlane.REPLICATION : plane;
    }

    private final class Watcher extends LinkWatcher {
        private final LinkId link;
        private @Nullable LinkConditions conditions;

        Watcher(LinkId link) {
            this.link = link;
            this.conditions = network.conditions(link);
        }

        boolean isBlocked() {
            return conditions != null && conditions.isCutUntilHealed(loop.nowNs()) && !isReset();
        }

        /** Returns true if the link is black-holed until a fault is healed. */
        boolean isBlackholed() {
            return conditions != null
                    && conditions.isCutUntilHealed(loop.nowNs())
                    && conditions.cut(loop.nowNs()) == LinkCut.BLACKHOLE;
        }

        boolean isReset() {
            return conditions != null && conditions.cut(loop.nowNs()) == LinkCut.RESET;
        }

        @Override
        public LinkId link() {
            return link;
        }

        @Override
        public void refresh(@Nullable LinkConditions changed) {
            conditions = changed;
            SocketListener.this.refresh();
        }
    }

    @Override
    public String toString() {
        return host.endpoint();
    }
}
