package io.clusterjar;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.net.Socket;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Operations on all data must not silently cover only the part that one deployment holds. */
@Tag("slow")
class OutsideNodesTest {
    @TempDir
    Path directory;

    private static EmbeddedCluster member() {
        return EmbeddedCluster.builder()
                .unformed(1)
                .openBus()
                .recordRequests(true)
                .start();
    }

    private static void join(EmbeddedCluster local, EmbeddedCluster remote) {
        local.node(0)
                .execute("CLUSTER", "MEET", "127.0.0.1", "" + remote.node(0).port());
        local.await().clusterOk();
        remote.await().clusterOk();
    }

    private void assertExportRefused(RedisDeployment deployment, ClusterNode outside) {
        assertThatThrownBy(() -> deployment.exportData(directory.resolve("dump.rdb")))
                .isInstanceOf(ClusterjarException.class)
                .hasMessageContaining(outside.address() + " is outside this deployment");
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldRefuseTheExportWhenAnotherDeploymentOwnsSlots() {
        try (EmbeddedCluster local = member();
                EmbeddedCluster remote = member()) {
            local.node(0).execute("CLUSTER", "ADDSLOTSRANGE", "0", "8191");
            remote.node(0).execute("CLUSTER", "ADDSLOTSRANGE", "8192", "16383");
            join(local, remote);

            assertExportRefused(local, remote.node(0));
            assertThat(local.lostWrites().isComplete()).isFalse();
        }
    }

    @Test
    void shouldRefuseTheExportWhenASlotIsMigratingToAnotherDeployment() {
        try (EmbeddedCluster local = member();
                EmbeddedCluster remote = member()) {
            local.node(0).execute("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            join(local, remote);
            local.await()
                    .untilAsserted(() -> local.node(0)
                            .execute(
                                    "CLUSTER",
                                    "SETSLOT",
                                    "0",
                                    "MIGRATING",
                                    remote.node(0).id()));

            assertExportRefused(local, remote.node(0));
        }
    }

    @Test
    void shouldExportAReplicaOfAnOutsideMasterWhetherItsLinkIsUpOrDown() {
        Path file = directory.resolve("dump.rdb");
        try (EmbeddedRedis local = EmbeddedRedis.builder().start()) {
            ClusterNode replica = local.initialMaster();
            try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
                central.initialMaster().execute("SET", "price", "7");
                replica.execute("REPLICAOF", "127.0.0.1", "" + central.port());
                local.await()
                        .untilAsserted(() ->
                                assertThat(replica.execute("GET", "price")).isEqualTo("7"));
                local.exportData(file);
                assertPriceIn(file);
            }
            local.await()
                    .untilAsserted(() -> assertThat((String) replica.execute("INFO", "replication"))
                            .contains("master_link_status:down"));
            local.exportData(file);
            assertPriceIn(file);
        }
    }

    private static void assertPriceIn(Path file) {
        try (EmbeddedRedis copy = EmbeddedRedis.builder().initialData(file).start()) {
            assertThat(copy.initialMaster().execute("GET", "price")).isEqualTo("7");
        }
    }

    @Test
    void shouldRefuseTheExportOfAReplicaThatHasNeverSynchronised() {
        try (EmbeddedRedis local = EmbeddedRedis.builder().start();
                EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            central.initialMaster().pause();
            local.initialMaster().execute("REPLICAOF", "127.0.0.1", "" + central.port());

            assertThatThrownBy(() -> local.exportData(directory.resolve("dump.rdb")))
                    .isInstanceOf(ClusterjarException.class)
                    .hasMessageContaining("node-1 has no keys and is not in sync with its master");
            assertThat(directory).isEmptyDirectory();
        }
    }

    @Test
    void shouldWaitForAnOutsideReplicaAndNotListItsWritesAsLost() {
        try (EmbeddedCluster local = member();
                EmbeddedCluster remote = member()) {
            ClusterNode master = local.node(0);
            master.execute("CLUSTER", "ADDSLOTSRANGE", "0", "16383");
            join(local, remote);
            remote.node(0).execute("CLUSTER", "REPLICATE", master.id());
            local.await()
                    .until(
                            "the replica is online",
                            () -> String.valueOf(master.execute("INFO", "replication"))
                                    .contains("state=online"));

            Fault cut = local.network().allLinks().cut(CutMode.BLACKHOLE);
            master.execute("SET", "k", "1");
            assertThat(local.isReplicated()).isFalse();
            cut.close();
            local.await().replicated();
            assertThat(remote.node(0).keyCount()).isEqualTo(1);
            local.exportData(directory.resolve("dump.rdb"));

            master.crash();
            assertThat(local.lostWrites()).isEmpty();
            assertThat(local.lostWrites().isComplete()).isFalse();
        }
    }

    @Test
    void shouldNotBeReplicatedWhileAnOutsideReplicaSynchronises() throws IOException {
        try (EmbeddedCluster local = member();
                Socket replica = new Socket("127.0.0.1", local.node(0).port())) {
            replica.getOutputStream().write("REPLCONF capa eof\r\n".getBytes(UTF_8));
            assertThat(replica.getInputStream().readNBytes(5)).asString(UTF_8).isEqualTo("+OK\r\n");
            replica.getOutputStream().write("PSYNC ? -1\r\n".getBytes(UTF_8));
            local.await()
                    .untilAsserted(() -> assertThat((String) local.node(0).execute("INFO", "replication"))
                            .contains("state=online"));

            assertThat(local.isReplicated()).isFalse();
        }
    }

    @Test
    void shouldRefuseTheExportWhenAShardReplicatesAnOutsideMaster() {
        try (EmbeddedRedis local = EmbeddedRedis.builder().masters(2).start();
                EmbeddedRedis remote = EmbeddedRedis.builder().start()) {
            remote.node(0).execute("SET", "k", "1");
            local.node(1).execute("REPLICAOF", "127.0.0.1", "" + remote.port());
            local.await()
                    .until(
                            "the replica is linked",
                            () -> String.valueOf(local.node(1).execute("INFO", "replication"))
                                    .contains("master_link_status:up"));

            assertExportRefused(local, remote.node(0));
        }
    }
}
