package io.clusterjar.launch.process;

import io.clusterjar.cluster.ClusterPlan;
import io.clusterjar.gossip.Ids;
import io.clusterjar.launch.ClusterShape;
import io.clusterjar.launch.Formation;
import io.clusterjar.launch.Member;
import io.clusterjar.time.RandomSource;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * Forms a cluster of {@code redis-server} processes by giving each a converged nodes.conf. If all processes still match
 * their plan, they are reused without a restart.
 *
 * @param random the source of node IDs
 */
public record ProcessShape(ClusterShape shape, RandomSource random) implements Formation {
    /** Fields added in 7.2. Older servers parse them as part of the host name, and newer ones do not need them. */
    private static final String AUXILIARY = ",,tls-port=0,shard-id=[a-z0-9]+";

    @Override
    public void form(List<Member> members) {
        List<ProcessNode> nodes =
                members.stream().map(member -> (ProcessNode) member.resident()).toList();
        if (!shape.joined()) {
            nodes.forEach(node -> node.adopt(new ProcessNode.Plan(new byte[0], true, false), false));
            return;
        }
        boolean asTheyAre = nodes.stream().allMatch(ProcessNode::isAsPlanned);
        List<ClusterPlan.Member> planned = new ArrayList<>();
        for (ProcessNode node : nodes) {
            planned.add(new ClusterPlan.Member(
                    Ids.random(random),
                    Ids.random(random),
                    node.address(),
                    node.bus().port()));
        }
        ClusterPlan plan = new ClusterPlan(planned, shape.masters());
        for (int i = 0; i < nodes.size(); i++) {
            String file = new String(plan.nodesFile(i), StandardCharsets.ISO_8859_1).replaceAll(AUXILIARY, "");
            byte[] nodesFile = file.getBytes(StandardCharsets.ISO_8859_1);
            ProcessNode.Plan own = new ProcessNode.Plan(nodesFile, i < shape.masters(), plan.hasReplicas(i));
            nodes.get(i).adopt(own, asTheyAre);
        }
    }

    @Override
    public boolean makesWhole() {
        return shape.makesWhole();
    }

    @Override
    public String title() {
        return shape.title();
    }
}
