package io.clusterjar.api.versions;

import static io.clusterjar.ServerVersion.REDIS_7_2;
import static io.clusterjar.ServerVersion.REDIS_7_4;
import static io.clusterjar.ServerVersion.REDIS_8_8;
import static io.clusterjar.ServerVersion.VALKEY_8_1;
import static io.clusterjar.ServerVersion.VALKEY_9_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.AtomicReshardStep;
import io.clusterjar.AtomicResharding;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.RollingUpgrade;
import io.clusterjar.ServerVersion;
import io.clusterjar.UpgradeStep;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The steps and refusals of a rolling upgrade, in virtual time. */
class RollingUpgradeTest {
    private static final int KEYS = 30;

    private static EmbeddedClusterBuilder builder(ServerVersion version) {
        return EmbeddedCluster.builder().replicas(1).version(version);
    }

    private static EmbeddedCluster startWithKeys(EmbeddedClusterBuilder builder) {
        EmbeddedCluster cluster = builder.startStepped(1);
        try (LocalClient client = cluster.client()) {
            for (int i = 0; i < KEYS; i++) {
                client.execute("SET", "key:" + i, "value");
            }
        }
        return cluster;
    }

    private static void assertAllKeysAndOnly(EmbeddedCluster cluster, ServerVersion version) {
        cluster.await().converged();
        assertThat(cluster.nodes())
                .allMatch(ClusterNode::isRunning)
                .extracting(ClusterNode::version)
                .containsOnly(version);
        assertThat(cluster.masters().stream().mapToLong(ClusterNode::keyCount).sum())
                .isEqualTo(KEYS);
    }

    @Test
    void shouldHoldAtEachStep() {
        try (EmbeddedCluster cluster = startWithKeys(builder(REDIS_7_2))) {
            try (RollingUpgrade upgrade = cluster.rollingUpgrade(VALKEY_9_1, UpgradeStep.REPLICAS_UPGRADED)) {
                assertThat(cluster.masters()).extracting(ClusterNode::version).containsOnly(REDIS_7_2);
                assertThat(cluster.replicas()).extracting(ClusterNode::version).containsOnly(VALKEY_9_1);

                upgrade.advanceTo(UpgradeStep.FIRST_FAILED_OVER);
                assertThat(cluster.masters())
                        .extracting(ClusterNode::version)
                        .containsExactly(REDIS_7_2, REDIS_7_2, VALKEY_9_1);
                assertThatThrownBy(() -> upgrade.advanceTo(UpgradeStep.REPLICAS_UPGRADED))
                        .isInstanceOf(IllegalArgumentException.class);

                upgrade.advanceTo(UpgradeStep.ALL_FAILED_OVER);
                assertThat(cluster.masters()).extracting(ClusterNode::version).containsOnly(VALKEY_9_1);
                assertThat(cluster.replicas()).extracting(ClusterNode::version).containsOnly(REDIS_7_2);
            }
            assertAllKeysAndOnly(cluster, VALKEY_9_1);
        }
    }

    @Test
    void shouldUpgradeRepeatedlyWithSeveralReplicasAndAnEmptyMaster() {
        try (EmbeddedCluster cluster =
                startWithKeys(builder(REDIS_7_2).replicas(2).config("cluster-allow-replica-migration", "no"))) {
            cluster.addMaster();

            cluster.rollingUpgrade(VALKEY_8_1);
            cluster.rollingUpgrade(REDIS_7_4);
            cluster.rollingUpgrade(REDIS_8_8);
            cluster.addReplica(cluster.masterOf("key:1"));

            assertAllKeysAndOnly(cluster, REDIS_8_8);
        }
    }

    @Test
    void shouldAbandonTheUpgradeOnReset() {
        try (EmbeddedCluster cluster = startWithKeys(builder(REDIS_7_2).config("appendonly", "yes"));
                RollingUpgrade upgrade = cluster.rollingUpgrade(VALKEY_9_1, UpgradeStep.FIRST_FAILED_OVER)) {
            cluster.reset();
            cluster.node(3).restart();

            assertThat(upgrade.isActive()).isFalse();
            assertThat(cluster.nodes()).extracting(ClusterNode::version).containsOnly(REDIS_7_2);
            assertThat(cluster.masters())
                    .containsExactlyElementsOf(cluster.nodes().subList(0, 3));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "3600 1"})
    void shouldRollBackWhenTheNewVersionCannotReadTheOldOne(String savePoints) {
        try (EmbeddedCluster cluster = startWithKeys(builder(REDIS_8_8).config("save", savePoints))) {
            assertThatThrownBy(() -> cluster.rollingUpgrade(VALKEY_9_1))
                    .hasMessageStartingWith("Cannot upgrade to valkey-9.1: node-4 ")
                    .hasMessageContaining(
                            savePoints.isEmpty() ? "cannot replicate from node-1 (redis-8.8)" : "RDB format version");

            assertAllKeysAndOnly(cluster, REDIS_8_8);
        }
    }

    @Test
    void shouldAbandonTheUpgradeWhenItIsRolledBack() {
        try (EmbeddedCluster cluster = startWithKeys(builder(REDIS_7_2))) {
            try (RollingUpgrade upgrade = cluster.rollingUpgrade(VALKEY_8_1, UpgradeStep.FIRST_FAILED_OVER)) {
                cluster.rollingUpgrade(REDIS_7_2);
                assertThat(upgrade.isActive()).isFalse();
            }
            assertAllKeysAndOnly(cluster, REDIS_7_2);
        }
    }

    @Test
    void shouldRefuseToRollBackWhenAReplicaHasIgnoredANewCommand() {
        try (EmbeddedCluster cluster = startWithKeys(builder(REDIS_7_2));
                LocalClient client = cluster.client()) {
            var _ = cluster.rollingUpgrade(VALKEY_9_1, UpgradeStep.ALL_FAILED_OVER);
            client.execute("HSETEX", "h", "EX", "600", "FIELDS", "1", "a", "1");
            cluster.await().replicated();

            assertThatThrownBy(() -> cluster.rollingUpgrade(REDIS_7_2)).hasMessageContaining("would lose writes");

            assertThat(client.execute("HGET", "h", "a")).isEqualTo("1");
        }
    }

    @Test
    void shouldRefuseDuringAnAtomicMigration() {
        try (EmbeddedCluster cluster = startWithKeys(builder(VALKEY_9_1));
                AtomicResharding held =
                        cluster.reshard("b").atomically().to(cluster.node(1), AtomicReshardStep.COPIED)) {
            assertThatThrownBy(() -> cluster.rollingUpgrade(REDIS_8_8)).hasMessageContaining("is migrating slots");
            assertThat(held.isActive()).isTrue();
        }
    }

    @Test
    void shouldNameBothVersionsWhenAnAtomicMigrationCrossesThem() {
        try (EmbeddedCluster cluster = builder(REDIS_8_8).replicas(0).startStepped(1)) {
            cluster.node(1).restartAs(VALKEY_9_1);

            assertThatThrownBy(() -> cluster.reshard("b").atomically().to(cluster.node(1)))
                    .hasMessageContaining("from node-1 (redis-8.8) to node-2 (valkey-9.1)");
        }
    }

    @Test
    void shouldRefuseWhenAMasterHasNoReplica() {
        try (EmbeddedCluster cluster = startWithKeys(builder(REDIS_7_2).replicas(0))) {
            assertThatThrownBy(() -> cluster.rollingUpgrade(REDIS_7_4)).hasMessageContaining("node-1 has no replica");

            assertAllKeysAndOnly(cluster, REDIS_7_2);
        }
    }

    @Test
    void shouldResumeAfterANodeWasDown() {
        try (EmbeddedCluster cluster = startWithKeys(builder(REDIS_7_2))) {
            RollingUpgrade upgrade = cluster.rollingUpgrade(REDIS_8_8, UpgradeStep.REPLICAS_UPGRADED);
            Fault crash = cluster.node(4).crash();
            assertThatThrownBy(upgrade::close).hasMessageContaining("node-5 is down");

            crash.close();
            upgrade.close();

            assertAllKeysAndOnly(cluster, REDIS_8_8);
        }
    }
}
