package io.clusterjar.api.lifecycle;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.Fault;
import io.clusterjar.LostWrite;
import io.clusterjar.ServerVersion;
import io.clusterjar.check.Invariants;
import io.clusterjar.frameworks.DataCleanup;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** As in Redis, a replica that has missed a failover can go on replicating from the demoted master. */
class SubReplicaTest {
    private static final String KEY = "b";

    private static EmbeddedClusterBuilder builder() {
        return EmbeddedCluster.builder()
                .replicas(2)
                .nodeTimeout(Duration.ofSeconds(2))
                .recordRequests(true);
    }

    /** Leaves node 3 the master, node 0 its replica, and node 6 a replica of node 0. */
    private static EmbeddedCluster chain(EmbeddedCluster cluster) {
        cluster.node(6).crash();
        cluster.node(3).execute("CLUSTER", "FAILOVER");
        cluster.await().fastForward().node(cluster.node(0)).isReplicaOf(cluster.node(3));
        cluster.node(6).restart();
        cluster.await().fastForward().converged();
        assertThat(cluster.node(6).master()).contains(cluster.node(0));
        return cluster;
    }

    @Test
    void shouldConvergeOnlyWhenTheEndOfTheChainHasCaughtUp() {
        try (EmbeddedCluster cluster = chain(builder().startStepped(1))) {
            cluster.network().link(cluster.node(0), cluster.node(6)).latency(Duration.ofMillis(300));
            cluster.node(3).execute("SET", KEY, "1");

            cluster.await().converged();

            assertThat(cluster.node(6).keyCount()).isOne();
        }
    }

    @Test
    void shouldNameTheRemedyWhenItDescribesTheChain() {
        try (EmbeddedCluster cluster = chain(builder().startStepped(1))) {
            assertThat(cluster.describe().lines().filter(line -> line.contains("CLUSTER REPLICATE")))
                    .singleElement()
                    .asString()
                    .contains(cluster.node(6).address());
        }
    }

    @Test
    void shouldReportOnlyTheWriteThatTheChainDidNotReceive() {
        try (EmbeddedCluster cluster = chain(builder().startStepped(1))) {
            cluster.client().set(KEY, "kept");
            cluster.await().replicated();
            Fault cut = cluster.network().partition(cluster.node(3), cluster.node(0));
            cluster.client().set("{b}lost", "1");
            cluster.node(3).crash();
            cluster.await().fastForward().converged();
            cut.close();
            cluster.node(3).restart();
            cluster.await().fastForward().converged();

            assertThat(cluster.replicasOf(cluster.node(0))).hasSize(2);
            assertThat(cluster.lostWrites())
                    .allMatch(LostWrite::isPermitted)
                    .extracting(write -> write.key().orElseThrow())
                    .containsExactly("{b}lost");
        }
    }

    @Test
    void shouldHoldEveryInvariantWhenTheChainLastsToTheEnd() {
        Simulation.of(builder())
                .workload(run -> run.thread("operator", () -> {
                    run.client("writer").set(KEY, "1");
                    chain(run.cluster());
                    run.client("writer").set(KEY, "2");
                }))
                .invariants(Invariants.all())
                .endsWithThreads()
                .seeds("1")
                .run()
                .assertPassed();
    }

    @Test
    void shouldAttachEveryReplicaToItsMasterWhenTheDataIsCleanedUp() {
        try (EmbeddedCluster cluster = chain(builder().start())) {
            cluster.client().set(KEY, "1");
            cluster.await().replicated();

            DataCleanup.healAndFlush(cluster);

            assertThat(cluster.replicasOf(cluster.node(3))).containsExactly(cluster.node(0), cluster.node(6));
            assertThat(cluster.node(1).execute("CLUSTER", "SLOTS").toString())
                    .contains(cluster.node(6).id());
            cluster.await().replicated();
            assertThat(cluster.node(6).keyCount()).isZero();
        }
    }

    @Test
    void shouldReassignTheWholeChainWhenItsMasterIsRemoved() {
        try (EmbeddedCluster cluster =
                chain(builder().config("cluster-allow-replica-migration", "no").start())) {
            cluster.removeNode(cluster.node(3));

            assertThat(cluster.replicas())
                    .allMatch(replica ->
                            replica.master().filter(ClusterNode::isMaster).isPresent());
        }
    }

    @Test
    void shouldReassignTheEndOfTheChainWhenItsMiddleIsRemoved() {
        try (EmbeddedCluster cluster = chain(builder().startStepped(1))) {
            ClusterNode follower = cluster.node(6);

            cluster.removeNode(cluster.node(0));

            cluster.await().converged();
            assertThat(follower.master().filter(ClusterNode::isMaster)).isPresent();
        }
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldKeepTheEndOfTheChainInItsShardWhenItsMiddleIsWiped(boolean followerIsDown) {
        try (EmbeddedCluster cluster = chain(builder().startStepped(1))) {
            cluster.client().set(KEY, "1");
            cluster.await().replicated();
            ClusterNode follower = cluster.node(6);
            String lostId = cluster.node(0).id();
            Fault wipe = cluster.inject(FaultSpec.parse("wipe node-1"));
            if (followerIsDown) {
                follower.crash();
            }

            wipe.close();
            if (followerIsDown) {
                cluster.clock().advance(Duration.ofSeconds(5));
                follower.restart();
            }

            cluster.await().until("the repair", () -> !wipe.isActive());
            cluster.await().converged();
            assertThat(follower.master()).contains(cluster.node(3));
            assertThat(follower.keyCount()).isOne();
            assertThat(cluster.nodes())
                    .noneMatch(
                            node -> node.execute("CLUSTER", "NODES").toString().contains(lostId));
        }
    }

    @Test
    void shouldUpgradeTheWholeChain() {
        try (EmbeddedCluster cluster = chain(builder().startStepped(1))) {
            cluster.rollingUpgrade(ServerVersion.REDIS_8_8);

            assertThat(cluster.nodes()).extracting(ClusterNode::version).containsOnly(ServerVersion.REDIS_8_8);
            assertThat(cluster.masters())
                    .allMatch(master -> cluster.replicasOf(master).size() == 2);
        }
    }
}
