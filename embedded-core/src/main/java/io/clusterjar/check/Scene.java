package io.clusterjar.check;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.util.function.Supplier;

/**
 * A deployment under observation, as invariants and checkers see it. Used by one thread at a time.
 *
 * @since 0.1.0
 */
public interface Scene {
    /** What is observed: a cluster, a standalone deployment or a Sentinel deployment. */
    RedisDeployment deployment();

    /**
     * The cluster.
     *
     * @throws IllegalStateException if the deployment is not a cluster
     */
    default EmbeddedCluster cluster() {
        if (deployment() instanceof EmbeddedCluster cluster) {
            return cluster;
        }
        throw wrongKind("cluster()");
    }

    /**
     * The standalone deployment.
     *
     * @throws IllegalStateException if the deployment is a cluster or has sentinels
     */
    default EmbeddedRedis redis() {
        if (deployment() instanceof EmbeddedRedis redis) {
            return redis;
        }
        throw wrongKind("redis()");
    }

    /**
     * Returns the Sentinel deployment.
     *
     * @throws IllegalStateException if the deployment has no sentinels
     * @since 0.1.0
     */
    default EmbeddedSentinel sentinel() {
        if (deployment() instanceof EmbeddedSentinel sentinel) {
            return sentinel;
        }
        throw wrongKind("sentinel()");
    }

    private IllegalStateException wrongKind(String accessor) {
        String advice;
        if (deployment() instanceof EmbeddedCluster) {
            advice = "a cluster; use cluster()";
        } else if (deployment() instanceof EmbeddedSentinel) {
            advice = "a Sentinel deployment; use sentinel()";
        } else {
            advice = "a standalone deployment; use redis()";
        }
        return new IllegalStateException(accessor + " is not available because this is " + advice);
    }

    /** Milliseconds of cluster time since the scene began. */
    long nowMs();

    /**
     * The one thing of this kind that all who take part share, such as a history that the workload writes and an
     * invariant reads: made when it is first asked for, gone with the scene.
     */
    <T> T shared(Class<T> kind, Supplier<T> make);

    /** Lets a watch hear what happens in the nodes, as it happens, until the scene ends or nobody else holds it. */
    void listen(ClusterListener listener);

    /** The history that the workload writes and checkers read at the end, stamped by {@link #nowMs} in nanoseconds. */
    default History history() {
        return shared(History.class, () -> new History(() -> nowMs() * 1_000_000));
    }
}
