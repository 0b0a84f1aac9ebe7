package io.clusterjar.cluster;

import io.clusterjar.gossip.KnownNode;
import io.clusterjar.gossip.NodesFile;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Somebody who comes to a cluster whose nodes are up, or leaves it: at once in the state that {@code redis-cli --cluster
 * add-node} and {@code del-node} end in, when the news has reached all.
 */
public final class Arrival {
    private Arrival() {}

    /**
     * Lets a node that has not started yet be one of them. It has no slots.
     *
     * @param newcomer its part in the cluster
     * @param self what the others are to know of it
     * @param present those that are up, at least one
     * @param members what is known of them, in the same order
     * @param master the one of {@code members} that it is to replicate; null when it is to be a master
     */
    public static void join(
            ClusterAgent newcomer,
            ClusterPlan.Member self,
            List<ClusterAgent> present,
            List<ClusterPlan.Member> members,
            ClusterPlan.@Nullable Member master) {
        int guide = 0;
        while (master != null && !members.get(guide).id().equals(master.id())) {
            guide++; // a replica must know its master as that one is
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

    /** Lets all who stay forget the node of that id. */
    public static void leave(String id, List<ClusterAgent> staying) {
        staying.forEach(agent -> agent.forget(id));
    }
}
