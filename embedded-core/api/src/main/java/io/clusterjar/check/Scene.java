package io.clusterjar.check;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import java.util.function.Supplier;

/**
 * The context in which invariants and checkers observe a deployment, such as a simulation run. A scene must be used by
 * one thread at a time.
 *
 * @since 0.1.0
 */
public interface Scene {
    /** {@return the observed cluster, standalone deployment or Sentinel deployment} */
    RedisDeployment deployment();

    /**
     * {@return the observed cluster}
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
     * {@return the observed standalone deployment}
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
     * {@return the observed Sentinel deployment}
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
        String advice = switch (deployment()) {
            case EmbeddedCluster _ -> "a cluster; use cluster()";
            case EmbeddedSentinel _ -> "a Sentinel deployment; use sentinel()";
            case EmbeddedRedis _ -> "a standalone deployment; use redis()";
        };
        return new IllegalStateException(accessor + " is not available because this is " + advice);
    }

    /** {@return the cluster time since the start of the scene, in milliseconds} */
    long nowMs();

    /**
     * Returns this scene's single instance of a type, and creates it on first use. Workloads and invariants use this to
     * share state. In a simulation, other callers wait while the factory does.
     *
     * @param <T> the type of the instance
     * @param kind the class that identifies the instance
     * @param make the factory for the first call
     * @return the shared instance
     */
    <T> T shared(Class<T> kind, Supplier<T> make);

    /**
     * Registers a listener for node events until the scene ends.
     *
     * @param listener the listener
     */
    void listen(ClusterListener listener);

    /** {@return the scene's shared history} Its timestamps are {@link #nowMs} converted to nanoseconds. */
    default History history() {
        return shared(History.class, () -> new History(() -> nowMs() * 1_000_000));
    }
}
