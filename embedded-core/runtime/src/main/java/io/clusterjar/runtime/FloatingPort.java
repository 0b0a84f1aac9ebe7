package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.LinkCut;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import io.clusterjar.runtime.os.Closeables;
import io.clusterjar.runtime.os.SocketListener;
import io.clusterjar.runtime.tcp.Poller;
import io.clusterjar.runtime.tcp.TcpConnection;
import io.clusterjar.runtime.tcp.TcpListener;
import io.clusterjar.runtime.virtualnet.LinkConditions;
import io.clusterjar.runtime.virtualnet.LinkId;
import io.clusterjar.runtime.virtualnet.LinkWatcher;
import io.clusterjar.runtime.virtualnet.ListenerRegistry;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.channels.ServerSocketChannel;
import java.nio.channels.SocketChannel;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The real port of a {@link FloatingAddress} for one client view. It passes each accepted socket to a target's own
 * {@link SocketListener} and never touches the data. If no target accepts connections, the port refuses or drops them
 * as the targets' ports do. Used on the first loop or at a safepoint.
 */
final class FloatingPort extends LinkWatcher implements TcpListener.AcceptHandler, AutoCloseable {
    /** How a port treats a connection attempt, from best to worst. */
    private enum State {
        ACCEPTING,
        SILENT,
        REFUSING
    }

    private final NodeRuntime runtime;
    private final FloatingAddress floating;
    private final Address address;
    private final String clientEndpoint;
    private final EventLoop loop;
    private final Poller poller;
    /** Sockets on their way to another loop. */
    private final Set<SocketChannel> inTransit = ConcurrentHashMap.newKeySet();
    /** Sockets whose target has no power, at most {@link TcpListener#BACKLOG}. They get no reply. */
    private final List<SocketChannel> unanswered = new ArrayList<>();

    private State state = State.ACCEPTING;
    private @Nullable TcpListener listener;
    private boolean warned;

    FloatingPort(
            NodeRuntime runtime,
            FloatingAddress floating,
            Address address,
            ServerSocketChannel bound,
            String clientEndpoint) {
        this.runtime = runtime;
        this.floating = floating;
        this.address = address;
        this.clientEndpoint = clientEndpoint;
        this.loop = runtime.loops().getFirst();
        this.poller = Objects.requireNonNull(loop.poller);
        this.listener = TcpListener.open(poller, bound, this);
        runtime.network().watch(this);
    }

    Address address() {
        return address;
    }

    /** Returns a nominal link. The network notifies every watcher of every change. */
    @Override
    public LinkId link() {
        return new LinkId(clientEndpoint, floating.toString(), StreamPlane.CLIENT);
    }

    @Override
    public void refresh(@Nullable LinkConditions conditions) {
        refresh();
    }

    /** Applies the state of the targets to the port. Called at a safepoint. */
    void refresh() {
        State best = State.REFUSING;
        boolean anySilent = false;
        for (Address target : floating.targets()) {
            State ofTarget = stateOf(runtime.registry().find(target));
            anySilent |= ofTarget == State.SILENT;
            best = ofTarget.compareTo(best) < 0 ? ofTarget : best;
        }
        if (!anySilent) {
            unanswered.forEach(FloatingPort::reset);
            unanswered.clear();
        }
        if (best != state && poller.platform().rebindsWithOpenConnections()) {
            changeTo(best);
        }
        if (listener != null) {
            listener.setSuspended(false);
        }
    }

    private State stateOf(ListenerRegistry.@Nullable Entry target) {
        if (target == null) {
            return State.REFUSING;
        }
        String node = target.owner().endpoint();
        if (isBlackholed(clientEndpoint, node) || isBlackholed(node, clientEndpoint)) {
            return State.SILENT;
        }
        return target.isOpen() ? State.ACCEPTING : State.REFUSING;
    }

    private boolean isBlackholed(String from, String to) {
        LinkConditions conditions = runtime.network().conditions(new LinkId(from, to, StreamPlane.CLIENT));
        return conditions != null
                && conditions.isCutUntilHealed(loop.nowNs())
                && conditions.cut(loop.nowNs()) == LinkCut.BLACKHOLE;
    }

    private void changeTo(State next) {
        if (listener != null) {
            for (SocketChannel established : listener.drainAndClose()) {
                inTransit.add(established);
                loop.post(() -> {
                    inTransit.remove(established);
                    onAccept(established);
                });
            }
            listener = null;
            poller.releasePorts();
        }
        String owner = address.toString();
        runtime.releasePorts(owner);
        try {
            switch (next) {
                case ACCEPTING ->
                    listener = TcpListener.open(poller, runtime.ports().bind(address, false), this);
                case SILENT -> runtime.ports().reserved().reserveSilent(address, owner, List.of());
                case REFUSING -> runtime.ports().reserved().reserveIfRefusing(address, owner);
            }
            state = next;
        } catch (UncheckedIOException e) {
            onAcceptFailed(Objects.requireNonNull(e.getCause()));
        }
    }

    @Override
    public void onAccept(SocketChannel channel) {
        ListenerRegistry.Entry target = runtime.registry().find(floating.nextTarget());
        if (target != null && target.isOpen() && target.owner() instanceof NodeHost host) {
            inTransit.add(channel);
            if (host.loop() == loop) {
                handOver(channel, host, target);
            } else {
                loop.submit(host.loop(), () -> handOver(channel, host, target));
            }
        } else if (stateOf(target) == State.SILENT && unanswered.size() < TcpListener.BACKLOG) {
            unanswered.add(channel);
        } else {
            reset(channel);
        }
    }

    /** Called on the node's loop. */
    private void handOver(SocketChannel channel, NodeHost host, ListenerRegistry.Entry target) {
        inTransit.remove(channel);
        SocketListener socket = host.hostNet().socketOf(target, clientEndpoint);
        if (socket == null) {
            reset(channel); // the node has stopped meanwhile, or the view is closed
            return;
        }
        try {
            socket.onAccept(channel);
        } catch (IOException _) {
            Closeables.close(channel); // the client has already disconnected
        }
    }

    private static void reset(SocketChannel channel) {
        try {
            TcpConnection.refuse(channel);
        } catch (IOException _) {
            Closeables.close(channel); // the client has already disconnected
        }
    }

    /** Stops accepting until the next {@link #refresh()}, which retries. */
    @Override
    public void onAcceptFailed(IOException cause) {
        if (!warned) {
            warned = true;
            SafeLog.log(
                    LazyLogger.of(FloatingPort.class),
                    Level.WARNING,
                    floating + ": cannot accept connections on " + address,
                    cause);
        }
        if (listener != null) {
            listener.setSuspended(true);
        }
    }

    @Override
    public void close() {
        runtime.network().unwatch(this);
        inTransit.forEach(Closeables::close);
        unanswered.forEach(Closeables::close);
        if (listener != null) {
            listener.close();
        }
    }

    @Override
    public String toString() {
        return floating.toString();
    }
}
