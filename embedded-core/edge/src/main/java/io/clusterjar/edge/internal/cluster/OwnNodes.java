package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.site.election.Presence;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.ManagedNode;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Reaches the running nodes of this machine on their event loop, also while they load. */
final class OwnNodes {
    private OwnNodes() {}

    static List<Presence> presences(List<Server> nodes) {
        List<Presence> all = new ArrayList<>();
        forEach(nodes, node -> all.add(node.admission().presence()));
        return all;
    }

    static void forEach(List<Server> nodes, Consumer<RedisNode> action) {
        for (Server node : nodes) {
            ManagedNode managed = node.managedNode();
            try {
                if (node.isRunning()) {
                    node.deployment()
                            .launcher()
                            .lifecycle()
                            .runOnNode(managed, () -> action.accept(managed.redisNode()));
                }
            } catch (IllegalStateException | UncheckedIOException stopped) {
                continue; // health reports the node, and a later round finds it restarted
            }
        }
    }
}
