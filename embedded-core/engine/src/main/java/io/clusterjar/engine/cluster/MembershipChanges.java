package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodesFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds a node to a running cluster or removes one, directly producing the converged state that follows {@code redis-cli
 * --cluster add-node} or {@code del-node}.
 */
public final class MembershipChanges {
    private MembershipChanges() {}

    /**
     * Adds a node that has not started yet. It gets no slots.
     *
     * @param self the description of the new node
     * @param running the running nodes, at least one
     * @param members their descriptions, in the same order
     * @param master the element of {@code members} to replicate from, or null to join as a master
     */
    public static void addNode(
            ClusterAgent newNode,
            ClusterPlan.Member self,
            List<ClusterAgent> running,
            List<ClusterPlan.Member> members,
            ClusterPlan.@Nullable Member master) {
        int seed = 0;
        while (master != null && !members.get(seed).id().equals(master.id())) {
            seed++; // a replica copies its master's view, so that it knows the master's current state
        }
        StringBuilder nodesFile = new StringBuilder(200);
        self.appendLine(nodesFile, true, master, 0);
        nodesFile
                .append('\n')
                .append(NodesFile.writeForNewNode(running.get(seed).state()));
        newNode.loadState(nodesFile.toString().getBytes(StandardCharsets.ISO_8859_1));
        for (ClusterPlan.Member member : members) {
            KnownNode known = newNode.state().lookup(member.id());
            if (known != null) { // a node may not have learned its own address yet
                known.setAddress(member.address().host(), member.address().port(), member.tlsPort(), member.busPort());
            }
        }
        members.forEach(member -> member.applyDetails(newNode));
        newNode.stateMachine().save(true);
        StringBuilder line = new StringBuilder(200);
        self.appendLine(line, false, master, 0);
        running.forEach(agent -> agent.addNode(line.toString()));
        running.forEach(self::applyDetails);
    }

    /** Opens the bus links to a new node now instead of at the next cron run, so that it misses no broadcast. */
    public static void connect(List<ClusterAgent> running) {
        running.forEach(agent -> agent.stateMachine()
                .membership()
                .connectAll(agent.env().steadyClock().nowMs()));
    }

    /** Makes the remaining nodes forget the node with that ID. */
    public static void removeNode(String id, List<ClusterAgent> remaining) {
        remaining.forEach(agent -> agent.forget(id));
    }
}
