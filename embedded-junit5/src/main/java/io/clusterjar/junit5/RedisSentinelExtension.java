package io.clusterjar.junit5;

import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import java.time.Duration;
import java.util.function.Supplier;

/**
 * A JUnit extension that starts masters, replicas and sentinels, as a programmatic alternative to
 * {@link RedisSentinel}. See {@link RedisClusterExtension} for lifecycle and parallel execution.
 *
 * <pre>{@code
 * @RegisterExtension
 * static final RedisSentinelExtension REDIS =
 *         RedisSentinelExtension.builder().masters("mymaster", "orders").replicas(2).build();
 * }</pre>
 *
 * @since 0.1.0
 */
public final class RedisSentinelExtension extends RegisteredExtension<EmbeddedSentinel> {
    private RedisSentinelExtension(DeploymentLifecycle lifecycle, Supplier<EmbeddedSentinel> starter) {
        super(lifecycle, starter);
    }

    /** Returns a builder. The default is one master, one replica and three sentinels. */
    public static Builder builder() {
        return new Builder();
    }

    /**
     * Returns the running deployment.
     *
     * @throws IllegalStateException if no deployment is running, or if parallel tests are running several
     */
    public EmbeddedSentinel redis() {
        return deployment();
    }

    /**
     * A builder for the extension. Each method validates its argument immediately. Not thread-safe.
     *
     * @since 0.1.0
     */
    public static final class Builder extends RegisteredExtension.Builder<EmbeddedSentinelBuilder, Builder> {
        private Builder() {
            super(EmbeddedSentinel::builder);
        }

        @Override
        Builder self() {
            return this;
        }

        /** Sets the master names. The default is {@code mymaster}. */
        public Builder masters(String... names) {
            return with(redis -> redis.masters(names));
        }

        /** Sets the number of replicas per master, at least 0. The default is 1. */
        public Builder replicas(int count) {
            return with(redis -> redis.replicas(count));
        }

        /** Sets the number of sentinels, at least 1. The default is 3. */
        public Builder sentinels(int count) {
            return with(redis -> redis.sentinels(count));
        }

        /** Sets the number of sentinels that must agree that a master is down. The default is a majority. */
        public Builder quorum(int count) {
            return with(redis -> redis.quorum(count));
        }

        /** Sets {@code down-after-milliseconds}, at least 1 millisecond. The default is 30 seconds. */
        public Builder downAfter(Duration time) {
            return with(redis -> redis.downAfter(time));
        }

        /** Creates the extension. Assign it to a {@code @RegisterExtension} field. */
        public RedisSentinelExtension build() {
            Supplier<EmbeddedSentinelBuilder> factory = builderFactory();
            return new RedisSentinelExtension(lifecycle, () -> factory.get().start());
        }
    }
}
