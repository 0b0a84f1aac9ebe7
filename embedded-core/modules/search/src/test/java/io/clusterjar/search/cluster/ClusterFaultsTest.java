package io.clusterjar.search.cluster;

import static io.clusterjar.search.cluster.Shop.assertComplete;
import static io.clusterjar.search.cluster.Shop.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AtomicReshardStep;
import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.OldAddress;
import io.clusterjar.Plane;
import io.clusterjar.ReshardStep;
import io.clusterjar.Resharding;
import io.clusterjar.ServerVersion;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Search while shards fail and slots move. */
class ClusterFaultsTest {
    private static final String COUNT = "FT.SEARCH items * LIMIT 0 0";

    @Test
    void shouldTimeOutAndRecoverWhenPartitionHidesShard() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder())) {
            ClusterNode asked = cluster.masters().get(0);
            ClusterNode hidden = cluster.masters().get(1);
            assertComplete(asked);
            Fault partition = cluster.network().partition(asked, hidden, Cut.BLACKHOLE);

            assertThatThrownBy(() -> run(asked, COUNT))
                    .hasMessageContaining("CLUSTERDOWN The shard at " + hidden.address() + " did not answer in time");
            assertComplete(cluster.masters().get(2));

            partition.close();
            assertComplete(asked);
        }
    }

    @Test
    void shouldFailAtOnceAndThenFollowFailover() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder())) {
            ClusterNode old = cluster.masterOf(Shop.SHARED);
            ClusterNode asked = otherMaster(cluster);
            assertComplete(asked);
            old.crash();

            assertThatThrownBy(() -> run(asked, COUNT)).hasMessageContaining(old.address() + " cannot be reached");

            cluster.await().masterOf(Shop.SHARED).isNot(old);
            old.restart();
            cluster.await().converged();
            cluster.nodes().forEach(Shop::assertComplete);
        }
    }

    @Test
    void shouldReportDefinitionThatMissedShardAndCompleteItOnRepeat() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder())) {
            ClusterNode asked = cluster.masters().get(0);
            Fault partition =
                    cluster.network().partition(asked, cluster.masters().get(1), Cut.RESET);
            String create = "FT.CREATE more SCHEMA n NUMERIC";

            assertThatThrownBy(() -> run(asked, create)).hasMessageContaining("CLUSTERDOWN The shard at");
            partition.close();
            assertThatThrownBy(() -> run(asked, "FT.SEARCH more *")).hasMessageContaining("No such index more");
            assertThatThrownBy(() -> run(asked, create)).hasMessageContaining("Index already exists");

            assertThat(run(asked, "FT.SEARCH more * LIMIT 0 0")).isEqualTo(List.of((long) Shop.ITEMS));
        }
    }

    @Test
    void shouldCoverEachKeyOnceAtEveryStepOfResharding() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder())) {
            Resharding resharding = cluster.reshard(Shop.SHARED).to(otherMaster(cluster), ReshardStep.OPENED);
            for (ReshardStep step : ReshardStep.values()) {
                if (step != ReshardStep.OPENED) {
                    resharding.advanceTo(step);
                }
                cluster.nodes().forEach(Shop::assertComplete);
            }
            resharding.close();
            cluster.nodes().forEach(Shop::assertComplete);
        }
    }

    @Test
    void shouldCountKeyOnceWhileSourceAndTargetBothHaveIt() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder())) {
            ClusterNode source = cluster.masterOf(Shop.SHARED);
            ClusterNode target = otherMaster(cluster);
            Resharding resharding = cluster.reshard(Shop.SHARED).to(target, ReshardStep.OPENED);
            try (var client = source.client()) {
                client.execute("MIGRATE", target.host(), "" + target.port(), Shop.key(0), "0", "1000", "COPY");
            }

            assertThat(cluster.masters().stream()
                            .mapToLong(ClusterNode::keyCount)
                            .sum())
                    .isEqualTo(Shop.ITEMS + 1);
            assertThat(resharding.keysMoved()).isZero();
            cluster.nodes().forEach(Shop::assertComplete);
        }
    }

    @Test
    void shouldAnswerWhenTargetOfMigratingSlotDoesNotImportIt() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder())) {
            ClusterNode target = otherMaster(cluster);
            int slot = EmbeddedCluster.slotOf(Shop.SHARED);
            run(cluster.masterOf(Shop.SHARED), "CLUSTER SETSLOT " + slot + " MIGRATING " + target.id());

            assertComplete(target);
        }
    }

    @Test
    void shouldRefuseQueryWhileTwoMastersClaimSlot() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder().replicas(0).nodeTimeout(Duration.ofSeconds(10)))) {
            ClusterNode rival = otherMaster(cluster);
            cluster.network().isolate(rival, Cut.BLACKHOLE.on(Plane.BUS));
            run(rival, "CLUSTER SETSLOT " + EmbeddedCluster.slotOf(Shop.SHARED) + " NODE " + rival.id());

            assertThatThrownBy(() -> run(rival, COUNT)).hasMessageContaining("TRYAGAIN");
        }
    }

    @ParameterizedTest
    @EnumSource(AtomicReshardStep.class)
    void shouldCoverEachKeyOnceDuringAtomicMigration(AtomicReshardStep step) {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder().version(ServerVersion.REDIS_8_8))) {
            ClusterNode target = otherMaster(cluster);
            Fault held = cluster.reshard(Shop.SHARED).atomically().to(target, step);
            assertComplete(target);

            held.close();
            cluster.await().converged();
            cluster.nodes().forEach(Shop::assertComplete);
        }
    }

    @Test
    void shouldCoverEachKeyOnceAfterAtomicMigrationOfValkey() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder().version(ServerVersion.VALKEY_9_1))) {
            cluster.reshard(Shop.SHARED).atomically().to(otherMaster(cluster));
            cluster.await().converged();
            cluster.await().replicated();

            cluster.nodes().forEach(Shop::assertComplete);
        }
    }

    @Test
    void shouldCreateIndexAfterMasterLostPowerAndReturned() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder().replicas(0))) {
            ClusterNode asked = cluster.masters().get(0);
            assertComplete(asked);
            cluster.masters().get(1).crash(CrashMode.POWER_LOSS).close();
            cluster.await().converged();

            assertThat(run(asked, "FT.CREATE more SCHEMA n NUMERIC")).isEqualTo("OK");
        }
    }

    @Test
    void shouldUseRenamedCommandsAndStartAfreshAfterReset() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder().config("rename-command", "FT.TAGVALS TAGS"));
                var client = cluster.client()) {
            cluster.reset();
            Shop.fill(client);

            assertThat((List<?>) client.execute("TAGS", "items", "colour")).hasSize(7);
            cluster.masters().forEach(Shop::assertComplete);
        }
    }

    @Test
    void shouldNeedRepeatedCreateWhenMasterJoinsLater() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder())) {
            ClusterNode old = cluster.masters().get(0);
            ClusterNode late = cluster.addMaster();
            assertComplete(old);
            cluster.reshard(Shop.SHARED).to(late);
            cluster.await().converged();

            assertThatThrownBy(() -> run(old, COUNT)).hasMessageContaining("No such index items");
            assertThatThrownBy(() -> run(old, Shop.CREATE)).hasMessageContaining("Index already exists");

            cluster.masters().forEach(Shop::assertComplete);
        }
    }

    @Test
    void shouldFollowMasterToNewAddress() {
        try (EmbeddedCluster cluster = Shop.start(Shop.builder()
                .replicas(0)
                .config("appendonly", "yes")
                .config("appendfsync", "always")
                .nodeTimeout(Duration.ofSeconds(2)))) {
            ClusterNode asked = cluster.masters().get(0);
            assertComplete(asked);

            cluster.masters().get(1).restartAtNewAddress(OldAddress.SILENT);
            cluster.await().converged();

            cluster.nodes().forEach(Shop::assertComplete);
        }
    }

    @Tag("slow")
    @Test
    void shouldReachShardsWithTlsAndPassword() {
        try (EmbeddedCluster cluster = Shop.builder().tls().password("secret").start();
                var client = cluster.client()) {
            Shop.fill(client);

            cluster.masters().forEach(Shop::assertComplete);
        }
    }

    private static ClusterNode otherMaster(EmbeddedCluster cluster) {
        ClusterNode owner = cluster.masterOf(Shop.SHARED);
        return cluster.masters().stream()
                .filter(node -> !node.equals(owner))
                .findFirst()
                .orElseThrow();
    }
}
