package io.clusterjar.runtime.real;

import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Warnings;
import io.clusterjar.net.Address;
import io.clusterjar.net.LinkCut;
import io.clusterjar.net.Naming;
import io.clusterjar.net.Net;
import io.clusterjar.net.StreamPlane;
import io.clusterjar.net.tcp.Poller;
import io.clusterjar.net.tcp.SilentPort;
import io.clusterjar.net.tcp.TcpConnection;
import io.clusterjar.net.tcp.TcpDoor;
import io.clusterjar.net.virtual.Conditions;
import io.clusterjar.net.virtual.Lane;
import io.clusterjar.net.virtual.LinkId;
import io.clusterjar.net.virtual.LinkWatcher;
import io.clusterjar.net.virtual.VirtualNetwork;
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
public final class SocketDoor implements TcpDoor.Guest {
    private static final Logger LOG = LazyLogger.of(SocketDoor.class);
    /** Delay before retrying a failed accept, in base time. */
    private static final long RETRY_NS = 100_000_000;

    private static final long WARNING_INTERVAL_NS = 10_000_000_000L;

    private final SocketOwner host;
    private final Lane loop;
    private final Poller poller;
    private final VirtualNetwork network;
    private final Naming naming;
    private final StreamPlane plane;
    private final String clients;
    private final Net.StreamAcceptor acceptor;
    private final Address at;
    /** Null while the port is silent. */
    private @Nullable TcpDoor door;

    private @Nullable SilentPort silence;
    private final Watcher inbound;
    private final Watcher outbound;
    private boolean closed;
    private long nextWarningNs = Long.MIN_VALUE;

    /**
     * Starts accepting on a bound channel.
     *
     * @param clients the endpoint of the connecting clients
     * @param naming maps node addresses for these clients
     */
    public SocketDoor(
            VirtualNetwork network,
            SocketOwner host,
            Address at,
            ServerSocketChannel bound,
            String clients,
            Naming naming,
            StreamPlane plane,
            Net.StreamAcceptor acceptor) {
        this.host = host;
        this.loop = host.lane();
        this.poller = host.poller();
        this.network = network;
        this.plane = plane;
        this.clients = clients;
        this.naming = naming;
        this.acceptor = acceptor;
        this.at = at;
        this.door = TcpDoor.open(poller, bound, this);
        this.inbound = new Watcher(new LinkId(clients, host.endpoint(), plane));
        this.outbound = new Watcher(new LinkId(host.endpoint(), clients, plane));
        network.watch(inbound);
        network.watch(outbound);
        refresh();
    }

    public String clients() {
        return clients;
    }

    public Address at() {
        return at;
    }

    /** Applies the current state of the links and the node to the socket. */
    public void refresh() {
        try {
            // If the port could not be bound again, keep the socket and only stop accepting.
            boolean silent = (inbound.isSilent() || outbound.isSilent())
                    && poller.platform().rebindsWithOpenConnections();
            if (silent && silence == null) {
                fallSilent();
            } else if (!silent && door == null) {
                speakAgain();
            }
        } catch (UncheckedIOException e) {
            onTrouble(Objects.requireNonNull(e.getCause()));
            return;
        }
        if (door != null) {
            door.bar(host.standsStill() || inbound.isBarred() || outbound.isBarred());
        }
    }

    private void fallSilent() {
        // Connections in the backlog are already established, so they are accepted and stall like all others.
        leave().forEach(channel -> loop.hand(loop, () -> serve(channel)));
        silence = SilentPort.open(at, List.of(), poller.platform());
    }

    private void speakAgain() {
        if (silence != null) {
            silence.close();
            silence = null;
        }
        door = TcpDoor.open(poller, TcpDoor.bind(at.host(), at.port()), this);
    }

    /** Releases the port and returns the connections from its backlog. */
    private List<SocketChannel> leave() {
        List<SocketChannel> waiting = door == null ? List.of() : door.leave();
        door = null;
        if (silence != null) {
            silence.close();
            silence = null;
        }
        poller.releasePorts();
        return waiting;
    }

    /** Stops listening. The port is free after the loop's next select. */
    public void close() {
        forget();
        if (door != null) {
            door.close();
        }
        if (silence != null) {
            silence.close();
        }
    }

    /** Releases the port after a power loss, and returns the connections from its backlog. */
    public List<SocketChannel> vanish() {
        forget();
        return leave();
    }

    private void forget() {
        closed = true;
        network.forget(inbound);
        network.forget(outbound);
    }

    @Override
    public void onTrouble(IOException cause) {
        if (loop.nowNs() >= nextWarningNs) {
            nextWarningNs = loop.nowNs() + WARNING_INTERVAL_NS;
            Warnings.log(LOG, Logger.Level.WARNING, host.endpoint() + ": cannot accept connections on " + at, cause);
        }
        if (door != null) {
            door.bar(true);
        }
        loop.schedule(loop.nowNs() + RETRY_NS, () -> {
            if (host.isAlive() && !closed) {
                refresh();
            }
        });
    }

    private void serve(SocketChannel channel) {
        if (!host.isAlive()) {
            Closing.close(channel);
            return;
        }
        try {
            onAccept(channel);
        } catch (IOException e) {
            Closing.close(channel); // the client has already disconnected
        }
    }

    @Override
    public void onAccept(SocketChannel channel) throws IOException {
        if (inbound.isReset() || outbound.isReset()) {
            TcpConnection.refuse(channel);
            return;
        }
        String speaker =
                host.speaker(SocketStream.address(channel.getRemoteAddress()).host());
        SocketStream stream = speaker == null
                ? SocketStream.accepted(host, network, clients, plane, naming, channel)
                : SocketStream.accepted(host, network, speaker, planeOfNodes(), Naming.PLAIN, channel);
        host.deliver(() -> stream.accept(acceptor));
    }

    /** Returns the plane of a connection from another node. On a client port, that is almost always replication. */
    private StreamPlane planeOfNodes() {
        return plane == StreamPlane.CLIENT ? StreamPlane.REPLICATION : plane;
    }

    private final class Watcher extends LinkWatcher {
        private final LinkId link;
        private @Nullable Conditions conditions;

        Watcher(LinkId link) {
            this.link = link;
            this.conditions = network.conditions(link);
        }

        boolean isBarred() {
            return conditions != null && conditions.isCutForGood(loop.nowNs()) && !isReset();
        }

        /** Returns true if the link is black-holed until a fault is healed. */
        boolean isSilent() {
            return conditions != null
                    && conditions.isCutForGood(loop.nowNs())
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
        public void refresh(@Nullable Conditions changed) {
            conditions = changed;
            SocketDoor.this.refresh();
        }
    }

    @Override
    public String toString() {
        return host.endpoint();
    }
}
