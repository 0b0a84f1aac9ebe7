package io.clusterjar.edge;

import static io.clusterjar.edge.EdgeEvent.Type.CLUSTER_DOWN;
import static io.clusterjar.edge.EdgeEvent.Type.CLUSTER_UP;
import static io.clusterjar.edge.EdgeEvent.Type.DISK_FAILED;
import static io.clusterjar.edge.EdgeEvent.Type.DISK_OK;
import static io.clusterjar.edge.EdgeEvent.Type.FAILOVER;
import static io.clusterjar.edge.EdgeEvent.Type.LINK_DOWN;
import static io.clusterjar.edge.EdgeEvent.Type.LINK_UP;
import static io.clusterjar.edge.EdgeEvent.Type.NODE_STARTED;
import static io.clusterjar.edge.EdgeEvent.Type.NODE_STOPPED;
import static io.clusterjar.edge.EdgeEvent.Type.ROLE_CHANGED;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.RedisDeployment;
import io.clusterjar.edge.internal.machine.Machine;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

/** Checks the health and the events of a machine through the failures of its nodes. */
class EdgeHealthTest {
    private final RecordedEvents events = new RecordedEvents();

    @TempDir
    Path directory;

    private EdgeRedisBuilder builder() {
        return EdgeRedis.builder(directory).name("shop").listener(events);
    }

    private EdgeRedisBuilder replicaOf(EmbeddedRedis central) {
        return builder().replicaOf(Upstream.at("127.0.0.1", central.port()));
    }

    /** Returns a machine that has one node of a deployment, and no supervisor. */
    private Machine machineOf(RedisDeployment deployment, ClusterNode node) {
        Machine machine = new Machine(builder().settings(), deployment, List.of(node));
        machine.startMonitoring();
        return machine;
    }

    private static ClusterNode nodeOf(EdgeRedis edge) {
        return edge.machine().nodeHandles().get(0);
    }

    /** Leaves a replica's data in the directory, and stops the central server. */
    private void synchroniseAndGoOffline(EmbeddedRedis central) throws InterruptedException {
        central.initialMaster().execute("SET", "price", "3");
        try (EdgeRedis edge = replicaOf(central).start()) {
            events.next(LINK_UP);
            assertThat(edge.health()).hasToString("ready");
        }
        central.initialMaster().crash();
    }

    @Test
    void shouldBeReadyFromStartUntilClose() {
        EdgeRedis edge = builder().bind("127.0.0.1").start();
        int port = edge.port();
        try (edge) {
            assertThat(edge.health()).hasToString("ready");
            assertThat(edge.health().replicatedDataAge()).isEmpty();
        }
        assertThat(edge.health()).hasToString("not live: shop is closed");
        assertThat(CapturedLog.lines())
                .containsExactly(
                        "INFO shop node-1: started on 127.0.0.1:" + port + " as a master, with 0 keys",
                        "INFO shop node-1: is shutting down");
    }

    @Tag("slow")
    @Test
    void shouldStayReadyAndAgeWhileAReplicaIsOffline() throws Exception {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EdgeRedis edge = replicaOf(central).start()) {
            events.next(LINK_UP);
            central.initialMaster().crash();

            assertThat(events.next(LINK_DOWN).message()).startsWith("lost the link to its master 127.0.0.1:");
            assertThat(edge.health().isReady()).isTrue();
            assertThat(edge.health().reasons()).singleElement().asString().contains("node-1: the link to its master");

            edge.machine().handle().clock().advance(Duration.ofSeconds(100));
            assertThat(edge.health().replicatedDataAge().orElseThrow()).isGreaterThanOrEqualTo(Duration.ofSeconds(100));

            central.initialMaster().restart();
            events.next(LINK_UP);
            assertThat(edge.health()).hasToString("ready");
            assertThat(edge.health().replicatedDataAge().orElseThrow()).isLessThan(Duration.ofSeconds(100));
        }
    }

    @Test
    void shouldNotBeReadyBeforeTheFirstSynchronisation() throws Exception {
        try (EmbeddedRedis central = EmbeddedRedis.builder().password("secret").start();
                EdgeRedis edge = builder()
                        .replicaOf(Upstream.at("127.0.0.1", central.port()).password("wrong"))
                        .start()) {
            assertThat(events.next(LINK_DOWN).message()).contains("WRONGPASS");
            assertThat(edge.health().toString()).startsWith("not ready: node-1: has not synchronised");
            assertThat(edge.health().replicatedDataAge()).isEmpty();
        }
    }

    @Test
    void shouldKnowTheAgeAfterARestartWhileOffline() throws Exception {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            synchroniseAndGoOffline(central);
            long offlineSinceMs = System.currentTimeMillis();
            try (EdgeRedis edge = replicaOf(central).start()) {
                assertThat(edge.health().isReady()).isTrue();
                assertThat(edge.health().replicatedDataAge()).isPresent();
            }
            Files.writeString(lastSyncFile(), "time-ms=" + (offlineSinceMs - 7_200_000) + " had-keys=true\n");
            try (EdgeRedis edge = replicaOf(central).start()) {
                assertThat(edge.health().replicatedDataAge().orElseThrow().toHours())
                        .isEqualTo(2);
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepAgingWhenTheClockIsBehindTheLastSynchronisation() throws Exception {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            synchroniseAndGoOffline(central);
            Files.writeString(lastSyncFile(), "time-ms=99999999999999 had-keys=true\n");
            try (EdgeRedis edge = replicaOf(central).start()) {
                edge.machine().handle().clock().advance(Duration.ofSeconds(20));
                assertThat(edge.health().replicatedDataAge().orElseThrow())
                        .isGreaterThanOrEqualTo(Duration.ofSeconds(20));
            }
        }
    }

    @Test
    void shouldNotBeReadyOfflineWhenTheDataOrItsAgeIsLost() throws Exception {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            synchroniseAndGoOffline(central);
            String intact = Files.readString(lastSyncFile());
            Files.writeString(lastSyncFile(), "\0\0");
            try (EdgeRedis edge = replicaOf(central).start()) {
                assertThat(events.next(DISK_FAILED).message()).contains("last-sync is damaged");
                assertThat(edge.health().isReady()).isFalse();
            }
            try (Stream<Path> files = Files.walk(directory.resolve("node-1"))) {
                for (Path file : files.filter(Files::isRegularFile).toList()) {
                    Files.delete(file);
                }
            }
            Files.writeString(lastSyncFile(), intact);
            try (EdgeRedis edge = replicaOf(central).start()) {
                assertThat(edge.health().isReady()).isFalse();
                assertThat(edge.health().replicatedDataAge()).isEmpty();
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldForgetTheAgeWhenAReplicaBecomesAMaster() throws Exception {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            synchroniseAndGoOffline(central);
            try (EdgeRedis edge = replicaOf(central).start()) {
                nodeOf(edge).execute("REPLICAOF", "NO", "ONE");
                assertThat(events.next(ROLE_CHANGED).message()).startsWith("is now a master; it was a replica of");
                assertThat(edge.health().replicatedDataAge()).isEmpty();
            }
            assertThat(lastSyncFile()).doesNotExist();
        }
    }

    private Path lastSyncFile() {
        return directory.resolve("node-1").resolve("last-sync");
    }

    @Test
    @Tag("slow")
    void shouldBeLiveButNotReadyWhileTheAofCannotBeWritten() throws Exception {
        try (EdgeRedis edge = builder().config("appendfsync", "everysec").start()) {
            edge.client().set("a", "0");
            Fault full = nodeOf(edge).disk().full();
            // A write that fits into the padding of the AOF is executed, and its outcome is unknown.
            String largerThanThePadding = "x".repeat(1 << 20);
            assertThatThrownBy(() -> edge.client().set("a", largerThanThePadding))
                    .hasMessageStartingWith("MISCONF");

            assertThat(events.next(DISK_FAILED).message()).isEqualTo("cannot write the AOF: No space left on device");
            assertThat(edge.health()).hasToString("not ready: node-1: cannot write the AOF: No space left on device");

            full.close();
            events.next(DISK_OK);
            assertThat(edge.health()).hasToString("ready");
        }
    }

    @Test
    void shouldBeLiveButNotReadyWhileANodeIsStopped() throws Exception {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .config("appendonly", "yes")
                        .config("appendfsync", "always")
                        .start();
                Machine machine = machineOf(redis, redis.initialMaster())) {
            ClusterNode node = redis.initialMaster();
            Fault full = node.disk().full();
            assertThatThrownBy(() -> node.execute("SET", "a", "1")).isInstanceOf(RuntimeException.class);

            assertThat(events.next(NODE_STOPPED).message()).contains("No space left on device");
            assertThat(machine.monitor().health().toString())
                    .startsWith("not ready: node-1: is stopped: ")
                    .contains("No space left on device");

            full.close();
            node.restart();
            assertThat(events.next(NODE_STARTED).message()).startsWith("restarted on");
            assertThat(machine.monitor().health()).hasToString("ready");
        }
    }

    @Test
    void shouldReportAFailoverAndAClusterThatIsDown() throws Exception {
        try (EmbeddedCluster cluster =
                EmbeddedCluster.builder().masters(3).replicas(1).startStepped(1)) {
            ClusterNode replica = cluster.replicas().get(0);
            try (Machine machine = machineOf(cluster, replica)) {
                events.next(CLUSTER_UP);
                replica.master().orElseThrow().crash();
                cluster.await().node(replica).isMaster();
                cluster.clock().advance(Duration.ofSeconds(10));
                assertThat(events.next(FAILOVER).node()).contains(replica.name());
                assertThat(machine.monitor().health()).hasToString("ready");

                cluster.nodes().stream()
                        .filter(node -> node.isRunning() && !node.equals(replica))
                        .forEach(ClusterNode::crash);
                cluster.await().node(replica).isClusterDown();
                cluster.clock().advance(Duration.ofSeconds(1));
                assertThat(machine.monitor().health())
                        .hasToString("not ready: " + replica.name() + ": the cluster is down");
                events.next(CLUSTER_DOWN);
            }
        }
    }

    @Test
    void shouldReportTheResultOfABackup(@TempDir Path backups) throws Exception {
        try (EdgeRedis edge = builder().start()) {
            Path file = backups.resolve("shop.rdb");
            edge.backup(file);
            assertThat(events.next(EdgeEvent.Type.BACKUP)).hasToString("shop: wrote a backup to " + file);

            assertThatThrownBy(() -> edge.backup(file.resolve("inside-a-file"))).isInstanceOf(RuntimeException.class);
            assertThat(events.next(EdgeEvent.Type.BACKUP).level()).isEqualTo(System.Logger.Level.WARNING);
        }
    }

    @Test
    @Tag("slow")
    void shouldAnswerWhileAReplicaLoadsASnapshot() throws Exception {
        try (EmbeddedRedis central = EmbeddedRedis.builder().start();
                EdgeRedis edge = replicaOf(central).start()) {
            events.next(LINK_UP);
            Fault loading = nodeOf(edge).holdLoading(LoadCause.FULL_SYNC);
            edge.machine()
                    .handle()
                    .await()
                    .untilAsserted(() ->
                            assertThat(edge.health().toString()).startsWith("not ready: node-1: is loading its data"));
            loading.close();
            edge.machine()
                    .handle()
                    .await()
                    .untilAsserted(() -> assertThat(edge.health()).hasToString("ready"));
        }
    }

    @Test
    @Tag("slow")
    void shouldAnswerWhileAScriptRuns() {
        try (EdgeRedis edge = builder().config("busy-reply-threshold", "1").start();
                Jedis jedis = new Jedis("127.0.0.1", edge.port(), 60_000)) {
            CompletableFuture<Object> script = CompletableFuture.supplyAsync(() -> jedis.eval("while true do end"));
            edge.machine()
                    .handle()
                    .await()
                    .untilAsserted(() -> assertThat(edge.health())
                            .hasToString(
                                    "not ready: node-1: is running a script for longer than busy-reply-threshold"));
            nodeOf(edge).execute("SCRIPT", "KILL");
            assertThatThrownBy(script::join).hasMessageContaining("killed");
        }
    }

    @Test
    @Tag("slow")
    void shouldAnswerWhileTheEventLoopIsBlocked() {
        try (EdgeRedis edge = builder().start()) {
            edge.machine()
                    .deployment()
                    .atSafepoint(() -> CompletableFuture.runAsync(() -> {
                                while (edge.health().isReady()) {
                                    LockSupport.parkNanos(10_000_000);
                                }
                            })
                            .thenRun(() -> assertThat(edge.health().toString())
                                    .startsWith("not ready: the event loop has not"))
                            .join());
        }
    }
}
