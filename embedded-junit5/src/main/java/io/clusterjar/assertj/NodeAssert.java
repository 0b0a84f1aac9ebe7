package io.clusterjar.assertj;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.NodeState;
import io.clusterjar.RedisErrorException;
import io.clusterjar.access.Handles;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.assertj.core.api.AbstractAssert;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on a node. Each assertion checks the current state and does not wait.
 *
 * @since 0.1.0
 */
public class NodeAssert extends AbstractAssert<NodeAssert, ClusterNode> {
    /** The errors for a key whose slot the node does not serve, whether or not it stores the key. */
    private static final Set<String> NOT_SERVED = Set.of("MOVED", "ASK", "CLUSTERDOWN");

    /** Creates assertions on {@code actual}. */
    public NodeAssert(@Nullable ClusterNode actual) {
        super(actual, NodeAssert.class);
    }

    /** Verifies that the node is {@code expected}. */
    public NodeAssert is(ClusterNode expected) {
        return verify(nonNullActual() == expected, expected + ", but it is " + actual);
    }

    /** Verifies that the node is not {@code other}. */
    public NodeAssert isNot(ClusterNode other) {
        return verify(nonNullActual() != other, "a node other than " + other);
    }

    /** Verifies that the node is running, that is, neither paused nor down. */
    public NodeAssert isRunning() {
        return hasState(NodeState.RUNNING);
    }

    /** Verifies that the node is paused. */
    public NodeAssert isPaused() {
        return hasState(NodeState.PAUSED);
    }

    /** Verifies that the node has stopped or crashed. */
    public NodeAssert isDown() {
        return hasState(NodeState.DOWN);
    }

    private NodeAssert hasState(NodeState expected) {
        NodeState state = nonNullActual().state();
        return verify(state == expected, actual + " to be " + text(expected) + ", but it is " + text(state));
    }

    private static String text(NodeState state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    /** Verifies that the node is running and has the master role. */
    public NodeAssert isMaster() {
        isRunning();
        return verify(actual.isMaster(), actual + " to be a master, but it is " + role());
    }

    /** Verifies that the node is running and has the replica role. */
    public NodeAssert isReplica() {
        isRunning();
        return verify(!actual.isMaster(), actual + " to be a replica, but it is a master");
    }

    /** Verifies that the node is running and that its replication link to {@code master} is up. */
    public NodeAssert isReplicaOf(ClusterNode master) {
        isRunning();
        String link = actual.master().filter(found -> found == master).isPresent() ? " without a link" : "";
        return verify(
                actual.isLinkedTo(master), actual + " to be a replica of " + master + ", but it is " + role() + link);
    }

    private String role() {
        return actual.isMaster()
                ? "a master"
                : "a replica of " + actual.master().map(ClusterNode::toString).orElse("a node outside the deployment");
    }

    /** Verifies that the node is running and reports {@code cluster_state:ok}. */
    public NodeAssert isClusterOk() {
        isRunning();
        return verify(actual.isClusterOk(), actual + " to report cluster_state:ok, but it reports fail");
    }

    /** Verifies that the node is running and reports {@code cluster_state:fail}. */
    public NodeAssert isClusterDown() {
        isRunning();
        return verify(!actual.isClusterOk(), actual + " to report cluster_state:fail, but it reports ok");
    }

    /** Verifies that the node is running and has marked {@code other} as {@code FAIL}. */
    public NodeAssert seesFailed(ClusterNode other) {
        isRunning();
        return verify(actual.seesFailed(other), actual + " to have marked " + other + " as FAIL, but it has not");
    }

    /**
     * Verifies that the node is running and owns a slot according to its own configuration.
     *
     * @param slot 0 to 16383
     */
    public NodeAssert owns(int slot) {
        isRunning();
        return verify(actual.owns(slot), actual + " to own slot " + slot + ", but it owns " + actual.slots());
    }

    /** Verifies that the node is running and owns the slot of {@code key} according to its own configuration. */
    public NodeAssert ownsSlotOf(String key) {
        return owns(EmbeddedCluster.slotOf(key));
    }

    /**
     * Verifies that the node is running and stores {@code key} in database 0, regardless of its role, slot ownership
     * and network faults.
     */
    public NodeAssert hasKey(String key) {
        return verify(containsKey(key), actual + " to have the key \"" + key + "\", but it is missing");
    }

    /** Verifies that the node is running and does not store {@code key} in database 0. */
    public NodeAssert doesNotHaveKey(String key) {
        return verify(!containsKey(key), actual + " not to have the key \"" + key + "\", but it exists");
    }

    private boolean containsKey(String key) {
        isRunning();
        try {
            return Long.valueOf(1).equals(Handles.server(actual).administer("EXISTS", key));
        } catch (RedisErrorException e) {
            if (!NOT_SERVED.contains(e.code())) {
                throw e;
            }
            return scanFor(key);
        }
    }

    /** Searches with SCAN, which ignores slot ownership. */
    private boolean scanFor(String key) {
        String escaped = key.replaceAll("[\\\\*?\\[\\]]", "\\\\$0");
        String cursor = "0";
        do {
            if (!(Handles.server(actual).administer("SCAN", cursor, "MATCH", escaped, "COUNT", "10000")
                    instanceof List<?> page)) {
                throw new IllegalStateException(actual + " returned a SCAN reply that is not an array");
            }
            if (page.get(1) instanceof List<?> found && !found.isEmpty()) {
                return true;
            }
            cursor = String.valueOf(page.get(0));
        } while (!cursor.equals("0"));
        return false;
    }

    /** Verifies that the node is not down and holds {@code count} keys in all databases. */
    public NodeAssert hasKeyCount(long count) {
        verify(nonNullActual().state() != NodeState.DOWN, actual + " to hold " + count + " keys, but it is down");
        long keys = actual.keyCount();
        return verify(keys == count, actual + " to hold " + count + " keys, but it holds " + keys);
    }

    private ClusterNode nonNullActual() {
        isNotNull();
        return actual;
    }

    private NodeAssert verify(boolean condition, String expected) {
        if (!condition) {
            failWithMessage(
                    "%s", FailureMessage.expecting(expected, nonNullActual().deployment()));
        }
        return this;
    }
}
