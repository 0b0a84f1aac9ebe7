package io.clusterjar.assertj;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on a cluster. Each assertion checks the current state and does not wait.
 *
 * @since 0.1.0
 */
public class ClusterAssert extends AbstractDeploymentAssert<ClusterAssert, EmbeddedCluster> {
    /** Creates chained assertions. Replaced for soft assertions. */
    Function<@Nullable ClusterNode, NodeAssert> nodes = NodeAssert::new;

    /** Creates assertions on {@code actual}. */
    public ClusterAssert(@Nullable EmbeddedCluster actual) {
        super(actual, ClusterAssert.class);
    }

    /** Verifies that at least one node is running and that every running node reports {@code cluster_state:ok}. */
    public ClusterAssert isClusterOk() {
        List<ClusterNode> running =
                checked().nodes().stream().filter(ClusterNode::isRunning).toList();
        List<ClusterNode> others =
                running.stream().filter(node -> !node.isClusterOk()).toList();
        return holds(
                !running.isEmpty() && others.isEmpty(),
                "cluster_state:ok on every running node, but "
                        + (running.isEmpty() ? "no node is running" : "it is fail on " + others));
    }

    /**
     * Verifies that the cluster has converged. All running nodes must agree on the slot owners, report
     * {@code cluster_state:ok} and suspect no running node. No slot migration or failover may be pending, and all
     * replicas must have caught up.
     */
    public ClusterAssert hasConverged() {
        return holds(checked().isConverged(), "all nodes to agree, and replicas to have caught up with their masters");
    }

    /**
     * Returns assertions on the master that owns the slot of {@code key}. If the slot has no owner, the actual value is
     * null and subsequent assertions fail.
     *
     * @see EmbeddedCluster#masterOf
     */
    public NodeAssert masterOf(String key) {
        return found("master of \"" + key + "\"", () -> checked().masterOf(key));
    }

    /**
     * Returns assertions on the master that owns a slot, like {@link #masterOf}.
     *
     * @param slot 0 to 16383
     */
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
