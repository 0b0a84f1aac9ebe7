package io.clusterjar.check;

import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.ManagedNode;
import java.util.List;

/** The live nodes for a watch that checks every sample. Belongs to that watch and is not thread-safe. */
final class LiveNodeCache {
    private final Scene scene;
    private final Deployment deployment;
    private List<LiveNode> cached = List.of();

    LiveNodeCache(Scene scene) {
        this.scene = scene;
        deployment = LiveNode.deploymentOf(scene);
    }

    /** Returns what {@link LiveNode#of} would. The list is the same object until a node starts, stops or pauses. */
    List<LiveNode> get() {
        if (!isCurrent()) {
            cached = LiveNode.of(scene);
        }
        return cached;
    }

    private boolean isCurrent() {
        List<Server> nodes = deployment.nodes();
        int live = 0;
        for (int i = 0; i < nodes.size(); i++) {
            ManagedNode managedNode = nodes.get(i).managedNode();
            if (managedNode.state() != ManagedNode.State.DOWN) {
                if (live == cached.size() || !cached.get(live).describes(managedNode)) {
                    return false;
                }
                live++;
            }
        }
        return live == cached.size();
    }
}
