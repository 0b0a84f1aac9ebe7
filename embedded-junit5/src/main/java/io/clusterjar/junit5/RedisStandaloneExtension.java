package io.clusterjar.junit5;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import java.util.function.Supplier;

/**
 * A JUnit extension that starts a standalone Redis, as a programmatic alternative to {@link RedisStandalone}. See
 * {@link RedisClusterExtension} for lifecycle and parallel execution.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final RedisStandaloneExtension SESSIONS = RedisStandaloneExtension.builder().replicas(1).build();
 * }</pre>
 *
 * @since 0.1.0
 */
public final class RedisStandaloneExtension extends RegisteredExtension<EmbeddedRedis> {
    private RedisStandaloneExtension(DeploymentLifecycle lifecycle, Supplier<EmbeddedRedis> starter) {
        super(lifecycle, starter);
    }

    /** Returns a builder. The default is a single node. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Returns the running deployment.
     *
     * @throws IllegalStateException if no deployment is running, or if parallel tests are running several
     */
    public EmbeddedRedis redis() {
        return deployment();
    }

    /**
     * A builder for the extension. Each method validates its argument immediately. Not thread-safe.
     *
     * @since 0.1.0
     */
    public static final class Builder extends RegisteredExtension.Builder<EmbeddedRedisBuilder, Builder> {
        private Builder() {
            super(EmbeddedRedis::builder);
        }

        @Override
        Builder self() {
            return this;
        }

        /** Sets the number of replicas per master, at least 0. The default is 0. */
        public Builder replicas(int count) {
            return with(redis -> redis.replicas(count));
        }

        /** Creates the extension. Assign it to a {@code @RegisterExtension} field. */
        public RedisStandaloneExtension build() {
            Supplier<EmbeddedRedisBuilder> factory = builderFactory();
            return new RedisStandaloneExtension(lifecycle, () -> factory.get().start());
        }
    }
}
