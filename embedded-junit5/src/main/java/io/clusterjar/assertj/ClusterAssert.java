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
                nonNullActual().nodes().stream().filter(ClusterNode::isRunning).toList();
        List<ClusterNode> others =
                running.stream().filter(node -> !node.isClusterOk()).toList();
        return verify(
                !running.isEmpty() && others.isEmpty(),
                "cluster_state:ok on every running node, but "
                        + (running.isEmpty() ? "no node is running" : "it is fail on " + others));
    }

    /**
     * Verifies that nothing is about to change, and that the masters accept writes, as defined by
     * {@link io.clusterjar.Await#converged}.
     */
    public ClusterAssert hasConverged() {
        return verify(
                nonNullActual().isConverged(),
                "all nodes to agree, to reach each other, to be in sync and to accept writes");
    }

    /**
     * Returns assertions on the master that owns the slot of {@code key}. If the slot has no owner, the actual value is
     * null and subsequent assertions fail.
     *
     * @see EmbeddedCluster#masterOf
     */
    public NodeAssert masterOf(String key) {
        return assertNode("master of \"" + key + "\"", () -> nonNullActual().masterOf(key));
    }

    /**
     * Returns assertions on the master that owns a slot, like {@link #masterOf}.
     *
     * @param slot 0 to 16383
     */
    public NodeAssert masterOfSlot(int slot) {
        return assertNode("master of slot " + slot, () -> nonNullActual().masterOfSlot(slot));
    }

    private NodeAssert assertNode(String label, Supplier<ClusterNode> lookup) {
        ClusterNode node;
        try {
            node = lookup.get();
        } catch (IllegalStateException _) {
            node = null;
        }
        String description = descriptionText();
        return nodes.apply(node).as("%s", description.isEmpty() ? label : description + ": " + label);
    }
}
