package io.clusterjar;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.deployment.NodeLists;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.launch.NodeDefinition;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/** The servers of a deployment and their lookups. It changes at safepoints, and any thread may read it. */
final class ServerRegistry {
    private final RedisDeployment deployment;
    private final Launcher launcher;
    /** Includes removed servers, so that a restored node keeps its identity. */
    private final List<ServerNode> allServers = new CopyOnWriteArrayList<>();

    private volatile List<ServerNode> servers = List.of();
    private volatile List<ClusterNode> nodes = List.of();

    ServerRegistry(RedisDeployment deployment, Launcher launcher) {
        this.deployment = deployment;
        this.launcher = launcher;
    }

    List<ServerNode> servers() {
        return servers;
    }

    List<ClusterNode> nodes() {
        return nodes;
    }

    List<ServerNode> currentAndRemovedServers() {
        return List.copyOf(allServers);
    }

    /** Refreshes the server lists. Must be called at a safepoint. */
    void refresh() {
        servers = Stream.concat(launcher.nodes().stream(), launcher.proxies().present().stream())
                .map(this::serverOf)
                .toList();
        nodes = NodeLists.redisNodes(servers);
    }

    ServerNode serverOf(ManagedNode managedNode) {
        for (ServerNode server : allServers) {
            if (server.managedNode() == managedNode) {
                return server;
            }
        }
        ServerNode server = ServerNode.create(deployment, managedNode);
        allServers.add(server);
        return server;
    }

    /** Returns the current or removed node with this name. Names are never reused. */
    ClusterNode currentOrRemovedNode(String name) {
        return NodeLists.redisNodes(allServers).stream()
                .filter(node -> node.name().equals(name))
                .findFirst()
                .orElseThrow();
    }

    ClusterNode node(String nameIdOrAddress) {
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

    ClusterNode node(int index) {
        List<ClusterNode> all = nodes;
        if (index < 0 || index >= all.size()) {
            throw new IllegalArgumentException("index=" + index + " is not within 0 to " + (all.size() - 1));
        }
        return all.get(index);
    }

    Optional<ClusterNode> nodeAt(Address address) {
        for (ClusterNode node : nodes) {
            if (node.managedNode().isAt(address)) {
                return Optional.of(node);
            }
        }
        return Optional.empty();
    }

    /** Starts and lists a proxy. Must be called at a safepoint. */
    ProxyNode startProxy(ProxySpec spec) {
        long count = allServers.stream()
                .filter(server -> server.name().startsWith(spec.namePrefix()))
                .count();
        NodeDefinition definition = spec.definition(deployment, spec.namePrefix() + "-" + (count + 1));
        try {
            ManagedNode managedNode = launcher.proxies().open(definition);
            refresh();
            return (ProxyNode) serverOf(managedNode);
        } catch (UncheckedIOException e) {
            throw new StartFailedException(definition.name() + " cannot start: " + e.getMessage(), e);
        }
    }
}
