package io.clusterjar.engine.persistence;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.CrashMode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.NodeState;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import java.io.IOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class AppendOnlyFileTest {
    private static final long SEED = 3;

    private static EmbeddedRedisBuilder withAof(String fsync) {
        return EmbeddedRedis.builder().config("appendonly", "yes").config("appendfsync", fsync);
    }

    private static String info(ClusterNode node, String field) {
        return String.valueOf(node.execute("INFO", "persistence"))
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .map(line -> line.substring(field.length() + 1))
                .findFirst()
                .orElse("none");
    }

    @ParameterizedTest
    @ValueSource(strings = {"always", "everysec", "no"})
    void shouldKeepEveryWriteWhenKilled(String fsync) {
        try (EmbeddedRedis redis = withAof(fsync).startStepped(SEED);
                LocalClient client = redis.client()) {
            ClusterNode node = redis.initialMaster();
            client.execute("SET", "k", "v");
            client.execute("RPUSH", "list", "a", "b");
            client.execute("MULTI");
            client.execute("INCR", "n");
            client.execute("INCR", "n");
            client.execute("EXEC");
            node.crash();
            node.restart();
            assertThat(node.execute("GET", "k")).isEqualTo("v");
            assertThat(node.execute("GET", "n")).isEqualTo("2");
            assertThat(node.execute("LRANGE", "list", "0", "-1")).isEqualTo(List.of("a", "b"));
            assertThat(info(node, "aof_enabled")).isEqualTo("1");
        }
    }

    /** As in Redis, a write that is propagated only to replicas is lost at restart. */
    @Test
    void shouldHonourSetReplInScripts() {
        try (EmbeddedRedis redis = withAof("always").startStepped(SEED)) {
            ClusterNode node = redis.initialMaster();
            node.execute(
                    "EVAL",
                    "redis.set_repl(redis.REPL_AOF) redis.call('set', 'a', 1) redis.set_repl(redis.REPL_REPLICA) "
                            + "redis.call('set', 'b', 1) redis.set_repl(redis.REPL_ALL) redis.call('set', 'c', 1) "
                            + "redis.set_repl(redis.REPL_NONE) redis.call('set', 'd', 1)",
                    "0");
            assertThat(node.execute("MGET", "a", "b", "c", "d")).isEqualTo(List.of("1", "1", "1", "1"));
            node.crash();
            node.restart();
            assertThat(node.execute("MGET", "a", "b", "c", "d")).isEqualTo(Arrays.asList("1", null, "1", null));
        }
    }

    @Test
    void shouldNotAppendReplicaOnlyCommands() {
        try (EmbeddedRedis redis = withAof("always").replicas(1).startStepped(SEED)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "k", "v");
            String before = info(node, "aof_current_size");
            node.execute("PUBLISH", "channel", "message");
            node.execute("SPUBLISH", "channel", "message");
            node.execute("DEBUG", "REPLICATE", "SET", "k", "other");
            redis.await().replicated();
            assertThat(redis.node("node-2").execute("GET", "k")).isEqualTo("other");
            assertThat(info(node, "aof_current_size")).isEqualTo(before);
        }
    }

    @Test
    void shouldKeepAcknowledgedWritesAfterPowerLossWhenFsyncIsAlways() {
        try (EmbeddedRedis redis = withAof("always").startStepped(SEED)) {
            ClusterNode node = redis.initialMaster();
            try (LocalClient client = node.client()) {
                client.execute("SET", "first", "1");
            }
            node.execute("SET", "second", "2");
            node.crash(CrashMode.POWER_LOSS);
            node.restart();
            assertThat(node.execute("MGET", "first", "second")).isEqualTo(List.of("1", "2"));
        }
    }

    @Test
    void shouldLoseASecondAtMostWhenPowerWasLostAndFsyncIsEverySecond() {
        try (EmbeddedRedis redis = withAof("everysec").startStepped(SEED)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "synced", "1");
            redis.clock().advance(Duration.ofMillis(10));
            node.execute("SET", "old", "1");
            redis.clock().advance(Duration.ofMillis(1100));
            node.execute("SET", "new", "1");
            redis.clock().advance(Duration.ofMillis(10));
            node.crash(CrashMode.POWER_LOSS);
            node.restart();
            assertThat(node.execute("EXISTS", "synced", "old")).isEqualTo(2L);
            assertThat(node.execute("EXISTS", "new")).isEqualTo(0L);
        }
    }

    @Test
    void shouldFsyncWritesOfTheKilledProcessAfterRestart() {
        try (EmbeddedRedis redis = withAof("everysec").startStepped(SEED)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "first", "1");
            redis.clock().advance(Duration.ofMillis(10));
            node.execute("SET", "second", "1");
            node.crash();
            node.restart();
            redis.clock().advance(Duration.ofSeconds(2));
            node.crash(CrashMode.POWER_LOSS);
            node.restart();
            assertThat(node.execute("EXISTS", "first", "second")).isEqualTo(2L);
        }
    }

    @Test
    void shouldRestoreAllDataWhenTheDirectoryIsReopened(@TempDir Path directory) {
        EmbeddedClusterBuilder builder = EmbeddedCluster.builder()
                .masters(3)
                .replicas(1)
                .config("appendonly", "yes")
                .config("appendfsync", "always")
                .directory(directory);
        for (int run = 0; run < 3; run++) {
            try (EmbeddedCluster cluster = builder.start();
                    LocalClient client = cluster.client()) {
                for (int i = 0; i < 30; i++) {
                    assertThat(client.execute("INCR", "key:" + i)).isEqualTo(run + 1L);
                }
                cluster.await().replicated();
                cluster.nodes().forEach(ClusterNode::crash); // No node shuts down cleanly.
            }
        }
    }

    @Test
    void shouldAppendTheReplicationStreamOnAReplica() {
        try (EmbeddedRedis redis = withAof("always").replicas(1).startStepped(SEED)) {
            ClusterNode replica = redis.node("node-2");
            redis.initialMaster().execute("SET", "k", "v");
            redis.initialMaster().execute("SELECT", "0");
            redis.await().replicated();
            redis.clock().advance(Duration.ofSeconds(2));
            redis.initialMaster().execute("INCR", "n");
            redis.await().replicated();
            assertThat(info(replica, "aof_rewrite_in_progress")).isEqualTo("0");
            redis.initialMaster().crash();
            replica.crash();
            replica.restart();
            assertThat(replica.execute("MGET", "k", "n")).isEqualTo(List.of("v", "1"));
        }
    }

    @Test
    void shouldEnableAndDisableAofAtRuntime() {
        try (EmbeddedRedis redis = EmbeddedRedis.builder().startStepped(SEED)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "before", "1");
            assertThat(node.execute("CONFIG", "SET", "appendonly", "yes")).isEqualTo("OK");
            node.execute("SET", "during", "1");
            redis.clock().advance(Duration.ofSeconds(1));
            node.execute("SET", "after", "1");
            assertThat(node.execute("DEBUG", "LOADAOF")).isEqualTo("OK");
            assertThat(node.execute("DBSIZE")).isEqualTo(3L);

            assertThat(node.execute("CONFIG", "SET", "appendonly", "no")).isEqualTo("OK");
            node.execute("SET", "unlogged", "1");
            assertThat(node.execute("DEBUG", "LOADAOF")).isEqualTo("OK");
            assertThat(node.execute("DBSIZE")).isEqualTo(3L);

            node.execute("CONFIG", "SET", "appendonly", "yes");
            node.execute("SET", "again", "1");
            redis.clock().advance(Duration.ofSeconds(1));
            node.execute("DEBUG", "LOADAOF");
            assertThat(node.execute("DBSIZE")).isEqualTo(4L);
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void shouldKeepAllDataWhenStoppedDuringTheInitialRewrite(String preamble) {
        try (EmbeddedRedis redis =
                withAof("everysec").config("aof-use-rdb-preamble", preamble).startStepped(SEED)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "k", "old");
            node.execute("CONFIG", "SET", "appendonly", "no");
            node.execute("SET", "k", "new");
            Fault slow = node.disk().slow(Duration.ofMinutes(1));
            node.execute("CONFIG", "SET", "appendonly", "yes");
            node.execute("SET", "k2", "v");
            slow.close();
            node.restart();
            assertThat(node.execute("MGET", "k", "k2")).isEqualTo(List.of("new", "v"));
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no"})
    void shouldBeShorterWhenItWasRewritten(String preamble) {
        try (EmbeddedRedis redis = withAof("everysec")
                        .config("aof-use-rdb-preamble", preamble)
                        .config("auto-aof-rewrite-min-size", "20000")
                        .startStepped(SEED);
                LocalClient client = redis.client()) {
            ClusterNode node = redis.initialMaster();
            for (int i = 0; i < 100; i++) {
                node.execute("INCR", "n");
            }
            redis.clock().advance(Duration.ofMillis(1));
            long before = Long.parseLong(info(node, "aof_current_size"));
            assertThat(client.execute("BGREWRITEAOF")).isEqualTo("Background append only file rewriting started");
            node.execute("INCR", "n");
            redis.clock().advance(Duration.ofSeconds(1));
            long after = Long.parseLong(info(node, "aof_current_size"));
            assertThat(after).isLessThan(before / 2);
            assertThat(info(node, "aof_rewrites")).isEqualTo("1");

            for (int i = 0; i < 1000; i++) { // Triggers an automatic rewrite.
                node.execute("INCR", "n");
            }
            redis.clock().advance(Duration.ofSeconds(3));
            assertThat(info(node, "aof_rewrites")).isEqualTo("2");
            assertThat(Long.parseLong(info(node, "aof_current_size"))).isLessThan(before);
            node.crash();
            node.restart();
            assertThat(node.execute("GET", "n")).isEqualTo("1101");
        }
    }

    @Test
    void shouldRejectWritesWhileTheDiskIsFull() {
        try (EmbeddedRedis redis = withAof("everysec").startStepped(SEED)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "k", "v");
            try (Fault full = node.disk().full()) {
                assertThat(full.isActive()).isTrue();
                // As in Redis, the error is detected after the reply.
                assertThat(node.execute("SET", "k", "answered")).isEqualTo("OK");
                redis.clock().advance(Duration.ofMillis(1));
                String misconf = "MISCONF Errors writing to the AOF file: No space left on device";
                assertThatThrownBy(() -> node.execute("SET", "k", "refused")).hasMessageContaining(misconf);
                assertThatThrownBy(() -> node.execute("PING")).hasMessageContaining(misconf);
                assertThatThrownBy(() -> node.execute("EVAL", "return redis.call('SET', 'k', 'refused')", "0"))
                        .hasMessageContaining(misconf);
                assertThat(node.execute("GET", "k")).isEqualTo("answered");
                assertThat(info(node, "aof_last_write_status")).isEqualTo("err");
            }
            redis.clock().advance(Duration.ofSeconds(1));
            assertThat(node.execute("SET", "k2", "taken")).isEqualTo("OK");
            assertThat(info(node, "aof_last_write_status")).isEqualTo("ok");
            redis.clock().advance(Duration.ofMillis(1));
            node.crash();
            node.restart();
            assertThat(node.execute("MGET", "k", "k2")).isEqualTo(List.of("answered", "taken"));
        }
    }

    @Test
    void shouldRejectWritesWhileFsyncFails() {
        try (EmbeddedRedis redis = withAof("everysec").startStepped(SEED)) {
            ClusterNode node = redis.initialMaster();
            try (Fault failing = node.disk().failFsync()) {
                assertThat(failing.isActive()).isTrue();
                node.execute("SET", "k", "v");
                redis.clock().advance(Duration.ofSeconds(1));
                assertThatThrownBy(() -> node.execute("SET", "k", "refused"))
                        .hasMessageContaining("MISCONF Errors writing to the AOF file: Input/output error");
                assertThat(info(node, "aof_last_write_status")).isEqualTo("err");
            }
            redis.clock().advance(Duration.ofSeconds(2));
            assertThat(node.execute("SET", "k", "taken")).isEqualTo("OK");
            assertThat(info(node, "aof_last_write_status")).isEqualTo("ok");
        }
    }

    @Test
    void shouldExitWhenAWriteFailsAndFsyncIsAlways() {
        try (EmbeddedRedis redis = withAof("always").startStepped(SEED)) {
            ClusterNode node = redis.initialMaster();
            node.execute("SET", "k", "v");
            node.disk().full();
            assertThatThrownBy(() -> node.execute("SET", "k", "lost")).hasMessageContaining("No space left on device");
            redis.clock().advance(Duration.ofMillis(1));
            assertThat(node.state()).isEqualTo(NodeState.DOWN);
            redis.healAll();
            if (!node.isRunning()) {
                node.restart();
            }
            assertThat(node.execute("GET", "k")).isEqualTo("v");
        }
    }

    @Test
    void shouldReplyOnlyAfterFsync() {
        try (EmbeddedRedis redis = withAof("always").startStepped(SEED);
                LocalClient client = redis.initialMaster().client()) {
            redis.initialMaster().disk().slow(Duration.ofSeconds(3));
            long startMs = redis.clock().now().toEpochMilli();
            client.execute("SET", "k", "v");
            assertThat(redis.clock().now().toEpochMilli() - startMs).isBetween(3000L, 3100L);
        }
    }

    /** A slow disk delays only the caller that wrote to that node. */
    @Test
    void shouldNotBlockOtherNodesWhenAnInProcessCallWaitsForFsync(@TempDir Path directory) {
        try (EmbeddedRedis redis =
                withAof("always").replicas(1).directory(directory).start()) {
            ClusterNode slow = redis.initialMaster();
            ClusterNode other = redis.node("node-2");
            slow.disk().slow(Duration.ofMillis(300));
            redis.clock().freeze();
            CompletableFuture<Object> reply = CompletableFuture.supplyAsync(() -> slow.execute("SET", "k", "v"));
            redis.await().until("it is written", () -> slow.keyCount() == 1);

            assertThat(other.execute("PING")).isEqualTo("PONG");
            assertThat(slow.state()).isEqualTo(NodeState.RUNNING);
            assertThat(reply).isNotDone();

            redis.clock().advance(Duration.ofMillis(400));
            assertThat(reply.join()).isEqualTo("OK");
        }
    }

    @Test
    void shouldFailAnInProcessCallWhenKilledBeforeFsync(@TempDir Path directory) {
        try (EmbeddedRedis redis = withAof("always").directory(directory).start()) {
            ClusterNode node = redis.initialMaster();
            node.disk().slow(Duration.ofSeconds(30));
            CompletableFuture<Object> reply = CompletableFuture.supplyAsync(() -> node.execute("SET", "k", "v"));
            redis.await().until("it is written", () -> node.keyCount() == 1);
            node.crash();
            assertThatThrownBy(reply::join).hasMessageContaining("is down");
        }
    }

    @Test
    void shouldSupportWaitAof() {
        try (EmbeddedRedis redis = withAof("everysec").replicas(1).startStepped(SEED);
                LocalClient client = redis.initialMaster().client()) {
            redis.clock().advance(Duration.ofSeconds(3));
            client.execute("SET", "k", "v");
            assertThat(client.execute("WAITAOF", "1", "1", "5000")).isEqualTo(List.of(1L, 1L));
            client.execute("CONFIG", "SET", "appendonly", "no");
            assertThatThrownBy(() -> client.execute("WAITAOF", "1", "0", "0"))
                    .hasMessageContaining(
                            "ERR WAITAOF cannot be used when numlocal is set but appendonly is disabled.");
        }
    }

    /** The clock is frozen, so that no timer wakes the node. */
    @Test
    void shouldResumeThePipelineAfterWaitAof() throws IOException {
        try (EmbeddedRedis redis = withAof("always").start();
                Socket socket = new Socket(
                        redis.initialMaster().host(), redis.initialMaster().port());
                RespClient client = new RespClient(socket)) {
            redis.clock().freeze();
            String requests = "SET k v\r\nWAITAOF 1 0 0\r\nGET k\r\n";
            socket.getOutputStream().write(requests.getBytes(StandardCharsets.US_ASCII));
            List<String> replies =
                    Stream.generate(client::read).limit(3).map(RespText::show).toList();
            assertThat(replies).containsExactly("+OK\\r\\n", "*2\\r\\n:1\\r\\n:0\\r\\n", "$1\\r\\nv\\r\\n");
        }
    }

    @Test
    void shouldDiscardTheAofWhenReset() {
        try (EmbeddedRedis redis = withAof("always").startStepped(SEED)) {
            redis.initialMaster().execute("SET", "k", "v");
            redis.reset();
            redis.initialMaster().execute("SET", "k2", "v");
            redis.initialMaster().crash();
            redis.initialMaster().restart();
            assertThat(redis.initialMaster().execute("KEYS", "*")).isEqualTo(List.of("k2"));
            redis.initialMaster().restartWithoutData();
            assertThat(redis.initialMaster().execute("DBSIZE")).isEqualTo(0L);
        }
    }

    @Test
    void shouldUseTheFileLayoutOfRedis(@TempDir Path directory) throws Exception {
        try (EmbeddedRedis redis = withAof("always").directory(directory).start()) {
            redis.initialMaster().execute("SET", "k", "v");
            redis.initialMaster().execute("BGREWRITEAOF");
            redis.await()
                    .until(
                            "the log is rewritten",
                            () -> info(redis.initialMaster(), "aof_rewrite_in_progress")
                                    .equals("0"));
        }
        Path folder = directory.resolve("node-1").resolve("appendonlydir");
        try (Stream<Path> files = Files.list(folder)) {
            assertThat(files.map(file -> file.getFileName().toString()))
                    .containsExactlyInAnyOrder(
                            "appendonly.aof.2.base.rdb", "appendonly.aof.2.incr.aof", "appendonly.aof.manifest");
        }
        assertThat(folder.resolve("appendonly.aof.manifest"))
                .hasContent(
                        "file appendonly.aof.2.base.rdb seq 2 type b\nfile appendonly.aof.2.incr.aof seq 2 type i\n");
    }
}
