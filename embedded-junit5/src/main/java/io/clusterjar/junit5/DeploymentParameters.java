package io.clusterjar.junit5;

import io.clusterjar.Await;
import io.clusterjar.ClientView;
import io.clusterjar.ClusterClock;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Journal;
import io.clusterjar.Network;
import io.clusterjar.RedisDeployment;
import io.clusterjar.SentinelNode;
import io.clusterjar.frameworks.DeploymentMode;
import java.time.Clock;
import java.util.Set;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;

/** Resolves parameters for the deployment and its parts. */
final class DeploymentParameters {
    private static final Set<Class<?>> TYPES = Set.of(
            EmbeddedCluster.class,
            EmbeddedRedis.class,
            EmbeddedSentinel.class,
            SentinelNode.class,
            RedisDeployment.class,
            ClusterNode.class,
            Network.class,
            ClusterClock.class,
            Await.class,
            ClientView.class,
            Journal.class);

    private DeploymentParameters() {}

    static boolean supports(ParameterContext parameter) {
        Class<?> type = parameter.getParameter().getType();
        return TYPES.contains(type) || (type == Clock.class && parameter.isAnnotated(OnClusterClock.class));
    }

    static Object resolve(ParameterRequest request) {
        RedisDeployment deployment = request.deployment();
        Class<?> type = request.type();
        if (type == Clock.class) {
            return deployment.clock().asJavaClock();
        }
        if (request.isOnClusterClock()) {
            throw request.unsupportedOnClusterClock();
        }
        if (type == ClusterNode.class) {
            return node(request);
        }
        if (type == ClientView.class) {
            return request.view().orElseThrow(() -> request.error("requires a view name, such as @View(\"z1\")"));
        }
        if (type == EmbeddedCluster.class) {
            return request.cluster("EmbeddedCluster", "use EmbeddedRedis");
        }
        if (type == EmbeddedRedis.class && request.mode() != DeploymentMode.STANDALONE) {
            throw request.error("EmbeddedRedis is a standalone deployment, but " + request.source() + " starts "
                    + request.mode().phrase() + "; use " + deployment.getClass().getSimpleName());
        }
        if (type == EmbeddedSentinel.class) {
            return request.sentinelDeployment();
        }
        if (type == SentinelNode.class) {
            return request.sentinel(request.sentinelDeployment());
        }
        if (type == Journal.class) {
            String name = "journal of " + request.source();
            return request.scope()
                    .getOrCompute(name, JournalResource.class, () -> new JournalResource(deployment.journal()))
                    .journal();
        }
        if (type == Network.class) {
            return deployment.network();
        }
        if (type == ClusterClock.class) {
            return deployment.clock();
        }
        return type == Await.class ? deployment.await() : deployment;
    }

    /** An unqualified node is the first master, except in a cluster, where a qualifier is required. */
    private static ClusterNode node(ParameterRequest request) {
        return request.node().orElseGet(() -> {
            if (request.isCluster()) {
                throw request.error("select a node with @Master(\"key\"), @Replica(\"key\") or @Node(\"node-1\")");
            }
            return request.deployment().node(0);
        });
    }

    /** A stored resource that JUnit closes with its context. */
    @SuppressWarnings("deprecation") // JUnit before 5.13 closes nothing else
    private record JournalResource(Journal journal) implements ExtensionContext.Store.CloseableResource, AutoCloseable {
        @Override
        public void close() {
            journal.close();
        }
    }
}
