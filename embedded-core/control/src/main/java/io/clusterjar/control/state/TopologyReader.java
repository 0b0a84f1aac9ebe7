package io.clusterjar.control.state;

import io.clusterjar.ClusterClock;
import io.clusterjar.ClusterNode;
import io.clusterjar.NodeEngine;
import io.clusterjar.NodeSnapshot;
import io.clusterjar.ProxyNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.ServerNode;
import io.clusterjar.control.session.Session;
import io.clusterjar.control.session.TopologyStrategy;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Reads the {@link Topology} for one request. It is created outside a safepoint, and reads inside one. */
final class TopologyReader {
    private final RedisDeployment deployment;
    private final TopologyStrategy topology;
    private final ShardIndexes shards;
    /** Real servers report their version in reply to a command, which cannot be sent at a safepoint. */
    private final Map<ServerNode, String> realVersions = new HashMap<>();

    TopologyReader(Session session) {
        deployment = session.deployment();
        topology = session.topology();
        shards = session.state(ShardIndexes.class, _ -> new ShardIndexes());
        if (deployment.engine() != NodeEngine.EMBEDDED) {
            deployment.nodes().forEach(node -> realVersion(node).ifPresent(version -> realVersions.put(node, version)));
        }
    }

    private static Optional<String> realVersion(ClusterNode node) {
        try {
            return node.isRunning() ? Optional.of(node.version().id()) : Optional.empty();
        } catch (IllegalStateException _) {
            return Optional.empty(); // the server has just stopped, or its version has no ServerVersion constant
        }
    }

    /** Returns the topology at one safepoint. */
    Topology read() {
        return deployment.queryAtomically(() -> {
            List<String> masterNames = topology.masterNames();
            List<NodeInfo> nodes = nodes(masterNames);
            ClusterClock clock = deployment.clock();
            return new Topology(
                    deployment.name(),
                    topology.kind(),
                    nodes.stream()
                            .map(NodeInfo::version)
                            .filter(Objects::nonNull)
                            .findFirst()
                            .orElse(null),
                    deployment.addresses(),
                    deployment.isClusterOk(),
                    deployment.isConverged(),
                    new Topology.ClockReading(
                            clock.now(), deployment.timeline().now().toMillis(), clock.isFrozen(), clock.speed()),
                    nodes,
                    masterNames,
                    deployment.stableEndpoints().stream()
                            .map(Topology.EndpointInfo::of)
                            .toList());
        });
    }

    private List<NodeInfo> nodes(List<String> masterNames) {
        Map<ClusterNode, NodeSnapshot> snapshots = new LinkedHashMap<>();
        deployment.nodes().forEach(node -> snapshots.put(node, node.snapshot()));
        Map<ClusterNode, Integer> indexes =
                shards.assign(snapshots, deployment.timeline().generation());
        List<NodeInfo> nodes = new ArrayList<>();
        for (ServerNode server : deployment.servers()) {
            if (server instanceof ClusterNode node) {
                nodes.add(NodeInfo.of(node, snapshots, Objects.requireNonNull(indexes.get(node)), version(node)));
            } else if (server instanceof SentinelNode sentinel) {
                nodes.add(NodeInfo.of(sentinel, masterNames, version(sentinel)));
            } else {
                nodes.add(NodeInfo.of((ProxyNode) server));
            }
        }
        return nodes;
    }

    private @Nullable String version(ServerNode server) {
        return deployment.engine() == NodeEngine.EMBEDDED ? server.version().id() : realVersions.get(server);
    }
}
