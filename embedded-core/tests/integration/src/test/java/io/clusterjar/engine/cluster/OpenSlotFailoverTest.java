package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.ServerVersion;
import java.time.Duration;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Tests where the source of an open slot sends clients after the target has failed over. */
class OpenSlotFailoverTest {
    private static final String KEY = "b";
    private static final String SLOT = "3300";

    @ParameterizedTest
    @EnumSource(names = {"VALKEY_8_1", "VALKEY_9_1"})
    void shouldRedirectAMigrationToTheWinnerOfAFailoverAsValkey(ServerVersion version) {
        try (EmbeddedCluster cluster = startWithOpenSlot(version)) {
            ClusterNode winner = crashTarget(cluster);

            assertAsks(cluster, winner);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7_2", "REDIS_7_4", "REDIS_8_8"})
    void shouldKeepTheOldTargetOfAMigrationAfterAFailoverAsRedis(ServerVersion version) {
        try (EmbeddedCluster cluster = startWithOpenSlot(version)) {
            crashTarget(cluster);

            assertAsks(cluster, cluster.node(1));
        }
    }

    @ParameterizedTest
    @EnumSource(names = "VALKEY_9_1")
    void shouldRedirectAMigrationWhenOnlyTheOldTargetReportsTheFailoverAsValkey(ServerVersion version) {
        try (EmbeddedCluster cluster = startWithOpenSlot(version)) {
            ClusterNode winner = failOverBehindACut(cluster);

            assertAsks(cluster, winner);
        }
    }

    @ParameterizedTest
    @EnumSource(names = {"REDIS_7_2", "REDIS_7_4", "REDIS_8_8"})
    void shouldKeepTheOldTargetWhenOnlyItReportsTheFailoverAsRedis(ServerVersion version) {
        try (EmbeddedCluster cluster = startWithOpenSlot(version)) {
            failOverBehindACut(cluster);

            assertAsks(cluster, cluster.node(1));
        }
    }

    /** Starts a cluster in which node 0 migrates the slot to node 1. */
    private static EmbeddedCluster startWithOpenSlot(ServerVersion version) {
        EmbeddedCluster cluster =
                EmbeddedCluster.builder().version(version).replicas(1).startStepped(1);
        cluster.node(1)
                .execute(
                        "CLUSTER", "SETSLOT", SLOT, "IMPORTING", cluster.node(0).id());
        cluster.node(0)
                .execute(
                        "CLUSTER", "SETSLOT", SLOT, "MIGRATING", cluster.node(1).id());
        cluster.clock().advance(Duration.ofSeconds(1));
        return cluster;
    }

    private static ClusterNode crashTarget(EmbeddedCluster cluster) {
        ClusterNode winner = cluster.replicasOf(cluster.node(1)).get(0);
        cluster.node(1).crash();
        return awaitPromotion(cluster, winner);
    }

    private static ClusterNode failOverBehindACut(EmbeddedCluster cluster) {
        ClusterNode winner = cluster.replicasOf(cluster.node(1)).get(0);
        cluster.network().partition(cluster.node(0), winner);
        winner.execute("CLUSTER", "FAILOVER");
        return awaitPromotion(cluster, winner);
    }

    /** Waits until the source has learned that {@code winner} is a master. */
    private static ClusterNode awaitPromotion(EmbeddedCluster cluster, ClusterNode winner) {
        cluster.await()
                .fastForward()
                .until(
                        "the source lists the winner as a master",
                        () -> String.valueOf(cluster.node(0).execute("CLUSTER", "NODES"))
                                .lines()
                                .anyMatch(line -> line.startsWith(winner.id()) && line.contains(" master")));
        return winner;
    }

    private static void assertAsks(EmbeddedCluster cluster, ClusterNode target) {
        ClusterNode source = cluster.node(0);
        assertThat(String.valueOf(source.execute("CLUSTER", "NODES"))).contains("[" + SLOT + "->-" + target.id() + "]");
        cluster.await().fastForward().until("the source serves requests", source::isClusterOk);
        assertThatThrownBy(() -> source.execute("GET", KEY))
                .hasMessageContaining("ASK " + SLOT + " " + target.address());
    }
}
