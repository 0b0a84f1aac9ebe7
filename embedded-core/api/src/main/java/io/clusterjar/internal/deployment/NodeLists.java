package io.clusterjar.internal.deployment;

import io.clusterjar.ClusterNode;
import io.clusterjar.ServerNode;
import io.clusterjar.engine.node.NodeInspector;
import io.clusterjar.internal.Internals;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Filters and conditions for the nodes of a deployment. They use loops, because every start needs them and a new JVM
 * takes about a millisecond to link each lambda of a stream.
 */
public final class NodeLists {
    private NodeLists() {}

    /** Returns the Redis nodes among {@code servers}, without sentinels and proxies. */
    public static List<ClusterNode> redisNodes(List<ServerNode> servers) {
        List<ClusterNode> nodes = new ArrayList<>(servers.size());
        for (ServerNode server : servers) {
            if (server instanceof ClusterNode node) {
                nodes.add(node);
            }
        }
        return nodes.stream().toList(); // unlike List.copyOf, the result allows contains(null)
    }

    /** Returns the running nodes, in the same order. */
    public static List<ClusterNode> running(List<ClusterNode> nodes) {
        List<ClusterNode> running = new ArrayList<>(nodes.size());
        for (ClusterNode node : nodes) {
            if (node.isRunning()) {
                running.add(node);
            }
        }
        return running;
    }

    /** Returns true if at least one node is running and all running nodes report {@code cluster_state:ok}. */
    public static boolean areClusterOk(List<ClusterNode> nodes) {
        List<ClusterNode> running = running(nodes);
        for (ClusterNode node : running) {
            if (!node.isClusterOk()) {
                return false;
            }
        }
        return !running.isEmpty();
    }

    /** Returns true if no node is loading and every running replica of a running master has caught up with it. */
    public static boolean areReplicated(List<ClusterNode> nodes) {
        for (ClusterNode node : nodes) {
            if (node.isRunning() && Internals.managedNode(node).isLoading()) {
                return false;
            }
            if (!node.isRunning() || node.isMaster()) {
                continue;
            }
            Optional<ClusterNode> master = node.master();
            if (master.isPresent() && master.get().isRunning()) {
                boolean caughtUp = node.isLinkedTo(master.get())
                        && node.replicationOffset() == master.get().replicationOffset();
                if (!caughtUp) {
                    return false;
                }
            }
        }
        return true;
    }

    /** Returns true if every running node knows the role of every running node. The nodes must be embedded. */
    public static boolean agreeOnRoles(List<ClusterNode> nodes) {
        List<NodeInspector> inspectors = new ArrayList<>(nodes.size());
        for (ClusterNode node : running(nodes)) {
            inspectors.add(Internals.managedNode(node).redisNode().inspector());
        }
        for (NodeInspector observer : inspectors) {
            for (NodeInspector other : inspectors) {
                if (!observer.knowsRoleOf(other)) {
                    return false;
                }
            }
        }
        return true;
    }
}
