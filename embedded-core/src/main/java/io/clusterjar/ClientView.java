package io.clusterjar;

import io.clusterjar.net.Address;
import io.clusterjar.runtime.SteppedWorld;
import io.clusterjar.runtime.ViewPorts;
import java.net.Socket;
import java.util.List;
import java.util.Objects;

/**
 * A place of its own in the network for a client: every node has one more address here, which only this client uses,
 * and whatever names nodes to it, such as redirects, {@code CLUSTER SLOTS} or {@code INFO}, names these addresses. So
 * faults can concern this client and no other, and two clients can stand on two sides of a partition.
 *
 * <p>All callers that use the same name share one view. It ends with its deployment and need not be closed.
 *
 * <p>Give {@link #addresses()} to a real client for its start; the rest it learns from the nodes.
 *
 * @since 0.1.0
 */
public final class ClientView implements Endpoint, AutoCloseable {
    private final RedisDeployment deployment;
    private final String name;
    private final ViewPorts view;

    ClientView(RedisDeployment deployment, String name, ViewPorts view) {
        this.deployment = deployment;
        this.name = name;
        this.view = view;
    }

    @Override
    public RedisDeployment deployment() {
        return deployment;
    }

    /** What the network calls it. */
    String endpoint() {
        return view.endpoint();
    }

    @Override
    public String name() {
        return name;
    }

    /**
     * Stands on {@code node}'s side from now on: a fault that names the node, such as its isolation, concerns this
     * client as it does the node, and the two reach each other through it.
     */
    public ClientView placeWith(ServerNode node) {
        ServerNode.requireIn(deployment, "node", node);
        Behind.run(() -> view.placeWith(node.name()));
        return this;
    }

    /** Stands on nobody's side, as clients do at first: cut off from every node that is isolated. */
    public ClientView placeAlone() {
        Behind.run(() -> view.placeWith(null));
        return this;
    }

    /** The addresses of all nodes for this client, as {@code host:port}, in the nodes' order. */
    public List<String> addresses() {
        return deployment.nodes().stream().map(this::addressOf).toList();
    }

    /** The address of a node for this client. */
    public String addressOf(ServerNode node) {
        Objects.requireNonNull(node, "node");
        return here(node).toString();
    }

    /** The port of a node for this client. */
    public int portOf(ServerNode node) {
        Objects.requireNonNull(node, "node");
        return here(node).port();
    }

    private Address here(ServerNode node) {
        return view.addressOf(node.member().address());
    }

    /**
     * A socket of this client, not connected yet, over the virtual network of a cluster in virtual time; for client
     * libraries that take a socket factory. Connecting and reading wait in virtual time, {@code SO_TIMEOUT} included,
     * and faults look as they do on a real socket: refused, reset, or silence. Writing never waits. To be used by the
     * threads of the simulation and the one that owns the cluster.
     *
     * @throws IllegalStateException when the cluster lives in real time; there every socket reaches
     *     {@link #addresses()}
     */
    public Socket socket() {
        if (deployment.launcher().world() instanceof SteppedWorld world) {
            return world.client(name).socket();
        }
        throw new ClusterjarException(
                deployment.launcher().name() + " lives in real time: connect a socket of your own to addresses()");
    }

    /**
     * Frees the ports of this view. Open connections stay open, and the next {@link RedisDeployment#clientView} call
     * with this name creates a new view. Does nothing if the view or its deployment is already closed.
     *
     * @deprecated Remove the call: a view ends with its deployment.
     * @since 0.1.0
     */
    @Deprecated(since = "0.1.0")
    @Override
    public void close() {
        deployment.views().remove(this, view);
    }

    @Override
    public String toString() {
        return "client view " + name;
    }
}
