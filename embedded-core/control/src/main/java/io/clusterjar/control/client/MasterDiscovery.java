package io.clusterjar.control.client;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ServerNode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Finds a writer's master as client libraries do: by asking the servers that its view can reach. Not thread-safe. */
final class MasterDiscovery {
    /** The number of cluster nodes or sentinels that one discovery asks. */
    private static final int MAX_ASKED = 3;

    private final ClientView view;
    private final ViewConnections connections;

    MasterDiscovery(ClientView view, ViewConnections connections) {
        this.view = view;
        this.connections = connections;
    }

    /** Returns a reachable master, or throws an exception with the reason why there is none. */
    ClusterNode find(WriteTarget target) throws IOException {
        IOException failure = new IOException("no node is reachable");
        for (ServerNode server : serversToAsk(target)) {
            try {
                Optional<ClusterNode> master = ask(server, target);
                if (master.isPresent() && view.canReach(master.get())) {
                    return master.get();
                }
                failure = new IOException(master.map(node -> node.name() + " is unreachable")
                        .orElse(server.name() + " knows no master in this deployment"));
            } catch (IOException e) {
                failure = e;
            }
        }
        throw failure;
    }

    private List<? extends ServerNode> serversToAsk(WriteTarget target) {
        if (view.deployment() instanceof EmbeddedCluster cluster) {
            return reachable(Stream.concat(target.seeds().stream(), cluster.nodes().stream()));
        }
        List<ServerNode> sentinels = view.deployment() instanceof EmbeddedSentinel deployment
                ? reachable(deployment.sentinels().stream())
                : List.of();
        // Without a reachable sentinel, the writer acts like a client that connected before the partition.
        return sentinels.isEmpty()
                ? target.seeds().stream().filter(view::canReach).toList()
                : sentinels;
    }

    private List<ServerNode> reachable(Stream<? extends ServerNode> servers) {
        return servers.<ServerNode>map(server -> server)
                .distinct()
                .filter(view::canReach)
                .limit(MAX_ASKED)
                .toList();
    }

    private Optional<ClusterNode> ask(ServerNode server, WriteTarget target) throws IOException {
        if (!(server instanceof ClusterNode node)) {
            return connections.nodeAt(call(server, "SENTINEL", "GET-MASTER-ADDR-BY-NAME", target.masterName())
                    .at(1)
                    .text());
        }
        if (!(view.deployment() instanceof EmbeddedCluster)) {
            Reply role = call(node, "ROLE");
            return role.at(0).text().equals("master")
                    ? Optional.of(node)
                    : connections.nodeAt(role.at(2).text());
        }
        int slot = EmbeddedCluster.slotOf(target.tag());
        for (Reply range : call(node, "CLUSTER", "SLOTS").elements()) {
            if (Integer.parseInt(range.at(0).text()) <= slot
                    && slot <= Integer.parseInt(range.at(1).text())) {
                return connections.nodeAt(range.at(2).at(1).text());
            }
        }
        return Optional.empty();
    }

    private Reply call(ServerNode server, String... args) throws IOException {
        Reply reply = connections.call(server, args);
        if (reply.isError()) {
            throw new IOException(RedisCli.printable(reply.text()));
        }
        return reply;
    }
}
