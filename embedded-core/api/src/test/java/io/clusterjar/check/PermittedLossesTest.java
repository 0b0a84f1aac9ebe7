package io.clusterjar.check;

import static java.time.Duration.ofMinutes;
import static java.time.Duration.ofSeconds;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.Fault;
import io.clusterjar.LostWrite;
import io.clusterjar.Plane;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.api.support.TestHooks;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.recording.WriteArchive;
import java.lang.ref.WeakReference;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Loses writes in running deployments, and checks that a ledger and {@code lostWrites()} judge them alike. */
@SuppressWarnings("try")
class PermittedLossesTest {
    private static final Duration NODE_TIMEOUT = ofSeconds(2);
    static final LossContract CONTRACT = LossContract.of(NODE_TIMEOUT);

    static EmbeddedClusterBuilder cluster(int replicas) {
        return EmbeddedCluster.builder()
                .masters(3)
                .replicas(replicas)
                .nodeTimeout(NODE_TIMEOUT)
                .recordRequests(true);
    }

    static void add(WriteLedger ledger, ClusterNode node, String member) {
        ledger.add("k", member, () -> node.execute("SADD", "k", member));
    }

    /** Returns each loss as its member, whether it is permitted, and the reason. */
    static List<String> losses(WriteLedger ledger) {
        return ledger.report().lost().stream()
                .map(loss -> loss.write().argument() + " " + loss.excused() + ": " + loss.reason())
                .toList();
    }

    static void assertLosses(RedisDeployment deployment, WriteLedger ledger, String... expected) {
        deployment.await().converged();
        assertThat(losses(ledger)).containsExactly(expected);
        assertThat(deployment.lostWrites())
                .filteredOn(write -> write.command().equals("SADD"))
                .extracting(write -> write.args().get(1) + " " + write.isPermitted() + ": " + write.explanation())
                .containsExactly(expected);
    }

    static ClusterNode otherMaster(EmbeddedCluster cluster, ClusterNode master) {
        return cluster.masters().stream()
                .filter(node -> node != master)
                .findFirst()
                .orElseThrow();
    }

    @Test
    void shouldPermitALateWriteOnlyForAPauseAroundThePromotion() {
        try (EmbeddedCluster cluster = TestHooks.injectBug(cluster(1), InjectedBug.SERVES_IN_A_MINORITY)
                .startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
            ClusterNode master = cluster.masterOf("k");
            master.pause();
            master.crash();
            master.restart();
            cluster.clock().advance(ofMinutes(10));
            cluster.await().converged();

            ClusterNode replica = cluster.replicasOf(master).get(0);
            Fault cut = cluster.network().isolate(master);
            master.pause();
            cluster.clock().advance(ofMinutes(1));
            master.resume();
            add(ledger, master, "a");
            cluster.clock().advance(ofMinutes(1));
            add(ledger, master, "b");
            master.pause();
            cluster.clock().advance(ofMinutes(1));
            master.resume();
            cut.close();

            assertLosses(
                    cluster,
                    ledger,
                    "a true: " + replica.name() + " took over before it had received the write",
                    "b false: it was on " + master.name() + ", which was not replaced within the loss window");
            assertThat(cluster.lostWrites().get(1).toString()).contains("(NOT permitted: it was on");
        }
    }

    @Test
    void shouldStartTheWindowAtARestartThatPrecedesThePromotion() {
        try (EmbeddedCluster cluster = TestHooks.injectBug(cluster(1), InjectedBug.SERVES_IN_A_MINORITY)
                .nodeTimeout(ofSeconds(15))
                .startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, LossContract.of(ofSeconds(15)));
            ClusterNode master = cluster.masterOf("k");
            ClusterNode replica = cluster.replicasOf(master).get(0);
            try (Fault cut = cluster.network().isolate(master)) {
                master.crash();
                cluster.clock().advance(ofSeconds(14));
                master.restart();
                assertThat(replica.isMaster()).isFalse();
                cluster.clock().advance(ofSeconds(22)); // Redis may need 1.5 node timeouts
                add(ledger, master, "a");
                cluster.clock().advance(ofSeconds(5));
                add(ledger, master, "b");
            }

            assertLosses(
                    cluster,
                    ledger,
                    "a true: " + replica.name() + " took over before it had received the write",
                    "b false: it was on " + master.name() + ", which was not replaced within the loss window");
        }
    }

    @Test
    void shouldStartTheWindowAtASecondCutThatPrecedesThePromotion() {
        try (EmbeddedCluster cluster = TestHooks.injectBug(cluster(1), InjectedBug.SERVES_IN_A_MINORITY)
                .nodeTimeout(ofSeconds(15))
                .startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, LossContract.of(ofSeconds(15)));
            ClusterNode master = cluster.masterOf("k");
            ClusterNode replica = cluster.replicasOf(master).get(0);
            try (Fault cut = cluster.network().isolate(master, Cut.HOLD)) {
                cluster.await()
                        .until(
                                "FAIL",
                                () -> String.valueOf(replica.execute("CLUSTER", "NODES"))
                                        .contains("master,fail "));
            }
            cluster.clock().advance(Duration.ofMillis(100));
            try (Fault cut = cluster.network().isolate(master, Cut.HOLD)) {
                assertThat(replica.isMaster()).isFalse();
                cluster.clock().advance(ofSeconds(22)); // Redis may need 1.5 node timeouts
                add(ledger, master, "a");
                cluster.clock().advance(ofSeconds(5));
                add(ledger, master, "b");
            }

            assertLosses(
                    cluster,
                    ledger,
                    "a true: " + replica.name() + " took over before it had received the write",
                    "b false: it was on " + master.name() + ", which was not replaced within the loss window");
        }
    }

    @Test
    void shouldKeepTheWindowWhenAFaultBeginsOutsideTheMastersBusLinks() {
        try (EmbeddedCluster cluster = TestHooks.injectBug(cluster(1), InjectedBug.SERVES_IN_A_MINORITY)
                .nodeTimeout(ofSeconds(15))
                .startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, LossContract.of(ofSeconds(15)));
            ClusterNode master = cluster.masterOf("k");
            try (Fault cut = cluster.network().isolate(master, Cut.HOLD)) {
                ClusterNode successor = cluster.await().masterOf("k").isNot(master);
                try (Fault elsewhere = cluster.network()
                                .link(successor, cluster.replicas().get(0))
                                .latency(Duration.ofMillis(1));
                        Fault otherPlane = cluster.network()
                                .linksOf(master)
                                .on(Plane.REPLICATION)
                                .latency(Duration.ofMillis(1))) {
                    cluster.clock().advance(ofSeconds(20));
                    add(ledger, master, "a");
                }
            }

            assertLosses(
                    cluster,
                    ledger,
                    "a false: it was on " + master.name() + ", which was not replaced within the loss window");
        }
    }

    @Test
    void shouldPermitALateWriteWhenAReplicaTookOverInAMinority() {
        try (EmbeddedCluster cluster = cluster(1).startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
            ClusterNode master = cluster.masterOf("k");
            ClusterNode replica = cluster.replicasOf(master).get(0);
            try (Fault cut = cluster.network().isolate(replica)) {
                replica.execute("CLUSTER", "FAILOVER", "TAKEOVER");
                cluster.clock().advance(ofMinutes(1));
                add(ledger, master, "a");
            }

            assertLosses(cluster, ledger, "a true: " + replica.name() + " took over before it had received the write");
        }
    }

    @Test
    void shouldLimitTheWindowOnceTheOtherMastersKnowOfATakeover() {
        try (EmbeddedCluster cluster = TestHooks.injectBug(cluster(1), InjectedBug.SERVES_IN_A_MINORITY)
                .startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
            ClusterNode master = cluster.masterOf("k");
            ClusterNode replica = cluster.replicasOf(master).get(0);
            try (Fault cut = cluster.network().isolate(master)) {
                replica.execute("CLUSTER", "FAILOVER", "TAKEOVER");
                cluster.clock().advance(ofSeconds(1));
                add(ledger, master, "a");
                cluster.clock().advance(ofMinutes(1));
                add(ledger, master, "b");
            }

            assertLosses(
                    cluster,
                    ledger,
                    "a true: " + replica.name() + " took over before it had received the write",
                    "b false: it was on " + master.name() + ", which was not replaced within the loss window");
        }
    }

    @Test
    void shouldNotPermitALateWriteWhenTheReplacedMasterThenCrashes() {
        try (EmbeddedCluster cluster = TestHooks.injectBug(cluster(1), InjectedBug.SERVES_IN_A_MINORITY)
                .startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
            ClusterNode master = cluster.masterOf("k");
            try (Fault cut = cluster.network().isolate(master)) {
                cluster.clock().advance(ofMinutes(1));
                add(ledger, master, "a");
                master.crash();
            }

            assertThat(losses(ledger))
                    .containsExactly(
                            "a false: it was on " + master.name() + ", which was not replaced within the loss window");
        }
    }

    @Test
    void shouldPermitTheWritesToAMasterThatSentinelsHaveReplaced() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .replicas(1)
                .downAfter(NODE_TIMEOUT)
                .recordRequests(true)
                .startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(redis, CONTRACT);
            ClusterNode master = redis.masters().get(0);
            ClusterNode replica = redis.replicas().get(0);
            add(ledger, master, "kept");
            redis.await().replicated();
            try (Fault cut = redis.network().isolate(master)) {
                redis.clock().advance(ofMinutes(2));
                add(ledger, master, "a");
            }

            assertLosses(redis, ledger, "a true: " + replica.name() + " took over before it had received the write");
        }
    }

    @Test
    void shouldNotExcuseAMissingWriteWhenTheRestartedNodeHadPersistedIt() {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config("appendonly", "yes").startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(redis, CONTRACT);
            ClusterNode node = redis.node(0);
            add(ledger, node, "a");
            node.crash();
            node.restart();
            redis.await().converged();
            node.execute("DEL", "k");

            assertThat(losses(ledger))
                    .containsExactly("a false: node-1 executed it, and no failover, restart or migration discarded it");
            assertThat(redis.recordsRequests()).isFalse();
        }
    }

    @Test
    void shouldExplainALossWhenTheRecordingHasOverflowed() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().recordRequests(true).startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(redis, CONTRACT);
            ClusterNode node = redis.node(0);
            add(ledger, node, "a");
            evictWrites(node);
            node.crash();
            node.restart();

            assertThat(redis.lostWrites()).extracting(LostWrite::command).containsOnly("SET");
            assertThat(losses(ledger)).containsExactly("a true: node-1 had not persisted it before its restart");
        }
    }

    @Test
    void shouldJudgeByReceiptsWhenTheArchiveHasOverflowed() {
        try (EmbeddedCluster cluster = TestHooks.injectBug(cluster(1), InjectedBug.SERVES_IN_A_MINORITY)
                .startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(cluster, CONTRACT);
            WriteArchive archive = archiveOf(cluster);
            archive.limitTo(1);
            ClusterNode master = cluster.masterOf("k");
            ClusterNode replica = cluster.replicasOf(master).get(0);
            for (ClusterNode node : List.of(replica, master)) { // must not excuse the later writes
                node.execute("CLUSTER", "FAILOVER", "TAKEOVER");
                cluster.clock().advance(ofSeconds(10));
            }
            try (Fault cut = cluster.network().isolate(master)) {
                add(ledger, master, "a");
                cluster.clock().advance(ofMinutes(1));
                add(ledger, master, "b");
                evictWrites(master);
            }
            cluster.await().converged();

            assertThat(archive.horizonNs()).isNotEqualTo(Long.MIN_VALUE);
            assertThat(losses(ledger))
                    .containsExactly(
                            "a true: " + replica.name() + " took over before it had received the write",
                            "b false: it was on " + master.name() + ", which was not replaced within the loss window");
        }
    }

    @Test
    void shouldJudgeOnlyEvictedWritesByTheirReceipts() {
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().config("appendonly", "yes").startStepped(1)) {
            WriteLedger ledger = WriteLedger.of(redis, CONTRACT);
            archiveOf(redis).limitTo(1);
            ClusterNode node = redis.node(0);
            add(ledger, node, "a");
            evictWrites(node);
            redis.clock().advance(ofSeconds(1));
            add(ledger, node, "b");
            node.crash();
            node.restart();
            redis.await().converged();
            node.execute("DEL", "k");

            assertThat(losses(ledger))
                    .containsExactly(
                            "a true: node-1 had not persisted it before its restart",
                            "b false: node-1 executed it, and no failover, restart or migration discarded it");
        }
    }

    private static void evictWrites(ClusterNode node) {
        for (int i = 0; i < 12_000; i++) {
            node.execute("SET", "{k}other", "x".repeat(200));
        }
    }

    private static WriteArchive archiveOf(RedisDeployment deployment) {
        return Handles.deployment(deployment)
                .launcher()
                .requests()
                .recordingSwitch()
                .start()
                .archiveWrites();
    }

    /** Tests can share a deployment and each create a ledger, so the deployment must not retain what a ledger keeps. */
    @Test
    void shouldReleaseTheArchiveWhenNoLedgerRefersToIt() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(1)) {
            WriteLedger.of(redis, CONTRACT);
            WeakReference<Object> archive = new WeakReference<>(archiveOf(redis));
            for (int i = 0; i < 100 && archive.get() != null; i++) {
                System.gc();
            }
            assertThat(archive.get()).isNull();
        }
    }
}
