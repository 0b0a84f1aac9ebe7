package io.clusterjar.cluster;

import io.clusterjar.gossip.KnownNode;
import io.clusterjar.gossip.NodesFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Adds a node to a running cluster or removes one, directly producing the converged state that follows {@code redis-cli
 * --cluster add-node} or {@code del-node}.
 */
public final class Arrival {
    private Arrival() {}

    /**
     * Adds a node that has not started yet. It gets no slots.
     *
     * @param self the description of the new node
     * @param present the running nodes, at least one
     * @param members their descriptions, in the same order
     * @param master the element of {@code members} to replicate from, or null to join as a master
     */
    public static void join(
            ClusterAgent newcomer,
            ClusterPlan.Member self,
            List<ClusterAgent> present,
            List<ClusterPlan.Member> members,
            ClusterPlan.@Nullable Member master) {
        int guide = 0;
        while (master != null && !members.get(guide).id().equals(master.id())) {
            guide++; // a replica copies its master's view, so that it knows the master's current state
        }
        StringBuilder own = new StringBuilder(200);
        self.line(own, true, master, 0);
        own.append('\n').append(NodesFile.forNewcomer(present.get(guide).state()));
        newcomer.remember(own.toString().getBytes(StandardCharsets.ISO_8859_1));
        for (ClusterPlan.Member member : members) {
            KnownNode known = newcomer.state().lookup(member.id());
            if (known != null) { // a node may not have learned its own address yet
                known.isAt(member.address().host(), member.address().port(), member.tlsPort(), member.busPort());
            }
        }
        newcomer.brain().save(true);
        StringBuilder line = new StringBuilder(200);
        self.line(line, false, master, 0);
        present.forEach(agent -> agent.welcome(line.toString()));
    }

    /** Opens the bus links to a new node now instead of at the next cron run, so that it misses no broadcast. */
    public static void connect(List<ClusterAgent> present) {
        present.forEach(agent ->
                agent.brain().membership().connectAll(agent.engine().clock().nowMs()));
    }

    /** Makes the remaining nodes forget the node with that ID. */
    public static void leave(String id, List<ClusterAgent> staying) {
        staying.forEach(agent -> agent.forget(id));
    }
}
