package io.clusterjar.internal.process;

import io.clusterjar.engine.cluster.ClusterPlan;
import io.clusterjar.engine.cluster.gossip.NodeIds;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.internal.launch.ClusterLayout;
import io.clusterjar.internal.launch.DeploymentLayout;
import io.clusterjar.internal.launch.ManagedNode;
import java.util.ArrayList;
import java.util.List;

/**
 * Forms a cluster of {@code redis-server} processes by giving each a converged nodes.conf. If all processes still match
 * their plan, they are reused without a restart.
 *
 * @param random the source of node IDs
 */
public record ProcessClusterFormation(ClusterLayout shape, RandomSource random) implements DeploymentLayout {
    @Override
    public List<Integer> shards() {
        return shape.shards();
    }

    @Override
    public void form(List<ManagedNode> members) {
        List<ProcessNode> nodes =
                members.stream().map(member -> (ProcessNode) member.instance()).toList();
        if (!shape.joined()) {
            nodes.forEach(node -> node.assignPlan(new ProcessNode.Plan(new byte[0], true, false), false));
            return;
        }
        boolean reuse = nodes.stream().allMatch(ProcessNode::matchesPlan);
        List<ClusterPlan.Member> planned = new ArrayList<>();
        for (ProcessNode node : nodes) {
            planned.add(new ClusterPlan.Member(
                    NodeIds.random(random),
                    NodeIds.random(random),
                    node.address(),
                    node.bus().port()));
        }
        ClusterPlan plan = new ClusterPlan(planned, shape.masters());
        for (int i = 0; i < nodes.size(); i++) {
            ProcessNode.Plan nodePlan =
                    new ProcessNode.Plan(plan.nodesFile(i), i < shape.masters(), plan.hasReplicas(i));
            nodes.get(i).assignPlan(nodePlan, reuse);
        }
    }

    @Override
    public boolean isComplete() {
        return shape.isComplete();
    }

    @Override
    public String description() {
        return shape.description();
    }
}
