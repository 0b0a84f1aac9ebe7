package io.clusterjar.integration;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What an annotation says of a deployment. Two that are equal start deployments that cannot be told apart, as long as
 * their customizers do the same each time.
 */
public sealed interface DeclaredDeployment {
    /**
     * Checks all values that can be checked without starting something or asking a customizer.
     *
     * @throws IllegalArgumentException when one cannot be; the message names the attribute
     */
    void check();

    /** What is said of its nodes. */
    DeclaredNodes nodes();

    /** Classes that have a word in it. */
    List<? extends Class<?>> customizers();

    /**
     * Whether it can be started at any time: asking nobody, on ports that nobody else can want, and on servers of its own,
     * which no test uses meanwhile.
     */
    default boolean isIndependent() {
        return nodes().ports().isEmpty() && customizers().isEmpty() && !nodes().areExternal();
    }

    /**
     * Starts what is declared.
     *
     * @param maker makes the customizers
     * @throws IllegalArgumentException when a value cannot be; the message names it
     */
    RedisDeployment start(Maker maker);

    /**
     * Makes objects of classes that annotations name. Frameworks have their own ways into classes that are not public.
     */
    @FunctionalInterface
    interface Maker {
        /** A new object, by the constructor without arguments. */
        <T> T make(Class<T> type);
    }

    /**
     * A cluster.
     *
     * @param replicas of each master
     * @param nodeTimeout null for what the configuration says
     */
    record Cluster(
            int masters,
            int replicas,
            @Nullable Duration nodeTimeout,
            DeclaredNodes nodes,
            List<Class<? extends DeploymentCustomizer<EmbeddedClusterBuilder>>> customizers)
            implements DeclaredDeployment {
        /**
         * Reads attributes as annotations have them.
         *
         * @param nodeTimeout as {@link AttributeText#duration} reads it, or empty
         */
        public static Cluster of(
                int masters,
                int replicas,
                String nodeTimeout,
                DeclaredNodes nodes,
                Class<? extends DeploymentCustomizer<EmbeddedClusterBuilder>>[] customizers) {
            Duration timeout = nodeTimeout.isBlank() ? null : AttributeText.duration("nodeTimeout", nodeTimeout);
            return new Cluster(masters, replicas, timeout, nodes, List.of(customizers));
        }

        /** Told everything but by the customizers. */
        private EmbeddedClusterBuilder plain() {
            checkReplicas(replicas);
            EmbeddedClusterBuilder builder =
                    EmbeddedCluster.builder().masters(masters).replicas(replicas);
            nodes.applyTo(builder);
            return nodeTimeout == null ? builder : builder.nodeTimeout(nodeTimeout);
        }

        @Override
        public void check() {
            plain();
        }

        /** The builder, told everything. */
        public EmbeddedClusterBuilder builder(Maker maker) {
            return customized(plain(), customizers, maker);
        }

        @Override
        public EmbeddedCluster start(Maker maker) {
            return builder(maker).start();
        }
    }

    /** One master with cluster mode off, and its replicas. */
    record Standalone(
            int replicas,
            DeclaredNodes nodes,
            List<Class<? extends DeploymentCustomizer<EmbeddedRedisBuilder>>> customizers)
            implements DeclaredDeployment {
        /** Reads attributes as annotations have them. */
        public static Standalone of(
                int replicas,
                DeclaredNodes nodes,
                Class<? extends DeploymentCustomizer<EmbeddedRedisBuilder>>[] customizers) {
            return new Standalone(replicas, nodes, List.of(customizers));
        }

        private EmbeddedRedisBuilder plain() {
            checkReplicas(replicas);
            EmbeddedRedisBuilder builder = EmbeddedRedis.builder().replicas(replicas);
            nodes.applyTo(builder);
            return builder;
        }

        @Override
        public void check() {
            plain();
        }

        @Override
        public EmbeddedRedis start(Maker maker) {
            return customized(plain(), customizers, maker).start();
        }
    }

    /** Masters, their replicas, and sentinels. */
    record Sentinels(
            DeclaredSentinels sentinels,
            DeclaredNodes nodes,
            List<Class<? extends DeploymentCustomizer<EmbeddedSentinelBuilder>>> customizers)
            implements DeclaredDeployment {
        /** Reads attributes as annotations have them. */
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

        private EmbeddedSentinelBuilder plain() {
            EmbeddedSentinelBuilder builder = EmbeddedSentinel.builder();
            sentinels.applyTo(builder);
            nodes.applyTo(builder);
            return builder;
        }

        @Override
        public void check() {
            plain().spec();
        }

        @Override
        public EmbeddedSentinel start(Maker maker) {
            return customized(plain(), customizers, maker).start();
        }
    }

    private static void checkReplicas(int replicas) {
        if (replicas < 0) {
            throw new IllegalArgumentException("replicas=" + replicas + " must be at least 0");
        }
    }

    private static <B extends DeploymentBuilder<B>> B customized(
            B builder, List<Class<? extends DeploymentCustomizer<B>>> customizers, Maker maker) {
        for (Class<? extends DeploymentCustomizer<B>> type : customizers) {
            try {
                maker.make(type).customize(builder);
            } catch (RuntimeException e) {
                throw new IllegalArgumentException("customizer " + type.getName() + ": " + e.getMessage(), e);
            }
        }
        return builder;
    }
}
