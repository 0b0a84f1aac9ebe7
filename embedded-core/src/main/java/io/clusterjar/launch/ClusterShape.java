package io.clusterjar.launch;

import io.clusterjar.cluster.Arrival;
import io.clusterjar.cluster.ClusterPlan;
import io.clusterjar.cluster.Reunion;
import io.clusterjar.node.RedisNode;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The topology of a new cluster.
 *
 * @param masters the number of masters, which are the first nodes
 * @param joined true to start as a formed cluster; false to start each node alone and without slots
 */
public record ClusterShape(int masters, int replicasPerMaster, boolean joined) implements Formation {
    public ClusterShape(int masters, int replicasPerMaster) {
        this(masters, replicasPerMaster, true);
    }

    public int nodes() {
        return masters * (1 + replicasPerMaster);
    }

    /** Puts unstarted nodes into the state that {@code redis-cli --cluster create} leaves. */
    @Override
    public void form(List<Member> members) {
        if (!joined) {
            members.forEach(member -> member.node().cluster().beAlone());
            return;
        }
        ClusterPlan plan = new ClusterPlan(
                members.stream()
                        .map(member -> member.node().planMember(replicasPerMaster > 0))
                        .toList(),
                masters);
        for (int i = 0; i < members.size(); i++) {
            members.get(i).node().adopt(plan, i);
        }
    }

    @Override
    public boolean makesWhole() {
        return joined;
    }

    @Override
    public void join(List<Member> present, Member newcomer, @Nullable Member master) {
        if (!joined) {
            newcomer.node().cluster().beAlone();
            return;
        }
        List<RedisNode> nodes = running(present);
        if (nodes.isEmpty()) {
            throw new IllegalStateException(
                    "Cannot add a node because no node of the cluster is running. Restart one first");
        }
        Arrival.join(
                newcomer.node().cluster(),
                newcomer.node().planMember(false),
                nodes.stream().map(RedisNode::cluster).toList(),
                nodes.stream()
                        .map(node -> node.planMember(master != null && node == master.node()))
                        .toList(),
                master == null ? null : master.node().planMember(true));
        if (master != null) {
            master.node().expectReplica();
        }
    }

    @Override
    public void connect(List<Member> present) {
        if (joined) {
            Arrival.connect(present.stream()
                    .filter(member -> member.state() == Member.State.RUNNING && member.hasStarted())
                    .map(member -> member.node().cluster())
                    .toList());
        }
    }

    @Override
    public void leave(List<Member> staying, Member gone) {
        Arrival.leave(
                gone.facts().id(),
                running(staying).stream().map(RedisNode::cluster).toList());
    }

    private static List<RedisNode> running(List<Member> members) {
        return members.stream()
                .filter(member -> member.state() == Member.State.RUNNING)
                .map(Member::node)
                .toList();
    }

    @Override
    public String title() {
        if (!joined) {
            return count(masters, "node") + " that make a cluster of their own accord";
        }
        return "a cluster of " + count(masters, "master") + " with " + count(replicasPerMaster, "replica") + " each";
    }

    private static String count(int number, String what) {
        return number + " " + what + (number == 1 ? "" : "s");
    }

    @Override
    public void requireFits(DeploymentRecord before) {
        if (!before.isEmpty() && !before.title().equals(title())) {
            throw before.refusal(title());
        }
    }

    /** Keeps the {@code nodes.conf} of nodes that have one. */
    @Override
    public boolean formAgain(List<Member> members, DeploymentRecord before) {
        boolean hasReplicas = members.stream().anyMatch(member -> !member.node().isMaster());
        Reunion reunion = new Reunion(
                members.stream().map(member -> member.node().cluster()).toList(),
                members.stream()
                        .map(member -> member.node().planMember(hasReplicas))
                        .toList());
        int remembered = reunion.remembered();
        if (remembered == 0) {
            form(members);
            return joined;
        }
        if (joined && before.isEmpty() && remembered != members.size()) {
            throw before.refusal("a cluster of " + count(remembered, "node"), title());
        }
        return reunion.begin() && joined;
    }
}
