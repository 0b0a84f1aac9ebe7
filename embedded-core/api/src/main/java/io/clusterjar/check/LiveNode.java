package io.clusterjar.check;

import io.clusterjar.access.Handles;
import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.engine.node.NodeView;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.deployment.Deployment;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.ManagedNode;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A node that is running or paused. */
record LiveNode(String name, RedisNode node, NodeInspector inspector, boolean isRunning) {
    private static final int SHORT_ID_CHARS = 8;

    static Deployment deploymentOf(Scene scene) {
        return Handles.deployment(scene.deployment());
    }

    static List<LiveNode> of(Scene scene) {
        List<LiveNode> liveNodes = new ArrayList<>();
        for (Server server : deploymentOf(scene).nodes()) {
            ManagedNode managedNode = server.managedNode();
            if (managedNode.state() != ManagedNode.State.DOWN) {
                liveNodes.add(from(managedNode));
            }
        }
        return liveNodes;
    }

    /** Looks up one node without touching the others, so that it is safe on that node's event loop. */
    static @Nullable LiveNode findByName(Scene scene, String name) {
        return of(scene).stream()
                .filter(node -> node.name.equals(name))
                .findFirst()
                .orElse(null);
    }

    private static LiveNode from(ManagedNode managedNode) {
        RedisNode node = managedNode.redisNode();
        return new LiveNode(managedNode.name(), node, node.inspector(), isActive(managedNode));
    }

    NodeView view() {
        return node.view();
    }

    private boolean isAt(Address address) {
        return node.address().equals(address)
                || (node.inspector().config().localHosts().contains(address.host()) && node.listensAt(address));
    }

    /** Returns true if this is the current process and run state of a node that is not down. */
    boolean describes(ManagedNode managedNode) {
        return node == managedNode.redisNode() && isRunning == isActive(managedNode);
    }

    /** Returns false for a paused or sleeping node, which has not finished its iteration. */
    private static boolean isActive(ManagedNode managedNode) {
        return managedNode.state() == ManagedNode.State.RUNNING && !managedNode.isAsleep();
    }

    /** Returns the name of the node with an ID, or an ID prefix if that node is down. */
    static String nameOf(Scene scene, String id) {
        return of(scene).stream()
                .filter(liveNode -> liveNode.view().id().equals(id))
                .findFirst()
                .map(LiveNode::name)
                .orElseGet(() -> "(" + id.substring(0, Math.min(SHORT_ID_CHARS, id.length())) + ")");
    }

    static @Nullable LiveNode findByAddress(List<LiveNode> all, @Nullable Address address) {
        for (LiveNode liveNode : all) {
            if (address != null && liveNode.isAt(address)) {
                return liveNode;
            }
        }
        return null;
    }
}
