package io.clusterjar.rediscli;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.LocalClient;
import io.clusterjar.ReshardStep;
import io.clusterjar.SlotRange;
import io.clusterjar.testing.CountingClients;
import io.clusterjar.testing.RedisCli;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Runs {@code redis-cli --cluster} subcommands while clients write. No write may be lost or duplicated, and
 * {@code check} must pass afterwards. {@code cluster.RedisCliTest} covers {@code create}.
 */
class RedisCliSubcommandsTest {
    private EmbeddedCluster cluster;
    private CountingClients clients;

    @BeforeEach
    void start() {
        RedisCli.binary(); // Skips the test if redis-cli is missing.
        cluster = EmbeddedCluster.builder().masters(3).replicas(1).start();
        clients = new CountingClients(cluster.node(0).address());
    }

    @AfterEach
    void close() {
        if (clients != null) {
            clients.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    private String tool(String subcommand, String... args) {
        return RedisCli.cluster(subcommand, cluster.node(0).address(), args);
    }

    /** Checks that every acknowledged write was applied once, and that {@code check} passes. */
    private void assertConsistent() {
        long before = clients.writes();
        cluster.await().until("clients still write", () -> clients.writes() > before);
        clients.stopAndCheck();
        cluster.await().converged();
        assertThat(tool("check"))
                .contains("[OK] All nodes agree about slots configuration.")
                .contains("[OK] All 16384 slots covered.")
                .doesNotContain("WARNING", "ERR")
                .endsWith("exit 0");
    }

    private static int slots(ClusterNode node) {
        return node.slots().stream().mapToInt(SlotRange::count).sum();
    }

    @Test
    void shouldRunCheckAndInfo() {
        assertThat(tool("info"))
                .contains("[OK] " + clients.counters() + " keys in 3 masters.")
                .endsWith("exit 0");
        assertThat(tool("check", "--cluster-search-multiple-owners")).endsWith("exit 0");
        assertConsistent();
    }

    @Test
    void shouldFixOpenSlots() {
        ClusterNode source = cluster.masterOf("counter0");
        ClusterNode target = cluster.masters().stream()
                .filter(node -> node != source)
                .findFirst()
                .orElseThrow();
        cluster.reshard("counter0").to(target, ReshardStep.HALF_MOVED);
        cluster.reshard("counter1").to(target, ReshardStep.ALL_MOVED);
        assertThat(tool("check")).contains("[WARNING] Node " + source.address() + " has slots in migrating state");

        assertThat(tool("fix", "--cluster-yes")).endsWith("exit 0");

        assertConsistent();
    }

    @Test
    void shouldCoverAnUnassignedSlot() {
        clients.stopAndCheck(); // A cluster with an unassigned slot rejects all writes.
        String slot = Integer.toString(EmbeddedCluster.slotOf("counter0"));
        cluster.masters().forEach(master -> master.execute("CLUSTER", "DELSLOTS", slot));
        cluster.replicas().forEach(replica -> replica.execute("CLUSTER", "DELSLOTS", slot));
        assertThat(tool("check")).contains("[ERR] Not all 16384 slots are covered by nodes.");

        assertThat(tool("fix", "--cluster-yes"))
                .contains("Covering slot " + slot)
                .endsWith("exit 0");

        cluster.await().converged();
        clients.stopAndCheck();
        assertThat(tool("check")).endsWith("exit 0");
    }

    @Test
    void shouldReshardFromAll() {
        ClusterNode target = cluster.node(1);
        assertThat(tool(
                        "reshard",
                        "--cluster-from",
                        "all",
                        "--cluster-to",
                        target.id(),
                        "--cluster-slots",
                        "400",
                        "--cluster-yes"))
                .endsWith("exit 0");
        assertThat(slots(target)).isEqualTo(5462 + 400);
        assertConsistent();
    }

    @Test
    void shouldRebalanceByWeightsAndToEmptyMasters() {
        ClusterNode empty = cluster.addMaster();
        List<String> before = cluster.masters().stream().map(ClusterNode::id).toList();
        assertThat(tool(
                        "rebalance",
                        "--cluster-use-empty-masters",
                        "--cluster-pipeline",
                        "100",
                        "--cluster-weight",
                        before.get(0) + "=12",
                        before.get(1) + "=12",
                        before.get(2) + "=12",
                        empty.id() + "=1"))
                .endsWith("exit 0");
        assertThat(slots(empty)).isBetween(440, 445);
        assertConsistent();
    }

    /** Returns a running cluster node that is not a member of the cluster. */
    private ClusterNode unjoinedNode() {
        ClusterNode node = cluster.addMaster();
        String known = node.id();
        node.execute("CLUSTER", "RESET", "HARD");
        cluster.nodes().stream()
                .filter(other -> other != node)
                .forEach(other -> other.execute("CLUSTER", "FORGET", known));
        return node;
    }

    @Test
    void shouldAddAMasterWithFunctionsAndAReplicaAndDeleteThem() {
        String library = "#!lua name=mylib\nredis.register_function('f', function() return 7 end)";
        cluster.masters().forEach(master -> master.execute("FUNCTION", "LOAD", library));
        String entryAddress = cluster.node(0).address();
        ClusterNode master = unjoinedNode();

        assertThat(RedisCli.cluster("add-node", master.address(), entryAddress)).endsWith("exit 0");
        assertThat(master.execute("FCALL", "f", "0")).isEqualTo(7L);
        cluster.await().converged();
        ClusterNode replica = unjoinedNode();
        assertThat(RedisCli.cluster(
                        "add-node",
                        replica.address(),
                        entryAddress,
                        "--cluster-slave",
                        "--cluster-master-id",
                        master.id()))
                .endsWith("exit 0");
        cluster.await().node(replica).isReplicaOf(master);
        cluster.await()
                .until(
                        "all have heard of it",
                        () -> cluster.nodes().stream()
                                .allMatch(node -> String.valueOf(node.execute("CLUSTER", "NODES"))
                                        .contains(replica.id())));

        assertThat(tool("del-node", replica.id())).endsWith("exit 0");
        assertThat(tool("del-node", master.id())).endsWith("exit 0");
        cluster.removeNode(replica); // del-node leaves the nodes running.
        cluster.removeNode(master);
        assertConsistent();
    }

    @Test
    void shouldCallEachNodeAndSetTheTimeout() {
        assertThat(tool("call", "CONFIG", "SET", "maxmemory-samples", "7")).endsWith("exit 0");
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(String.valueOf(node.execute("CONFIG", "GET", "maxmemory-samples")))
                        .contains("7"));
        assertThat(tool("call", "ROLE", "--cluster-only-replicas"))
                .contains("slave")
                .doesNotContain("master\n");
        tool("set-timeout", "7000");
        assertThat(cluster.nodes())
                .allSatisfy(node -> assertThat(String.valueOf(node.execute("CONFIG", "GET", "cluster-node-timeout")))
                        .contains("7000"));
        assertConsistent();
    }

    @Test
    void shouldImportFromAStandaloneServer() {
        try (EmbeddedRedis old = EmbeddedRedis.builder().start();
                LocalClient source = old.node(0).client();
                LocalClient all = cluster.client()) {
            for (int i = 0; i < 100; i++) {
                source.set("old" + i, "value" + i);
            }
            source.execute("RPUSH", "list", "a", "b");
            assertThat(tool("import", "--cluster-from", old.node(0).address(), "--cluster-copy"))
                    .endsWith("exit 0");
            assertThat(source.get("old7")).isEqualTo("value7");
            assertThat(tool("import", "--cluster-from", old.node(0).address(), "--cluster-replace"))
                    .endsWith("exit 0");
            assertThat(old.node(0).keyCount()).isZero();
            for (int i = 0; i < 100; i++) {
                assertThat(all.get("old" + i)).isEqualTo("value" + i);
            }
            assertThat(all.execute("LRANGE", "list", "0", "-1")).isEqualTo(List.of("a", "b"));
        }
        assertConsistent();
    }

    @Test
    void shouldBackUpEveryMaster(@TempDir Path directory) throws IOException {
        assertThat(tool("backup", directory.toString())).endsWith("exit 0");
        try (Stream<Path> files = Files.list(directory)) {
            assertThat(files.map(file -> file.getFileName().toString()).sorted().collect(Collectors.toList()))
                    .hasSize(4)
                    .contains("nodes.json");
        }
        assertConsistent();
    }
}
