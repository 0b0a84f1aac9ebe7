package io.clusterjar.assertj;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** Assertions about a cluster. Each looks at how things stand now, and waits for nothing. */
public class ClusterAssert extends AbstractDeploymentAssert<ClusterAssert, EmbeddedCluster> {
    /** Makes the assertions about nodes that this leads to; soft ones when this is soft. */
    Function<@Nullable ClusterNode, NodeAssert> nodes = NodeAssert::new;

    /** About {@code actual}. */
    public ClusterAssert(@Nullable EmbeddedCluster actual) {
        super(actual, ClusterAssert.class);
    }

    /** Every running node says {@code cluster_state:ok}, and one does run. */
    public ClusterAssert isClusterOk() {
        List<ClusterNode> running =
                checked().nodes().stream().filter(ClusterNode::isRunning).toList();
        List<ClusterNode> others =
                running.stream().filter(node -> !node.isClusterOk()).toList();
        return holds(
                !running.isEmpty() && others.isEmpty(),
                "cluster_state:ok on every running node, but "
                        + (running.isEmpty() ? "none runs" : "it is fail on " + others));
    }

    /**
     * The cluster is whole: all running nodes agree on the owner of every slot, say {@code cluster_state:ok}, and
     * suspect no running node; no slot is open, no failover is pending, and replicas have all that their masters have.
     */
    public ClusterAssert hasConverged() {
        return holds(checked().isConverged(), "all nodes to agree, and replicas to have all that their masters have");
    }

    /**
     * Goes on with the master of the slot that {@code key} is in, as {@link EmbeddedCluster#masterOf} finds it; with
     * null when the slot is nobody's, so that whatever is asserted of it fails.
     */
    public NodeAssert masterOf(String key) {
        return found("master of \"" + key + "\"", () -> checked().masterOf(key));
    }

    /** As {@link #masterOf}, for a slot, 0 to 16383. */
    public NodeAssert masterOfSlot(int slot) {
        return found("master of slot " + slot, () -> checked().masterOfSlot(slot));
    }

    private NodeAssert found(String what, Supplier<ClusterNode> search) {
        ClusterNode node;
        try {
            node = search.get();
        } catch (IllegalStateException e) {
            node = null;
        }
        String described = descriptionText();
        return nodes.apply(node).as("%s", described.isEmpty() ? what : described + ": " + what);
    }
}
