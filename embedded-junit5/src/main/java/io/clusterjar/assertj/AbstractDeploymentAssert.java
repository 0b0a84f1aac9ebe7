package io.clusterjar.assertj;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import java.util.List;
import org.assertj.core.api.AbstractAssert;
import org.jspecify.annotations.Nullable;

/**
 * Assertions about clusters and standalone deployments alike. Each looks at how things stand now.
 *
 * @param <SELF> the assertions' own type
 * @param <ACTUAL> what they are about
 */
public abstract class AbstractDeploymentAssert<
                SELF extends AbstractDeploymentAssert<SELF, ACTUAL>, ACTUAL extends RedisDeployment>
        extends AbstractAssert<SELF, ACTUAL> {
    AbstractDeploymentAssert(@Nullable ACTUAL actual, Class<?> selfType) {
        super(actual, selfType);
    }

    /** Verifies that a node is running and that every running replica of a running master has caught up with it. */
    public SELF hasReplicated() {
        holds(
                checked().nodes().stream().anyMatch(ClusterNode::isRunning),
                "a running node, but all are down or paused");
        return holds(checked().isReplicated(), "every running replica to have all that its master has");
    }

    /** Nothing is broken: the network is whole, and every node runs, on a sound disk and with a right clock. */
    public SELF hasNoFaults() {
        List<String> faults = checked().faults();
        return holds(faults.isEmpty(), "no faults, but there are " + faults);
    }

    /** So many running nodes hold themselves for masters. */
    public SELF hasMasters(int count) {
        List<ClusterNode> masters = checked().masters();
        return holds(masters.size() == count, count + " masters, but there are " + masters);
    }

    /** So many running nodes hold themselves for replicas. */
    public SELF hasReplicas(int count) {
        List<ClusterNode> replicas = checked().replicas();
        return holds(replicas.size() == count, count + " replicas, but there are " + replicas);
    }

    final ACTUAL checked() {
        isNotNull();
        return actual;
    }

    /** Fails unless {@code condition} holds; {@code expected} goes on a message that begins "Expecting". */
    final SELF holds(boolean condition, String expected) {
        if (!condition) {
            failWithMessage("%s", FailureMessage.expecting(expected, checked()));
        }
        return myself;
    }
}
