package io.clusterjar.junit5;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * Gives a test class a Redis Cluster by a field, as {@link RedisCluster} does by annotation: with the same parameters,
 * resets and reports of failures. For what is computed, or what only the deployment's own builder can say.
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
 * <p>A static field has one cluster for the class, a field that is not static one for each test; with
 * {@code @TestInstance(PER_CLASS)}, where all tests have the same field, it is as a static one. A class may have
 * several such fields: then {@link #cluster()} gives what each of them runs, and parameters are refused. A nearer
 * annotation counts for parameters before a field does.
 *
 * <p>JUnit can be told by annotations only that tests must not run at once: where they run in parallel, a class with a
 * static field of this type needs {@code @Execution(SAME_THREAD)}, or {@link DeploymentLifecycle#PER_METHOD}.
 */
public final class RedisClusterExtension extends RegisteredExtension<EmbeddedCluster> {
    private RedisClusterExtension(DeploymentLifecycle lifecycle, Supplier<EmbeddedCluster> starter) {
        super(lifecycle, starter);
    }

    /** Says what cluster it gives: three masters without replicas by default. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * The cluster that runs.
     *
     * @throws IllegalStateException when none runs, or several do, because tests run in parallel
     */
    public EmbeddedCluster cluster() {
        return deployment();
    }

    /** Says what cluster an extension gives. Values are checked as they are given. */
    public static final class Builder extends RegisteredExtension.Builder<EmbeddedClusterBuilder, Builder> {
        private Builder() {
            super(EmbeddedCluster::builder);
        }

        @Override
        Builder self() {
            return this;
        }

        /** How many masters, 1 or more; fail-overs need 3. 3 by default. */
        public Builder masters(int count) {
            return with(cluster -> cluster.masters(count));
        }

        /** How many replicas each master has, 0 or more. 0 by default. */
        public Builder replicas(int count) {
            return with(cluster -> cluster.replicas(count));
        }

        /** After how long without an answer a node is suspected, 1 ms or more. 15 s by default. */
        public Builder nodeTimeout(Duration timeout) {
            return with(cluster -> cluster.nodeTimeout(timeout));
        }

        /** The extension, for a field with {@code @RegisterExtension}. */
        public RedisClusterExtension build() {
            Supplier<EmbeddedClusterBuilder> complete = complete();
            return new RedisClusterExtension(lifecycle, () -> complete.get().start());
        }
    }
}
