package io.clusterjar.api.await;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Await;
import io.clusterjar.AwaitTimeoutException;
import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import java.time.Duration;
import java.util.List;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Verifies that waits and queries do not succeed merely because nodes are down or paused. */
class NodesDownAwaitTest {
    static List<DeploymentSpec> deployments() {
        return List.of(
                EmbeddedRedis.builder().replicas(1).spec(),
                EmbeddedSentinel.builder().spec(),
                EmbeddedCluster.builder().replicas(1).spec());
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void shouldTimeOutWhenAllNodesAreDown(DeploymentSpec spec) {
        assertNothingHolds(spec, ClusterNode::crash);
    }

    @ParameterizedTest
    @MethodSource("deployments")
    void shouldTimeOutWhenAllNodesArePaused(DeploymentSpec spec) {
        assertNothingHolds(spec, ClusterNode::pause);
    }

    private static void assertNothingHolds(DeploymentSpec spec, Consumer<ClusterNode> fault) {
        try (RedisDeployment deployment = spec.startStepped(1)) {
            assertThat(conditions(deployment)).containsOnly(true);

            deployment.nodes().forEach(fault);

            assertThat(conditions(deployment)).containsOnly(false);
            Await await = deployment.await().atMost(Duration.ofSeconds(1));
            assertThatThrownBy(await::clusterOk).isInstanceOf(AwaitTimeoutException.class);
            assertThatThrownBy(await::replicated).isInstanceOf(AwaitTimeoutException.class);
            assertThatThrownBy(await::converged).isInstanceOf(AwaitTimeoutException.class);
        }
    }

    private static List<Boolean> conditions(RedisDeployment deployment) {
        return List.of(deployment.isClusterOk(), deployment.isReplicated(), deployment.isConverged());
    }

    @Test
    void shouldNotMentionMissingReplicasWhenTheClusterHasSome() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().replicas(1).startStepped(1)) {
            ClusterNode master = cluster.masterOf("k");

            assertThatThrownBy(() -> cluster.await()
                            .atMost(Duration.ofMillis(1))
                            .masterOf("k")
                            .isNot(master))
                    .isInstanceOf(AwaitTimeoutException.class)
                    .hasMessageNotContaining("There is no replica to promote");
        }
    }

    @Test
    void shouldMentionMissingReplicasWhenAFailoverTimesOut() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder().startStepped(1)) {
            ClusterNode master = cluster.masterOf("k");
            master.crash();

            assertThatThrownBy(() -> cluster.await().masterOf("k").isNot(master))
                    .isInstanceOf(AwaitTimeoutException.class)
                    .hasMessageContaining("There is no replica to promote");
        }
    }

    @Test
    void shouldReportNeitherOkNorLinkedWhenNodeIsDown() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().replicas(1).startStepped(1)) {
            ClusterNode replica = redis.node(1);

            replica.crash();

            assertThat(replica.isClusterOk()).isFalse();
            assertThat(replica.isLinkedTo(redis.initialMaster())).isFalse();
            assertThat(redis.isClusterOk()).isTrue();
        }
    }

    @Test
    void shouldWaitForFailoverWhenSlotOwnerIsDown() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .replicas(1)
                .config("cluster-require-full-coverage", "no")
                .startStepped(1)) {
            ClusterNode replica = cluster.replicaOf("key");
            cluster.masterOf("key").crash();

            cluster.await().converged();

            assertThat(cluster.masterOf("key")).isSameAs(replica);
        }
    }

    @Test
    void shouldConvergeWhenFailedMasterHasNoReplicaAndPartialCoverageIsAllowed() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .config("cluster-require-full-coverage", "no")
                .startStepped(1)) {
            cluster.node(0).crash();

            cluster.await().converged();

            assertThat(cluster.node(1).seesFailed(cluster.node(0))).isTrue();
        }
    }

    @Test
    void shouldNotConvergeWhenOneOfSeveralStandaloneMastersIsDown() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().masters(3).startStepped(1)) {
            Fault crash = redis.node(2).crash();
            assertThat(redis.isConverged()).isFalse();
            crash.close();
            assertThat(redis.isConverged()).isTrue();
        }
    }

    @Test
    void shouldSkipALaggingReplicaWhenItsMasterIsDown() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1)) {
            ClusterNode master = cluster.masterOf("k");
            ClusterNode replica = cluster.replicaOf("k");
            cluster.network().partition(master, replica, Cut.BLACKHOLE.on(Plane.REPLICATION));
            master.execute("SET", "k", "v");
            master.crash();

            cluster.await().replicated();

            assertThat(replica.keyCount()).isZero();
        }
    }

    @Test
    void shouldConvergeOnlyAfterHealingWhenAMasterIsIsolated() {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1)) {
            ClusterNode master = cluster.masterOf("k");
            ClusterNode replica = cluster.replicaOf("k");
            cluster.network().isolate(master);

            assertThat(cluster.isConverged()).isFalse();

            cluster.await().masterOf("k").isNot(master);
            assertThat(cluster.isConverged()).isFalse();

            cluster.network().heal();
            cluster.await().converged();
            assertThat(master.master()).contains(replica);
        }
    }
}
