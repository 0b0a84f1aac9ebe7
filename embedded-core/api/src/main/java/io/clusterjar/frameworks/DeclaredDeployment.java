package io.clusterjar.frameworks;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerVersion;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A deployment declared by an annotation. Equal declarations start equivalent deployments, provided that their
 * customizers are deterministic.
 */
public sealed interface DeclaredDeployment {
    /**
     * Validates the attributes without starting nodes or running customizers.
     *
     * @throws IllegalArgumentException if an attribute is invalid; the message names it
     */
    void validate();

    DeclaredNodes nodes();

    /** Returns a copy with another server version. */
    DeclaredDeployment withVersion(ServerVersion version);

    List<? extends Class<?>> customizers();

    /**
     * Returns true if the deployment can be started at any time: it has no customizers, fixed ports, external
     * servers or files, which a test may still have to write.
     */
    default boolean isIndependent() {
        return nodes().ports().isEmpty() && customizers().isEmpty() && !nodes().areExternal() && !nodes().hasFiles();
    }

    /**
     * Starts the deployment. The caller applies {@link DefaultRecording}.
     *
     * @throws IllegalArgumentException if an attribute is invalid; the message names it
     */
    RedisDeployment start(CustomizerFactory factory);

    /**
     * Instantiates customizers with their no-argument constructors. Each framework has its own access to non-public
     * classes.
     */
    @FunctionalInterface
    interface CustomizerFactory {
        <T> T create(Class<T> type);
    }

    /**
     * A cluster.
     *
     * @param replicas the number per master
     * @param nodeTimeout null to use the configured value
     */
    record Cluster(
            int masters,
            int replicas,
            @Nullable Duration nodeTimeout,
            DeclaredNodes nodes,
            List<Class<? extends DeploymentCustomizer<EmbeddedClusterBuilder>>> customizers)
            implements DeclaredDeployment {
        /**
         * Parses annotation attributes. {@code nodeTimeout} is empty or in the format of
         * {@link AnnotationAttributes#duration}.
         */
        public static Cluster of(
                int masters,
                int replicas,
                String nodeTimeout,
                DeclaredNodes nodes,
                Class<? extends DeploymentCustomizer<EmbeddedClusterBuilder>>[] customizers) {
            Duration timeout = nodeTimeout.isBlank() ? null : AnnotationAttributes.duration("nodeTimeout", nodeTimeout);
            return new Cluster(masters, replicas, timeout, nodes, List.of(customizers));
        }

        @Override
        public DeclaredDeployment withVersion(ServerVersion version) {
            return new Cluster(masters, replicas, nodeTimeout, nodes.version(version), customizers);
        }

        /** Returns the builder before customizers are applied. */
        private EmbeddedClusterBuilder baseBuilder() {
            checkReplicas(replicas);
            EmbeddedClusterBuilder builder =
                    EmbeddedCluster.builder().masters(masters).replicas(replicas);
            nodes.applyTo(builder);
            return nodeTimeout == null ? builder : builder.nodeTimeout(nodeTimeout);
        }

        @Override
        public void validate() {
            baseBuilder();
        }

        /** Returns the builder with customizers applied. */
        public EmbeddedClusterBuilder builder(CustomizerFactory factory) {
            return customized(baseBuilder(), customizers, factory);
        }

        @Override
        public EmbeddedCluster start(CustomizerFactory factory) {
            return builder(factory).start();
        }
    }

    /** A standalone master and its replicas. */
    record Standalone(
            int replicas,
            DeclaredNodes nodes,
            List<Class<? extends DeploymentCustomizer<EmbeddedRedisBuilder>>> customizers)
            implements DeclaredDeployment {
        public static Standalone of(
                int replicas,
                DeclaredNodes nodes,
                Class<? extends DeploymentCustomizer<EmbeddedRedisBuilder>>[] customizers) {
            return new Standalone(replicas, nodes, List.of(customizers));
        }

        @Override
        public DeclaredDeployment withVersion(ServerVersion version) {
            return new Standalone(replicas, nodes.version(version), customizers);
        }

        private EmbeddedRedisBuilder baseBuilder() {
            checkReplicas(replicas);
            EmbeddedRedisBuilder builder = EmbeddedRedis.builder().replicas(replicas);
            nodes.applyTo(builder);
            return builder;
        }

        @Override
        public void validate() {
            baseBuilder();
        }

        @Override
        public EmbeddedRedis start(CustomizerFactory factory) {
            return customized(baseBuilder(), customizers, factory).start();
        }
    }

    /** A Sentinel deployment. */
    record Sentinels(
            DeclaredSentinels sentinels,
            DeclaredNodes nodes,
            List<Class<? extends DeploymentCustomizer<EmbeddedSentinelBuilder>>> customizers)
            implements DeclaredDeployment {
        public static Sentinels of(
                DeclaredSentinels sentinels,
                DeclaredNodes nodes,
                Class<? extends DeploymentCustomizer<EmbeddedSentinelBuilder>>[] customizers) {
            return new Sentinels(sentinels, nodes, List.of(customizers));
        }

        @Override
        public boolean isIndependent() {
            return sentinels.port() == 0 && DeclaredDeployment.super.isIndependent();
        }

        @Override
        public DeclaredDeployment withVersion(ServerVersion version) {
            return new Sentinels(sentinels, nodes.version(version), customizers);
        }

        private EmbeddedSentinelBuilder baseBuilder() {
            EmbeddedSentinelBuilder builder = EmbeddedSentinel.builder();
            sentinels.applyTo(builder);
            nodes.applyTo(builder);
            return builder;
        }

        @Override
        public void validate() {
            EmbeddedSentinelBuilder builder = baseBuilder();
            // A customizer may select the version for config, and files are read only at the start.
            if ((customizers.isEmpty() || nodes.config().isEmpty()) && !nodes.hasFiles()) {
                builder.spec();
            }
        }

        @Override
        public EmbeddedSentinel start(CustomizerFactory factory) {
            return customized(baseBuilder(), customizers, factory).start();
        }
    }

    private static void checkReplicas(int replicas) {
        if (replicas < 0) {
            throw new IllegalArgumentException("replicas=" + replicas + " must be at least 0");
        }
    }

    private static <B extends DeploymentBuilder<B>> B customized(
            B builder, List<Class<? extends DeploymentCustomizer<B>>> customizers, CustomizerFactory factory) {
        for (Class<? extends DeploymentCustomizer<B>> type : customizers) {
            try {
                factory.create(type).customize(builder);
            } catch (RuntimeException e) {
                throw new IllegalArgumentException("customizer " + type.getName() + ": " + e.getMessage(), e);
            }
        }
        return builder;
    }
}
