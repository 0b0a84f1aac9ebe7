package io.clusterjar.spring;

import io.clusterjar.edge.EdgeRedisBuilder;

/**
 * A bean that changes the builder of the edge machine after the {@code clusterjar.edge.*} properties have been applied.
 * Customizers run in their {@code @Order}. They are created before the machine, so they cannot depend on it or on a
 * Redis client.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface EdgeRedisCustomizer {
    /**
     * Changes the builder.
     *
     * @param builder the builder, which has not been started
     */
    void customize(EdgeRedisBuilder builder);
}
