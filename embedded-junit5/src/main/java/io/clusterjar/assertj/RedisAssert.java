package io.clusterjar.assertj;

import io.clusterjar.EmbeddedRedis;
import org.jspecify.annotations.Nullable;

/**
 * Assertions on a standalone deployment.
 *
 * @since 0.1.0
 */
public class RedisAssert extends AbstractDeploymentAssert<RedisAssert, EmbeddedRedis> {
    /** Creates assertions on {@code actual}. */
    public RedisAssert(@Nullable EmbeddedRedis actual) {
        super(actual, RedisAssert.class);
    }
}
