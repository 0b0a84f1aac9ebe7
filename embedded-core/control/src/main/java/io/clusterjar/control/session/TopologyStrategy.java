package io.clusterjar.control.session;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.access.Handles;
import java.util.List;
import java.util.Optional;

/** What the control API must know about each kind of deployment. The defaults describe a standalone deployment. */
public sealed interface TopologyStrategy {
    /** The kinds of deployment. */
    enum Kind {
        CLUSTER,
        SENTINEL,
        STANDALONE
    }

    /** Returns the strategy of a deployment. */
    static TopologyStrategy of(RedisDeployment deployment) {
        return switch (deployment) {
            case EmbeddedCluster cluster -> new Cluster(cluster);
            case EmbeddedSentinel redis -> new Sentinel(redis);
            case EmbeddedRedis redis -> new Standalone(redis);
        };
    }

    /** Returns the kind. */
    Kind kind();

    /** Returns the deployment. */
    RedisDeployment deployment();

    /** Returns the name of the deployment's variable in generated Java. */
    default String variable() {
        return "redis";
    }

    /** Returns true if keys are distributed over slots, and nodes redirect requests. */
    default boolean hasSlots() {
        return false;
    }

    /** Returns true if the deployment itself replaces a failed master, as a managed service does. */
    default boolean hasManagedFailover() {
        return false;
    }

    /** Throws if there are several standalone masters. */
    default void requireKeyIdentifiesMaster() {
        Handles.deployment(deployment()).topology().requireKeyIdentifiesMaster();
    }

    /** Returns the sentinels. */
    default List<SentinelNode> sentinels() {
        return List.of();
    }

    /** Returns the user as which the sentinels log in to the nodes, or an empty string. */
    default String sentinelUsername() {
        return "";
    }

    /** Returns the password of the sentinels, or an empty string. */
    default String sentinelPassword() {
        return "";
    }

    /** Returns the names under which sentinels monitor the masters. */
    default List<String> masterNames() {
        return List.of();
    }

    /** Returns the name under which sentinels monitor a node or its master. */
    default Optional<String> masterNameOf(ClusterNode node) {
        return Optional.empty();
    }

    /** Returns the {@code CONFIG SET} command that allows or forbids the automatic promotion of a replica. */
    default List<String> allowPromotion(boolean allowed) {
        return List.of("CONFIG", "SET", "replica-priority", allowed ? "100" : "0");
    }

    /** A Redis Cluster. */
    record Cluster(EmbeddedCluster deployment) implements TopologyStrategy {
        @Override
        public Kind kind() {
            return Kind.CLUSTER;
        }

        @Override
        public String variable() {
            return "cluster";
        }

        @Override
        public boolean hasSlots() {
            return true;
        }

        @Override
        public List<String> allowPromotion(boolean allowed) {
            return List.of("CONFIG", "SET", "cluster-replica-no-failover", allowed ? "no" : "yes");
        }
    }

    /** Masters that sentinels monitor. */
    record Sentinel(EmbeddedSentinel deployment) implements TopologyStrategy {
        @Override
        public Kind kind() {
            return Kind.SENTINEL;
        }

        @Override
        public List<SentinelNode> sentinels() {
            return deployment.sentinels();
        }

        @Override
        public String sentinelUsername() {
            return deployment.sentinelUsername();
        }

        @Override
        public String sentinelPassword() {
            return deployment.sentinelPassword();
        }

        @Override
        public List<String> masterNames() {
            return deployment.masterNames();
        }

        @Override
        public Optional<String> masterNameOf(ClusterNode node) {
            ClusterNode master = node.master().orElse(node);
            return masterNames().stream()
                    .filter(name -> deployment.masterNamed(name) == master)
                    .findFirst();
        }
    }

    /** One master with its replicas. */
    record Standalone(EmbeddedRedis deployment) implements TopologyStrategy {
        @Override
        public Kind kind() {
            return Kind.STANDALONE;
        }

        @Override
        public boolean hasManagedFailover() {
            return deployment.hasManagedFailover();
        }
    }
}
