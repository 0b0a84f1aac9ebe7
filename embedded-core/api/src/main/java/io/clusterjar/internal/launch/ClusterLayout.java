package io.clusterjar.internal.launch;

import io.clusterjar.engine.cluster.ClusterPlan;
import io.clusterjar.engine.cluster.ClusterRestart;
import io.clusterjar.engine.cluster.MembershipChanges;
import io.clusterjar.engine.node.RedisNode;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The topology of a new cluster.
 *
 * @param masters the number of masters, which are the first nodes
 * @param joined true to start as a formed cluster; false to start each node alone and without slots
 */
public record ClusterLayout(int masters, int replicasPerMaster, boolean joined) implements DeploymentLayout {
    public ClusterLayout(int masters, int replicasPerMaster) {
        this(masters, replicasPerMaster, true);
    }

    public int nodes() {
        return masters * (1 + replicasPerMaster);
    }

    /** Puts unstarted nodes into the state that {@code redis-cli --cluster create} leaves. */
    @Override
    public void form(List<ManagedNode> managedNodes) {
        if (!joined) {
            managedNodes.forEach(
                    managedNode -> managedNode.redisNode().cluster().resetToSingleNode());
            return;
        }
        List<ClusterPlan.Member> members = new ArrayList<>(managedNodes.size());
        for (ManagedNode managedNode : managedNodes) {
            members.add(managedNode.redisNode().view().planMember(replicasPerMaster > 0));
        }
        ClusterPlan plan = new ClusterPlan(members, masters);
        for (int i = 0; i < managedNodes.size(); i++) {
            managedNodes.get(i).redisNode().applyPlan(plan, i);
        }
    }

    @Override
    public boolean isComplete() {
        return joined;
    }

    @Override
    public void join(List<ManagedNode> present, ManagedNode added, @Nullable ManagedNode master) {
        if (!joined) {
            added.redisNode().cluster().resetToSingleNode();
            return;
        }
        List<RedisNode> nodes = running(present);
        if (nodes.isEmpty()) {
            throw new IllegalStateException(
                    "Cannot add a node because no node of the cluster is running. Restart one first");
        }
        MembershipChanges.addNode(
                added.redisNode().cluster(),
                added.redisNode().view().planMember(false),
                nodes.stream().map(RedisNode::cluster).toList(),
                nodes.stream()
                        .map(node -> node.view().planMember(master != null && node == master.redisNode()))
                        .toList(),
                master == null ? null : master.redisNode().view().planMember(true));
        if (master != null) {
            master.redisNode().expectReplica();
        }
    }

    @Override
    public void connect(List<ManagedNode> present) {
        if (joined) {
            MembershipChanges.connect(present.stream()
                    .filter(managedNode -> managedNode.state() == ManagedNode.State.RUNNING && managedNode.hasStarted())
                    .map(managedNode -> managedNode.redisNode().cluster())
                    .toList());
        }
    }

    @Override
    public void leave(List<ManagedNode> remaining, ManagedNode removed) {
        MembershipChanges.removeNode(
                removed.status().id(),
                running(remaining).stream().map(RedisNode::cluster).toList());
    }

    private static List<RedisNode> running(List<ManagedNode> managedNodes) {
        return managedNodes.stream()
                .filter(managedNode -> managedNode.state() == ManagedNode.State.RUNNING)
                .map(ManagedNode::redisNode)
                .toList();
    }

    @Override
    public List<Integer> shards() {
        return IntStream.range(0, nodes()).mapToObj(index -> index % masters).toList();
    }

    @Override
    public String description() {
        if (!joined) {
            // Do not reword: data directories store this text, and the edge module's DataDirectory matches it.
            return count(masters, "node") + " that make a cluster of their own accord";
        }
        return "a cluster of " + count(masters, "master") + " with " + count(replicasPerMaster, "replica") + " each";
    }

    private static String count(int number, String noun) {
        return number + " " + noun + (number == 1 ? "" : "s");
    }

    @Override
    public void requireCompatible(DeploymentRecord previous) {
        if (!previous.isEmpty() && !previous.description().equals(description())) {
            throw previous.mismatch(description());
        }
    }

    /** Keeps the {@code nodes.conf} of nodes that have one. */
    @Override
    public boolean restore(List<ManagedNode> managedNodes, DeploymentRecord previous) {
        boolean hasReplicas = managedNodes.stream()
                .anyMatch(managedNode -> !managedNode.redisNode().view().isMaster());
        ClusterRestart reunion = new ClusterRestart(
                managedNodes.stream()
                        .map(managedNode -> managedNode.redisNode().cluster())
                        .toList(),
                managedNodes.stream()
                        .map(managedNode -> managedNode.redisNode().view().planMember(hasReplicas))
                        .toList());
        int persisted = reunion.savedClusterSize();
        if (persisted == 0) {
            form(managedNodes);
            return joined;
        }
        if (joined && previous.isEmpty() && persisted != managedNodes.size()) {
            throw previous.mismatch("a cluster of " + count(persisted, "node"), description());
        }
        return reunion.prepare() && joined;
    }
}
