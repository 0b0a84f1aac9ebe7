package io.clusterjar.junit5;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A JUnit extension that starts a Redis Cluster, as a programmatic alternative to {@link RedisCluster}. It provides the
 * same parameters, resets and failure reports.
 *
 * <pre>{@code
 * class CartTest {
 *     @RegisterExtension
 *     static final RedisClusterExtension REDIS = RedisClusterExtension.builder()
 *             .masters(3)
 *             .replicas(1)
 *             .customize(cluster -> cluster.eventLoops(2))
 *             .build();
 *
 *     @Test
 *     void keepsCarts(@Master("cart:42") ClusterNode master, RedisClusterClient jedis) { ... }
 * }
 * }</pre>
 *
 * <p>A static field provides one cluster per class. An instance field provides one per test, or one per class with
 * {@code @TestInstance(PER_CLASS)}. If a class has several such fields, parameters are ambiguous and are rejected; use
 * {@link #cluster()} instead. For parameters, an annotation on the same or a nearer element takes precedence over a
 * field.
 *
 * <p>A field cannot declare a resource lock. With parallel execution, a class with a static field therefore needs
 * {@code @Execution(SAME_THREAD)} or {@link DeploymentLifecycle#PER_METHOD}.
 *
 * @since 0.1.0
 */
public final class RedisClusterExtension extends RegisteredExtension<EmbeddedCluster> {
    private RedisClusterExtension(DeploymentLifecycle lifecycle, Supplier<EmbeddedCluster> starter) {
        super(lifecycle, starter);
    }

    /** Returns a builder. The default is three masters without replicas. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Returns the running cluster.
     *
     * @throws IllegalStateException if no cluster is running, or if parallel tests are running several
     */
    public EmbeddedCluster cluster() {
        return deployment();
    }

    /**
     * A builder for the extension. Each method validates its argument immediately. Not thread-safe.
     *
     * @since 0.1.0
     */
    public static final class Builder extends RegisteredExtension.Builder<EmbeddedClusterBuilder, Builder> {
        private Builder() {
            super(EmbeddedCluster::builder);
        }

        @Override
        Builder self() {
            return this;
        }

        /** Sets the number of masters, at least 1. The default is 3, the minimum for automatic failover. */
        public Builder masters(int count) {
            return with(cluster -> cluster.masters(count));
        }

        /** Sets the number of replicas per master, at least 0. The default is 0. */
        public Builder replicas(int count) {
            return with(cluster -> cluster.replicas(count));
        }

        /** Sets {@code cluster-node-timeout}, at least 1 millisecond. The default is 15 seconds. */
        public Builder nodeTimeout(Duration timeout) {
            return with(cluster -> cluster.nodeTimeout(timeout));
        }

        /** Creates the extension. Assign it to a {@code @RegisterExtension} field. */
        public RedisClusterExtension build() {
            Supplier<EmbeddedClusterBuilder> factory = builderFactory();
            return new RedisClusterExtension(lifecycle, () -> factory.get().start());
        }
    }
}
