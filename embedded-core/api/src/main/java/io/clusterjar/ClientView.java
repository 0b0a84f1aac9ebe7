package io.clusterjar;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.ClientViews;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.runtime.ViewPorts;
import io.clusterjar.runtime.VirtualTimeRuntime;
import java.net.Socket;
import java.util.List;
import java.util.Objects;
import java.util.Optional;

/**
 * A separate network endpoint for a client, so that faults can affect this client alone. Every node has an additional
 * address in the view. Redirects, {@code CLUSTER SLOTS} and {@code INFO} return these addresses to the view's clients.
 * Two clients can therefore be on different sides of a partition.
 *
 * <p>Use {@link #addresses()} as the seed nodes of a real client. Callers that use the same name share one view. A view
 * is thread-safe, and ends with its deployment.
 *
 * @since 0.1.0
 */
public final class ClientView implements Endpoint {
    private final RedisDeployment deployment;
    private final ClientViews.View view;
    private final ViewPorts ports;

    ClientView(RedisDeployment deployment, ClientViews.View view) {
        this.deployment = deployment;
        this.view = view;
        this.ports = view.ports();
    }

    @Override
    public RedisDeployment deployment() {
        return deployment;
    }

    /** Returns the endpoint name in the virtual network. */
    String endpoint() {
        return ports.endpoint();
    }

    @Override
    public String name() {
        return view.name();
    }

    /**
     * Places the client on the same side of the network as {@code node}. Faults that name the node also apply to the
     * client, and the two can still reach each other when the node is isolated.
     *
     * @return this view
     */
    public ClientView placeWith(ServerNode node) {
        ServerNode.requireIn(deployment, "node", node);
        InternalCalls.run(() -> ports.colocateWith(node.name()));
        return this;
    }

    /**
     * Returns the server with which this client is {@linkplain #placeWith placed}, or empty if there is none.
     *
     * @since 0.1.0
     */
    public Optional<ServerNode> placedWith() {
        Launcher launcher = deployment.internal().launcher();
        String node = launcher.query(() -> launcher.runtime().network().colocationOf(endpoint()));
        return deployment.servers().stream()
                .filter(server -> server.name().equals(node))
                .findFirst();
    }

    /**
     * Restores the initial placement, in which the client cannot reach isolated nodes.
     *
     * @return this view
     */
    public ClientView placeAlone() {
        InternalCalls.run(() -> ports.colocateWith(null));
        return this;
    }

    /** Returns the addresses of all nodes in this view as {@code host:port}, in node order. */
    public List<String> addresses() {
        return deployment.nodes().stream().map(this::addressOf).toList();
    }

    /** Returns the address of a node in this view as {@code host:port}. */
    public String addressOf(ServerNode node) {
        return viewAddress(node).toString();
    }

    /** Returns the port of a node in this view. */
    public int portOf(ServerNode node) {
        return viewAddress(node).port();
    }

    /**
     * Returns true if the node is running and no partition separates it from this client in either direction. Latency,
     * packet loss and flaky links do not count, because they only delay a reply.
     *
     * @since 0.1.0
     */
    public boolean canReach(ServerNode node) {
        ServerNode.requireIn(deployment, "node", node);
        return deployment.internal().query(() -> node.server().isReachableFrom(name()));
    }

    private Address viewAddress(ServerNode node) {
        return ports.addressOf(
                Objects.requireNonNull(node, "node").managedNode().address());
    }

    /**
     * Creates an unconnected socket on the virtual network, for client libraries that accept a socket factory. Connects
     * and reads block in virtual time and honour {@code SO_TIMEOUT}; writes never block. Faults appear as on a real
     * socket: as a refused connection, a reset or a timeout. Use the socket only on simulation threads or on the thread
     * that owns the deployment.
     *
     * @throws IllegalStateException if the deployment runs in real time; connect an ordinary socket to
     *     {@link #addresses()} instead
     */
    public Socket socket() {
        if (deployment.internal().launcher().runtime() instanceof VirtualTimeRuntime runtime) {
            return runtime.client(name()).socket();
        }
        throw new ClusterjarException(deployment.name()
                + " runs in real time, and socket() requires virtual time. Connect to addresses() instead.");
    }

    @Override
    public String toString() {
        return "client view " + name();
    }
}
