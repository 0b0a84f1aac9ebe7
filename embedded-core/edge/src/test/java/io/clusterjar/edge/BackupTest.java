package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

class BackupTest {
    private static final int ACCOUNTS = 10_000;
    /** Each account is a balance of 100, padded so that Chronicle stores it off the heap. */
    private static final String FILL =
            "for i = 1, ARGV[1] do redis.call('SET', 'account:' .. i, string.format('%-99d', 100)) end";

    private static final String TRANSFER = """
            for i = 1, 20 do
              local n = redis.call('INCR', 'transfers')
              for account, amount in ipairs({-1, 1}) do
                local key = 'account:' .. ((n * 7919 + account * 4999) % ARGV[1] + 1)
                redis.call('SET', key, string.format('%-99d', redis.call('GET', key) + amount))
              end
            end""";
    private static final String TOTAL = """
            local sum = 0
            for i = 1, ARGV[1] do sum = sum + redis.call('GET', 'account:' .. i) end
            return tostring(sum)""";

    @TempDir
    Path directory;

    private EdgeRedisBuilder builder(String name, boolean chronicle) {
        EdgeRedisBuilder builder = EdgeRedis.builder(directory.resolve(name)).config("appendfsync", "no");
        return chronicle ? builder.chronicle(ACCOUNTS, 100) : builder;
    }

    private Path file() {
        return directory.resolve("backups").resolve("shop.rdb");
    }

    private static Object run(EdgeRedis edge, String script) {
        return edge.client().execute("EVAL", script, "0", "" + ACCOUNTS);
    }

    private static ClusterNode node(EdgeRedis edge) {
        return edge.machine().nodeHandles().get(0);
    }

    /** Restarts the node, after which Chronicle has no value on the heap. */
    private EdgeRedis startWithAccounts(boolean chronicle) {
        try (EdgeRedis edge = builder("source", chronicle).start()) {
            run(edge, FILL);
        }
        return builder("source", chronicle).start();
    }

    /** Returns the number of transfers that were acknowledged before the backup began. */
    private long backUpDuringTransfers(boolean chronicle) throws Exception {
        try (EdgeRedis edge = startWithAccounts(chronicle)) {
            AtomicBoolean stop = new AtomicBoolean();
            CountDownLatch running = new CountDownLatch(1);
            CompletableFuture<Void> writer = CompletableFuture.runAsync(() -> {
                try (Jedis client = new Jedis("127.0.0.1", edge.port(), 60_000)) {
                    while (!stop.get()) {
                        client.eval(TRANSFER, 0, "" + ACCOUNTS);
                        running.countDown();
                    }
                }
            });
            try {
                assertThat(running.await(60, TimeUnit.SECONDS)).isTrue();
                long before = Long.parseLong(edge.client().get("transfers"));
                edge.backup(file());
                return before;
            } finally {
                stop.set(true);
                writer.get(60, TimeUnit.SECONDS);
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest(name = "chronicle={0}")
    @ValueSource(booleans = {false, true})
    void shouldRestoreAConsistentStateWhenClientsWroteDuringTheBackup(boolean chronicle) throws Exception {
        long acknowledged = backUpDuringTransfers(chronicle);

        try (EdgeRedis restored =
                builder("restored", chronicle).restoreFrom(file()).start()) {
            assertThat(run(restored, TOTAL)).isEqualTo("" + 100 * ACCOUNTS);
            assertThat(Long.parseLong(restored.client().get("transfers"))).isGreaterThanOrEqualTo(acknowledged);
        }
        assertOnlyTheBackupExists();
    }

    @Test
    @Tag("slow")
    void shouldBeLoadedByRealRedis() throws Exception {
        RealRedis.require(RealServer.REDIS_7_2);
        backUpDuringTransfers(false);

        try (RealRedis redis = RealRedis.start("--dir", file().getParent().toString(), "--dbfilename", "shop.rdb");
                EmbeddedRedis waiter = EmbeddedRedis.builder().start();
                Jedis client = new Jedis("127.0.0.1", redis.port(), 60_000)) {
            waiter.await()
                    .untilAsserted(() -> assertThat(client.info("persistence")).contains("\nloading:0"));
            assertThat(client.eval(TOTAL, 0, "" + ACCOUNTS)).isEqualTo("" + 100 * ACCOUNTS);
        }
    }

    @Test
    void shouldBackUpAReplicaWhoseUpstreamIsOffline() {
        EmbeddedRedis central = EmbeddedRedis.builder().start();
        try (central;
                EdgeRedis edge = builder("source", false)
                        .replicaOf(Upstream.at("127.0.0.1", central.port()))
                        .start()) {
            central.initialMaster().execute("SET", "price", "7");
            edge.machine()
                    .handle()
                    .await()
                    .untilAsserted(() -> assertThat(edge.client().get("price")).isEqualTo("7"));
            central.close();

            edge.backup(file());
        }

        try (EdgeRedis restored = builder("restored", false).restoreFrom(file()).start()) {
            assertThat(restored.client().get("price")).isEqualTo("7");
        }
    }

    @Test
    void shouldKeepThePreviousBackupWhenAReplicaHasNeverSynchronised() throws IOException {
        writePreviousBackup();
        try (EmbeddedRedis central = EmbeddedRedis.builder().start()) {
            central.initialMaster().pause();
            try (EdgeRedis edge = builder("source", false)
                    .replicaOf(Upstream.at("127.0.0.1", central.port()))
                    .start()) {
                assertThatThrownBy(() -> edge.backup(file()))
                        .isInstanceOf(ClusterjarException.class)
                        .hasMessageContaining("has no keys and is not in sync");
            }
        }
        assertPreviousBackupIsKept();
    }

    @Test
    @Tag("slow")
    void shouldKeepThePreviousBackupWhenTheNodeCrashesMeanwhile() throws IOException {
        writePreviousBackup();
        try (EdgeRedis edge = startWithAccounts(false)) {
            CompletableFuture<Void> backup = startBackupOfPausedNode(edge);
            node(edge).crash();

            assertThatThrownBy(backup::join).hasMessageContaining("the node stopped during the backup");
        }
        assertPreviousBackupIsKept();
    }

    @Test
    @Tag("slow")
    void shouldKeepThePreviousBackupWhenTheMachineClosesMeanwhile() throws IOException {
        writePreviousBackup();
        CompletableFuture<Void> backup;
        try (EdgeRedis edge = startWithAccounts(false)) {
            backup = startBackupOfPausedNode(edge);
        }

        assertThatThrownBy(backup::join).hasMessageFindingMatch("closed|the node stopped");
        assertPreviousBackupIsKept();
    }

    @ParameterizedTest(name = "chronicle={0}")
    @Tag("slow")
    @ValueSource(booleans = {false, true})
    void shouldContainTheKeysOfItsStartWhenTheyAreFlushedMeanwhile(boolean chronicle) {
        try (EdgeRedis edge = startWithAccounts(chronicle)) {
            CompletableFuture<Void> backup = startBackupOfPausedNode(edge);
            executeDirectly(edge, "FLUSHALL");
            node(edge).resume();
            backup.join();
            assertThat(node(edge).keyCount()).isZero();
        }

        try (EdgeRedis restored = builder("restored", false).restoreFrom(file()).start()) {
            assertThat(run(restored, TOTAL)).isEqualTo("" + 100 * ACCOUNTS);
        }
    }

    /** Runs a command even if the node is paused. */
    private static String executeDirectly(EdgeRedis edge, String command) {
        Server server = edge.machine().nodes().get(0);
        return Bytes.text(server.deployment()
                .callAtSafepoint(
                        () -> server.managedNode().redisNode().data().execute(0, Args.of(Bytes.latin1(command)))));
    }

    /** Returns once the snapshot has begun. It cannot end before the node resumes. */
    private CompletableFuture<Void> startBackupOfPausedNode(EdgeRedis edge) {
        node(edge).pause();
        CompletableFuture<Void> backup = CompletableFuture.runAsync(() -> edge.backup(file()));
        edge.machine()
                .handle()
                .await()
                .untilAsserted(() -> assertThat(executeDirectly(edge, "INFO")).contains("total_forks:1"));
        return backup;
    }

    @Test
    void shouldCancelTheSnapshotWhenTheCallerIsInterrupted() throws IOException {
        writePreviousBackup();
        try (EdgeRedis edge = startWithAccounts(false)) {
            node(edge).pause();
            Thread.currentThread().interrupt();
            try {
                assertThatThrownBy(() -> edge.backup(file()))
                        .isInstanceOf(ClusterjarException.class)
                        .hasMessageContaining("nterrupted");
            } finally {
                assertThat(Thread.interrupted()).isTrue();
            }
            assertPreviousBackupIsKept();

            node(edge).resume();
            edge.backup(file());
            assertThat(file()).binaryContent().startsWith(Bytes.latin1("REDIS"));
        }
    }

    @Test
    void shouldKeepTtlsFunctionsAndDatabases() {
        try (EdgeRedis edge = builder("source", false).start()) {
            edge.client().execute("SET", "session", "open", "EXAT", "4102444800");
            edge.client().execute("COPY", "session", "session", "DB", "3");
            edge.client()
                    .execute(
                            "FUNCTION",
                            "LOAD",
                            "#!lua name=shop\nredis.register_function('tax', function() return 19 end)");
            edge.backup(file());
        }

        try (EdgeRedis restored = builder("restored", false).restoreFrom(file()).start()) {
            assertThat(restored.client().execute("EXPIRETIME", "session")).isEqualTo(4102444800L);
            assertThat(restored.client().execute("FCALL", "tax", "0")).isEqualTo(19L);
            assertThat(node(restored).keyCount()).isEqualTo(2);
        }
    }

    @Test
    @Tag("slow")
    void shouldWaitForAnAofRewrite() {
        try (EdgeRedis edge = builder("source", false).start()) {
            run(edge, FILL);
            edge.client().execute("BGREWRITEAOF");
            edge.backup(file());
        }

        try (EdgeRedis restored = builder("restored", false).restoreFrom(file()).start()) {
            assertThat(node(restored).keyCount()).isEqualTo(ACCOUNTS);
        }
    }

    @Test
    void shouldRefuseADirectoryAndTheFilesOfTheNode() {
        try (EdgeRedis edge = builder("source", false).start()) {
            assertThatThrownBy(() -> edge.backup(directory))
                    .isInstanceOf(UncheckedIOException.class)
                    .hasMessageContaining("Is a directory");
            assertThatThrownBy(() -> edge.backup(directory.resolve("source/node-1/dump.rdb")))
                    .isInstanceOf(IllegalArgumentException.class)
                    .hasMessageContaining("is inside the directory of a node");
        }
    }

    @Test
    void shouldOmitTheKeysOfTheOutbox() {
        try (EdgeRedis edge = builder("source", false).start()) {
            edge.client().set("price", "7");
            edge.client().execute("XADD", "clusterjar:outbox:{a}", "*", "item", "tea");
            edge.backup(file());
        }

        try (EdgeRedis restored = builder("restored", false).restoreFrom(file()).start()) {
            assertThat(node(restored).keyCount()).isOne();
            assertThat(restored.client().get("price")).isEqualTo("7");
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldKeepThePermissionsOfAReplacedFile() throws IOException {
        try (EdgeRedis edge = builder("source", false).start()) {
            edge.backup(file());
            for (String mode : List.of("rw-------", "rw-rw----", "r--r-----")) {
                Files.setPosixFilePermissions(file(), PosixFilePermissions.fromString(mode));

                edge.backup(file());

                assertThat(Files.getPosixFilePermissions(file())).isEqualTo(PosixFilePermissions.fromString(mode));
            }
        }
    }

    @Test
    void shouldKeepThePreviousBackupWhenARestoreHasNotFinished() throws IOException {
        writePreviousBackup();
        try (EdgeRedis edge = builder("source", false).start()) {
            edge.client().set("clusterjar:unfinished-restore", "");

            assertThatThrownBy(() -> edge.backup(file())).hasMessageContaining("a restore has not finished");
            assertThatThrownBy(() -> edge.backupPortable(file())).hasMessageContaining("a restore has not finished");
        }
        assertPreviousBackupIsKept();
    }

    @Test
    @Tag("slow")
    void shouldBeLoadedByRealRedisDespiteAnIndexOnlyWhenItIsPortable() throws Exception {
        RealRedis.require(RealServer.REDIS_8_8);
        Path plain = file().resolveSibling("plain.rdb");
        try (EdgeRedis edge = builder("source", false)
                .version(ServerVersion.REDIS_8_8)
                .modules(RedisModule.SEARCH)
                .start()) {
            edge.client().execute("FT.CREATE", "items", "PREFIX", "1", "item:", "SCHEMA", "name", "TEXT");
            edge.client().execute("HSET", "item:1", "name", "green tea");
            edge.backup(plain);
            edge.backupPortable(file());
        }

        assertThat(file().resolveSibling("shop.rdb.commands"))
                .hasContent("FT.CREATE items PREFIX 1 item: SCHEMA name TEXT");
        assertThat(nameInRealRedis(file())).contains("green tea");
        assertThatThrownBy(() -> nameInRealRedis(plain)).hasStackTraceContaining("cj-search");
    }

    private static String nameInRealRedis(Path rdb) {
        try (RealRedis redis = RealRedis.start(
                        RealServer.REDIS_8_8,
                        "--dir",
                        rdb.getParent().toString(),
                        "--dbfilename",
                        "" + rdb.getFileName());
                EmbeddedRedis waiter = EmbeddedRedis.builder().start();
                Jedis client = new Jedis("127.0.0.1", redis.port(), 60_000)) {
            waiter.await()
                    .until("it has loaded", () -> client.info("persistence").contains("\nloading:0"));
            return client.hget("item:1", "name");
        }
    }

    private void writePreviousBackup() throws IOException {
        Files.createDirectories(file().getParent());
        Files.writeString(file(), "previous");
    }

    private void assertPreviousBackupIsKept() throws IOException {
        assertThat(file()).hasContent("previous");
        assertOnlyTheBackupExists();
    }

    private void assertOnlyTheBackupExists() throws IOException {
        try (Stream<Path> files = Files.list(file().getParent())) {
            assertThat(files).containsExactly(file());
        }
    }
}
