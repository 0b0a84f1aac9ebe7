package io.clusterjar;

/**
 * A callback that sets builder options for which the annotations have no attribute, such as the directory, the seed or
 * a computed parameter. An implementation needs a no-argument constructor.
 *
 * <pre>{@code
 * class OnDisk implements DeploymentCustomizer<EmbeddedClusterBuilder> {
 *     public void customize(EmbeddedClusterBuilder builder) {
 *         builder.directory(Path.of("target", "redis")).eventLoops(2);
 *     }
 * }
 *
 * @RedisCluster(replicas = 1, customizer = OnDisk.class)
 * class CartTest { ... }
 * }</pre>
 *
 * @param <B> {@link EmbeddedClusterBuilder}, {@link EmbeddedRedisBuilder} or {@link EmbeddedSentinelBuilder}
 * @since 0.1.0
 */
@FunctionalInterface
public interface DeploymentCustomizer<B extends DeploymentBuilder<B>> {
    /**
     * Customises the builder. Called once per deployment, after the annotation's attributes have been applied. An
     * exception fails the test or class that requested the deployment.
     */
    void customize(B builder);
}
