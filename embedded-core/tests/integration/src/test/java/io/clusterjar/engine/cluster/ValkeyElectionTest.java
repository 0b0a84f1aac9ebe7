package io.clusterjar.engine.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.Cut;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.Plane;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.cluster.VirtualTimeNodes.Node;
import io.clusterjar.engine.profile.ServerProfile;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests who wins an election of Valkey 9.1, and how soon, in virtual time. */
class ValkeyElectionTest {
    private static final long POLL_MS = 10;

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5})
    void shouldKeepTheKeysWhenAnEmptyReplicaIsCloserThanTheOneWithData(long seed) {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .version(ServerVersion.VALKEY_9_1)
                .replicas(2)
                .nodeTimeout(Duration.ofSeconds(1))
                .config("cluster-replica-validity-factor", "0")
                .startStepped(seed)) {
            ClusterNode master = cluster.masterOf("cart");
            master.execute("SET", "cart", "book");
            cluster.await().replicated();
            ClusterNode full = cluster.replicasOf(master).get(0);
            ClusterNode empty = cluster.replicasOf(master).get(1);
            cluster.network().partition(master, empty, Cut.BLACKHOLE.on(Plane.REPLICATION));
            empty.crash();
            empty.restart();
            cluster.network().linksOf(full).on(Plane.BUS).latency(Duration.ofMillis(80));
            cluster.clock().advance(Duration.ofSeconds(3));
            assertThat(empty.keyCount()).isZero();

            master.crash();
            cluster.clock().advance(Duration.ofSeconds(8));

            assertThat(full.execute("GET", "cart")).isEqualTo("book");
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"false, 0, 120", "true, 490, 1120"})
    void shouldSkipTheDelayOnlyWhenEverySiblingReportsTheFailure(boolean siblingIsDown, long minMs, long maxMs) {
        try (VirtualTimeNodes cluster =
                VirtualTimeNodes.cluster(ServerProfile.VALKEY_9_1, 3, 2, "cluster-node-timeout=15000")) {
            Node master = cluster.nodes.get(0);
            master.call("SET b 1");
            cluster.run(1000);
            List<Node> replicas = replicasOf(cluster, master);
            if (siblingIsDown) {
                replicas.get(1).crash();
            }

            assertThat(electionMs(cluster, master, replicas.get(0))).isBetween(minMs, maxMs);
        }
    }

    /** The limit is ten node timeouts, the default of {@code cluster-replica-validity-factor}. */
    @ParameterizedTest
    @CsvSource({"10000, 190, 420", "40000, 0, 20"})
    void shouldWaitForAnotherShardOnlyWhenItFailedRecently(long downMs, long minMs, long maxMs) {
        try (VirtualTimeNodes cluster =
                VirtualTimeNodes.cluster(ServerProfile.VALKEY_9_1, 5, 1, "cluster-node-timeout=3000")) {
            cluster.run(1000);
            List<Node> masters = cluster.nodes.stream()
                    .filter(Node::isMaster)
                    .sorted(Comparator.comparing(node -> node.call("CLUSTER MYSHARDID")))
                    .toList();
            Node replica = replicasOf(cluster, masters.get(1)).get(0);
            replicasOf(cluster, masters.get(0)).forEach(Node::crash);
            masters.get(0).crash();
            cluster.run(downMs);

            assertThat(electionMs(cluster, masters.get(1), replica)).isBetween(minMs, maxMs);
        }
    }

    /** Returns the replicas in the order of their IDs, which is their rank at equal offsets. */
    private static List<Node> replicasOf(VirtualTimeNodes cluster, Node master) {
        String replicas = master.call("CLUSTER REPLICAS " + master.id());
        return cluster.nodes.stream()
                .filter(node -> !node.isMaster() && replicas.contains(node.id()))
                .sorted(Comparator.comparing(Node::id))
                .toList();
    }

    /** Crashes the master, and returns the time from the replica's FAIL flag to its promotion. */
    private static long electionMs(VirtualTimeNodes cluster, Node master, Node replica) {
        String id = master.id();
        VirtualTimeNodes.Client client = replica.client();
        master.crash();
        long elapsedMs = 0;
        for (long totalMs = 0; totalMs < 60_000 && !replica.isMaster(); totalMs += POLL_MS) {
            if (client.call("CLUSTER NODES").lines().anyMatch(line -> line.startsWith(id) && line.contains(",fail "))) {
                elapsedMs += POLL_MS;
            }
            cluster.run(POLL_MS);
        }
        assertThat(replica.isMaster()).isTrue();
        return elapsedMs;
    }
}
