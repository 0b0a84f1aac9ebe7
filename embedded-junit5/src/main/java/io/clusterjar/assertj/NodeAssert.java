package io.clusterjar.assertj;

import io.clusterjar.Backstage;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.NodeState;
import io.clusterjar.RedisErrorException;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.assertj.core.api.AbstractAssert;
import org.jspecify.annotations.Nullable;

/** Assertions about a node. Each looks at how things stand now, and waits for nothing. */
public class NodeAssert extends AbstractAssert<NodeAssert, ClusterNode> {
    /** How a node refuses to look up a key whose slot it does not serve, whether it has the key or not. */
    private static final Set<String> NOT_SERVED = Set.of("MOVED", "ASK", "CLUSTERDOWN");

    /** About {@code actual}. */
    public NodeAssert(@Nullable ClusterNode actual) {
        super(actual, NodeAssert.class);
    }

    // ---- which it is

    /** It is {@code expected}. */
    public NodeAssert is(ClusterNode expected) {
        return holds(checked() == expected, expected + ", but it is " + actual);
    }

    /** It is another than {@code other}. */
    public NodeAssert isNot(ClusterNode other) {
        return holds(checked() != other, "another node than " + other);
    }

    // ---- how it stands

    /** It runs: neither paused nor down. */
    public NodeAssert isRunning() {
        return isIn(NodeState.RUNNING);
    }

    /** It is paused. */
    public NodeAssert isPaused() {
        return isIn(NodeState.PAUSED);
    }

    /** Its process has ended. */
    public NodeAssert isDown() {
        return isIn(NodeState.DOWN);
    }

    private NodeAssert isIn(NodeState expected) {
        NodeState state = checked().state();
        return holds(state == expected, actual + " to be " + text(expected) + ", but it is " + text(state));
    }

    private static String text(NodeState state) {
        return state.name().toLowerCase(Locale.ROOT);
    }

    /** It runs, and holds itself for a master. */
    public NodeAssert isMaster() {
        isRunning();
        return holds(actual.isMaster(), actual + " to be a master, but it is " + role());
    }

    /** It runs, and holds itself for a replica. */
    public NodeAssert isReplica() {
        isRunning();
        return holds(!actual.isMaster(), actual + " to be a replica, but it is a master");
    }

    /** It runs, and is a replica of {@code master}, whose stream it gets. */
    public NodeAssert isReplicaOf(ClusterNode master) {
        isRunning();
        String link = actual.master().filter(found -> found == master).isPresent() ? " without a link" : "";
        return holds(
                actual.isLinkedTo(master), actual + " to be a replica of " + master + ", but it is " + role() + link);
    }

    private String role() {
        return actual.isMaster()
                ? "a master"
                : "a replica of " + actual.master().map(ClusterNode::toString).orElse("a node that is not here");
    }

    /** It says {@code cluster_state:ok}. */
    public NodeAssert isClusterOk() {
        isRunning();
        return holds(actual.isClusterOk(), actual + " to say cluster_state:ok, but it says fail");
    }

    /** It says {@code cluster_state:fail}. */
    public NodeAssert isClusterDown() {
        isRunning();
        return holds(!actual.isClusterOk(), actual + " to say cluster_state:fail, but it says ok");
    }

    /** It holds {@code other} for failed. */
    public NodeAssert seesFailed(ClusterNode other) {
        isRunning();
        return holds(actual.seesFailed(other), actual + " to hold " + other + " for failed, but it does not");
    }

    // ---- what it has

    /**
     * It runs, and holds itself for the owner of a slot.
     *
     * @param slot 0 to 16383
     */
    public NodeAssert owns(int slot) {
        isRunning();
        return holds(actual.owns(slot), actual + " to own slot " + slot + ", but it owns " + actual.slots());
    }

    /** It runs, and holds itself for the owner of the slot that {@code key} is in. */
    public NodeAssert ownsSlotOf(String key) {
        return owns(EmbeddedCluster.slotOf(key));
    }

    /**
     * It has a key, in database 0, whether as a master or as a replica, and whoever the key's slot belongs to; also when
     * it is cut off from the others.
     */
    public NodeAssert hasKey(String key) {
        return holds(has(key), actual + " to have the key \"" + key + "\", but it has not");
    }

    /** It does not have a key, in database 0. */
    public NodeAssert doesNotHaveKey(String key) {
        return holds(!has(key), actual + " not to have the key \"" + key + "\", but it has");
    }

    private boolean has(String key) {
        isRunning();
        try {
            return Long.valueOf(1).equals(Backstage.administer(actual, "EXISTS", key));
        } catch (RedisErrorException e) {
            if (!NOT_SERVED.contains(e.code())) {
                throw e;
            }
            return isAmongAll(key);
        }
    }

    /** Looks through all keys, which a node tells whatever it thinks of their slots. */
    private boolean isAmongAll(String key) {
        String itself = key.replaceAll("[\\\\*?\\[\\]]", "\\\\$0");
        String cursor = "0";
        do {
            if (!(Backstage.administer(actual, "SCAN", cursor, "MATCH", itself, "COUNT", "10000")
                    instanceof List<?> page)) {
                throw new IllegalStateException(actual + " answers SCAN with no list");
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
        holds(checked().state() != NodeState.DOWN, actual + " to hold " + count + " keys, but it is down");
        long keys = actual.keyCount();
        return holds(keys == count, actual + " to hold " + count + " keys, but it holds " + keys);
    }

    private ClusterNode checked() {
        isNotNull();
        return actual;
    }

    private NodeAssert holds(boolean condition, String expected) {
        if (!condition) {
            failWithMessage("%s", FailureMessage.expecting(expected, checked().deployment()));
        }
        return this;
    }
}
