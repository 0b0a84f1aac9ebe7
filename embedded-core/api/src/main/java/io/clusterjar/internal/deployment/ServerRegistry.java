package io.clusterjar.internal.deployment;

import io.clusterjar.ClusterNode;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Function;
import java.util.stream.Stream;

/** The servers of a deployment and their lookups. It changes at safepoints, and any thread may read it. */
public final class ServerRegistry {
    private final RedisDeployment deployment;
    private final Launcher launcher;
    /** Includes removed servers, so that a restored node keeps its identity. */
    private final List<ServerNode> allServers = new CopyOnWriteArrayList<>();

    private volatile List<ServerNode> servers = List.of();
    private volatile List<ClusterNode> nodes = List.of();

    public ServerRegistry(RedisDeployment deployment, Launcher launcher) {
        this.deployment = deployment;
        this.launcher = launcher;
    }

    public List<ServerNode> servers() {
        return servers;
    }

    public List<ClusterNode> nodes() {
        return nodes;
    }

    public List<ServerNode> currentAndRemovedServers() {
        return List.copyOf(allServers);
    }

    /** Refreshes the server lists. Must be called at a safepoint. */
    public void refresh() {
        servers = Stream.concat(launcher.nodes().stream(), launcher.proxies().present().stream())
                .map(this::serverOf)
                .toList();
        nodes = NodeLists.redisNodes(servers);
    }

    public ServerNode serverOf(ManagedNode managedNode) {
        for (ServerNode server : allServers) {
            if (Internals.managedNode(server) == managedNode) {
                return server;
            }
        }
        ServerNode server = Internals.newServer(deployment, managedNode);
        allServers.add(server);
        return server;
    }

    /** Returns the current or removed node with this name. Names are never reused. */
    public ClusterNode currentOrRemovedNode(String name) {
        return NodeLists.redisNodes(allServers).stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    public ClusterNode node(String nameIdOrAddress) {
        for (ClusterNode node : nodes) {
            if (node.name().equals(nameIdOrAddress) || node.address().equals(nameIdOrAddress)) {
                return node;
            }
        }
        for (ClusterNode node : nodes) {
            if (node.id().equals(nameIdOrAddress)) {
                return node;
            }
        }
        throw new IllegalArgumentException("node=" + nameIdOrAddress + " is not one of "
                + nodes.stream().map(ClusterNode::toString).toList());
    }

    public ClusterNode node(int index) {
        List<ClusterNode> all = nodes;
        if (index < 0 || index >= all.size()) {
            throw new IllegalArgumentException("index=" + index + " is not within 0 to " + (all.size() - 1));
        }
        return all.get(index);
    }

    public Optional<ClusterNode> nodeAt(Address address) {
        for (ClusterNode node : nodes) {
            if (Internals.managedNode(node).isAt(address)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    /**
     * Starts and lists a proxy. Must be called at a safepoint.
     *
     * @param definitions returns the definition of a proxy with the given name
     */
    public ProxyNode startProxy(String namePrefix, Function<String, NodeDefinition> definitions) {
        long count = allServers.stream()
                .filter(server -> server.name().startsWith(namePrefix))
                .count();
        NodeDefinition definition = definitions.apply(namePrefix + "-" + (count + 1));
        try {
            ManagedNode managedNode = launcher.proxies().open(definition);
            refresh();
            return (ProxyNode) serverOf(managedNode);
        } catch (UncheckedIOException e) {
            throw InternalCalls.startFailure(definition.name() + " cannot start: " + e.getMessage(), e);
        }
    }
}
