package io.clusterjar.api.resharding;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Fault;
import io.clusterjar.ServerVersion;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A {@code move} that has been healed leaves no slot open, even if a master refuses writes for good. */
class RefusedMoveTest {
    private static final List<String> KEYS = List.of("{b}1", "{b}2", "{b}3", "{b}4");

    /** Returns a cluster whose first node has the keys. */
    private static EmbeddedCluster start(ServerVersion version) {
        EmbeddedCluster cluster = EmbeddedCluster.builder()
                .version(version)
                .replicas(1)
                .minReplicasToWrite(1)
                .recordRequests(true)
                .startStepped(1);
        KEYS.forEach(key -> cluster.client().execute("SET", key, "new", "EX", "1000"));
        return cluster;
    }

    private static void moveToSecondNode(EmbeddedCluster cluster) {
        Fault move = cluster.inject(FaultSpec.parse("move node-2 from=0"));
        cluster.clock().advance(Duration.ofSeconds(1));
        move.close();
        cluster.await().until("the repair", () -> !move.isActive());
        cluster.await().replicated();

        assertThat(cluster.masterOf("b")).isEqualTo(cluster.node(1));
        for (String key : KEYS) {
            assertThat(cluster.node(1).execute("GET", key)).isEqualTo("new");
            assertThat((Long) cluster.node(1).execute("TTL", key)).isBetween(900L, 1000L);
        }
        assertThat(cluster.nodes())
                .filteredOn(node -> node.keyCount() > 0)
                .containsExactly(cluster.node(1), cluster.node(4));
        assertThat(cluster.lostWrites()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "REDIS_7_2,  0, min-replicas-to-write, 2, NOREPLICAS",
        "VALKEY_8_1, 1, min-replicas-to-write, 2, NOREPLICAS",
        "REDIS_8_8,  1, maxmemory,             1, OOM"
    })
    void shouldFinishWhenTheSourceOrTheTargetRefusesWrites(
            ServerVersion version, int index, String parameter, String value, String error) {
        try (EmbeddedCluster cluster = start(version)) {
            ClusterNode refusing = cluster.node(index);
            refusing.execute("CONFIG", "SET", parameter, value);

            moveToSecondNode(cluster);

            assertThatThrownBy(() -> refusing.execute("SET", index == 0 ? "k2" : "b", "1"))
                    .hasMessageContaining(error);
        }
    }

    /** The second winner of two elections in one shard can end like this: with keys, but without slots or replicas. */
    @Test
    void shouldDropAStaleCopyWhenItsMasterHasNoReplica() {
        try (EmbeddedCluster cluster = start(ServerVersion.VALKEY_8_1)) {
            ClusterNode stale = cluster.addMaster();
            String slot = Integer.toString(EmbeddedCluster.slotOf("b"));
            stale.execute("CONFIG", "SET", "min-replicas-to-write", "0");
            stale.execute(
                    "CLUSTER", "SETSLOT", slot, "IMPORTING", cluster.node(0).id());
            String key = KEYS.get(0);
            String[] address = stale.address().split(":");
            cluster.client().set(key, "old");
            cluster.client().execute("MIGRATE", address[0], address[1], key, "0", "1000", "COPY");
            cluster.client().execute("SET", key, "new", "EX", "1000");
            assertThat(stale.keyCount()).isOne();
            stale.execute("CLUSTER", "SETSLOT", slot, "STABLE");
            stale.execute("CONFIG", "SET", "min-replicas-to-write", "1");

            moveToSecondNode(cluster);
        }
    }
}
