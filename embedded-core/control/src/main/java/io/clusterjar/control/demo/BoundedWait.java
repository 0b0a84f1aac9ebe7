package io.clusterjar.control.demo;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Predicate;

/**
 * Limits the cluster time of a story's wait. After an action of the viewer the condition may never hold, and
 * {@code POST /v1/await} would fast-forward a full hour.
 */
final class BoundedWait {
    /** Long enough for failure detection and a repeated election with the default timeouts. */
    static final Duration LIMIT = Duration.ofMinutes(2);

    private final Stage stage;
    private final Map<String, Object> fields;

    /** Takes the fields of the request to {@code POST /v1/await}. */
    BoundedWait(Stage stage, Map<String, Object> fields) {
        this.stage = stage;
        this.fields = fields;
    }

    /** Advances the clock until the condition holds, and throws {@link IllegalStateException} at the limit. */
    void advanceUntil(String condition) {
        if (!stage.deployment().clock().advanceUntil(resolve(condition), LIMIT)) {
            stage.recordAdvance(LIMIT);
            throw new IllegalStateException("The condition " + condition + " did not hold within " + LIMIT.toSeconds()
                    + "s of cluster time"
                    + (fields.containsKey("node")
                            ? "; " + stage.role(node("node").name())
                            : ""));
        }
    }

    private BooleanSupplier resolve(String condition) {
        RedisDeployment deployment = stage.deployment();
        return switch (condition) {
            case "converged" -> deployment::isConverged;
            case "replicated" -> deployment::isReplicated;
            case "cluster-ok" ->
                () -> deployment.nodes().stream().filter(ClusterNode::isRunning).allMatch(ClusterNode::isClusterOk);
            case "suspected" ->
                () -> deployment.nodes().stream().anyMatch(peer -> peer.isRunning() && peer.suspects(node("node")));
            case "master-changed" -> () -> isReplaced(deployment, node("node"));
            case "master" -> onNode(ClusterNode::isMaster);
            case "node-cluster-ok" -> onNode(ClusterNode::isClusterOk);
            case "cluster-down" -> onNode(node -> !node.isClusterOk());
            case "sees-failed" -> onNode(node -> node.seesFailed(node("other")));
            case "replica-of" -> onNode(node -> node.isLinkedTo(node("other")));
            default -> throw new IllegalArgumentException("condition=" + condition + " is not supported in a demo");
        };
    }

    private boolean isReplaced(RedisDeployment deployment, ClusterNode old) {
        return deployment
                .findMasterOf(String.valueOf(fields.getOrDefault("key", fields.get("masterName"))))
                .filter(master -> !master.equals(old))
                .isPresent();
    }

    private BooleanSupplier onNode(Predicate<ClusterNode> condition) {
        ClusterNode node = node("node");
        return () -> node.isRunning() && condition.test(node);
    }

    private ClusterNode node(String field) {
        return stage.node(String.valueOf(fields.get(field)));
    }
}
