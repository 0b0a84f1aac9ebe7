package io.clusterjar.edge;

import static io.clusterjar.testing.ScriptedUpstream.rdb;
import static io.clusterjar.testing.ScriptedUpstream.string;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.testing.OptionalPart;
import io.clusterjar.testing.ScriptedUpstream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica of a central server saves its data before a full resync removes what may exist nowhere else. */
@Tag("slow")
class BackupBeforeResyncTest {
    private static final String CODE = "DATA_REPLACED";
    /** Enough for many steps of the snapshot writer. */
    private static final int MANY_KEYS = 20_000;

    @TempDir
    Path directory;

    private ScriptedUpstream central;
    private EdgeRedis edge;

    @BeforeEach
    void listen() throws IOException {
        central = new ScriptedUpstream();
    }

    @AfterEach
    void close() throws IOException {
        edge.close();
        central.close();
    }

    private EdgeRedisBuilder master() {
        return EdgeRedis.builder(directory.resolve("shop"));
    }

    private EdgeRedisBuilder replica() {
        return master().replicaOf(Upstream.at("127.0.0.1", central.port()));
    }

    /** Replaces the central server too, which may have unused connections of the previous start. */
    private void stop() throws IOException {
        edge.close();
        central.close();
        central = new ScriptedUpstream();
    }

    private Path node() {
        return directory.resolve("shop").resolve("node-1");
    }

    private static String keys(String prefix, int count) {
        return IntStream.range(0, count).mapToObj(i -> string(prefix + i, "v")).collect(Collectors.joining());
    }

    private void await(String description, BooleanSupplier condition) {
        edge.machine().deployment().await().until(description, condition);
    }

    private String info(String section) {
        return String.valueOf(edge.machine().nodes().get(0).execute("INFO", section));
    }

    /** The ping lets the replica reconnect without a delay. */
    private void resync(String records) throws IOException {
        long before = fullSyncs();
        central.send(rdb(11, records));
        central.replicate(RespWriter.request("PING"));
        await(
                "the resync has ended",
                () -> fullSyncs() > before && info("replication").contains("repl_offset:14"));
    }

    private long fullSyncs() {
        return edge.machine()
                .deployment()
                .query(() -> edge.machine()
                        .nodes()
                        .get(0)
                        .managedNode()
                        .redisNode()
                        .view()
                        .fullSyncs());
    }

    private void awaitReason(String text) {
        await("health has " + text, () -> edge.health().reasons().stream().anyMatch(reason -> reason.contains(text)));
    }

    private List<Path> backups() throws IOException {
        try (Stream<Path> files = Files.list(node())) {
            return files.filter(file -> String.valueOf(file.getFileName()).startsWith("before-resync-"))
                    .sorted()
                    .toList();
        }
    }

    private EdgeRedis restoreTheOnlyBackup() throws IOException {
        assertThat(backups()).hasSize(1);
        Path file = backups().get(0);
        return EdgeRedis.builder(directory.resolve("rescue")).restoreFrom(file).start();
    }

    @ParameterizedTest
    @TieredSource(
            value = {"disabled, false", "swapdb, true"},
            addsLong = {"swapdb, false", "on-empty-db, true"})
    void shouldSaveTheDataWhenTheCentralServerHasOtherKeys(String load, boolean chronicle) throws IOException {
        EdgeRedisBuilder builder = replica().config("repl-diskless-load", load);
        if (chronicle) {
            OptionalPart.CHRONICLE.assumeAvailable();
            builder.chronicle(2 * MANY_KEYS, 100);
        }
        edge = builder.start();
        resync(keys("price", MANY_KEYS));

        resync(keys("other", MANY_KEYS));

        assertThat(edge.client().get("price7")).isNull();
        try (EdgeRedis rescue = restoreTheOnlyBackup()) {
            assertThat(rescue.client().execute("DBSIZE")).isEqualTo((long) MANY_KEYS);
            assertThat(rescue.client().get("price7")).isEqualTo("v");
        }
    }

    @Test
    void shouldCopySavedKeysToAnotherServerAsTheManualShows() throws IOException {
        edge = replica().start();
        resync(keys("price", 3));
        resync(keys("other", 3));

        try (EdgeRedis rescue = restoreTheOnlyBackup();
                EdgeRedis target =
                        EdgeRedis.builder(directory.resolve("target")).start()) {
            String command = "MIGRATE 127.0.0.1 " + target.port() + "  0 10000 COPY KEYS price1 price2";

            assertThat(rescue.client().execute(command.split(" "))).isEqualTo("OK");

            assertThat(target.client().execute("MGET", "price0", "price1", "price2"))
                    .isEqualTo(Arrays.asList(null, "v", "v"));
            assertThat(rescue.client().execute("DBSIZE")).isEqualTo(3L);
        }
    }

    @ParameterizedTest
    @TieredSource(value = "disabled", addsLong = "swapdb")
    void shouldSaveOnlyWhenMoreThanHalfOfTheKeysVanish(String load) throws IOException {
        edge = replica().config("repl-diskless-load", load).start();
        String expired = "\374\1\0\0\0\0\0\0\0";
        resync(keys("price", 8) + expired + string("session1", "v") + expired + string("session2", "v"));
        central.replicate(RespWriter.request("SET", "price0", "replicated"));
        await("the write has arrived", () -> "replicated".equals(edge.client().get("price0")));
        stop();
        edge = replica().config("repl-diskless-load", load).start();

        resync(keys("price", 4) + keys("other", 1));
        assertThat(backups()).isEmpty();

        resync(keys("price", 2));
        assertThat(backups()).hasSize(1);
    }

    @Test
    void shouldNameTheBackupOfAMastersDirectoryUntilItIsRemoved() throws IOException {
        edge = master().start();
        edge.client().set("price0", "own");
        stop();
        edge = replica().start();

        resync(keys("price", 1));
        resync(keys("price", 1));

        assertThat(backups()).hasSize(1);
        Path file = backups().get(0);
        awaitReason(file.toString());
        await("the machine is ready", () -> edge.health().isReady());
        if (file.getFileSystem().supportedFileAttributeViews().contains("posix")) {
            assertThat(Files.getPosixFilePermissions(file)).isEqualTo(PosixFilePermissions.fromString("rw-------"));
        }
        stop();
        edge = replica().start();
        assertThat(edge.health().reasonCodes()).contains(CODE);
        try (EdgeRedis rescue = restoreTheOnlyBackup()) {
            assertThat(rescue.client().get("price0")).isEqualTo("own");
        }
        Files.delete(file);
        await("the reason is gone", () -> !edge.health().reasonCodes().contains(CODE));
    }

    /** The time of the last sync is put back, as if a kill had come before its deletion. */
    @ParameterizedTest
    @ValueSource(strings = {"REPLICAOF NO ONE", "CONFIG SET replica-read-only no"})
    void shouldSaveItsOwnWriteWhenItHasRestartedSince(String command) throws IOException {
        edge = replica().start();
        resync(keys("price", 8));
        edge.client().execute(command.split(" ", -1));
        edge.client().set("price0", "own");
        stop();
        Files.writeString(node().resolve("last-sync"), "time-ms=1 had-keys=true\n");
        edge = replica().start();

        resync(keys("price", 8));
        await("the AOF has the new data", () -> info("persistence").contains("aof_rewrite_in_progress:0"));
        stop();
        edge = replica().start();
        resync(keys("price", 8));

        try (EdgeRedis rescue = restoreTheOnlyBackup()) {
            assertThat(rescue.client().get("price0")).isEqualTo("own");
        }
    }

    @Test
    void shouldLoseNoWriteWhenAClientWritesDuringTheResync() throws IOException {
        edge = replica().config("replica-read-only", "no").start();
        resync(keys("price", MANY_KEYS));
        long acknowledged = edge.client().incr("count");

        central.send(rdb(11, keys("price", 1)));
        for (long count; (count = edge.client().incr("count")) > acknowledged; ) {
            acknowledged = count;
        }

        try (EdgeRedis rescue = restoreTheOnlyBackup()) {
            assertThat(rescue.client().get("count")).isEqualTo(Long.toString(acknowledged));
        }
    }

    @Test
    void shouldHaveTheBackupWhenItCrashesDuringTheLoad() throws IOException {
        edge = replica().start();
        resync(keys("price", 8));
        edge.client().execute("CONFIG", "SET", "key-load-delay", "60000000");

        central.send(rdb(11, keys("other", 8)));
        await("the old data is gone", () -> info("persistence").contains("\nloading:1"));
        edge.machine().nodeHandles().get(0).crash();

        try (EdgeRedis rescue = restoreTheOnlyBackup()) {
            assertThat(rescue.client().get("price7")).isEqualTo("v");
        }
    }

    @Test
    void shouldKeepTheBackupInPlaceWhenOtherFilesAreSetAside() throws IOException {
        edge = replica().start();
        resync(keys("price", 8));
        resync("");
        stop();
        Files.delete(node().resolve("appendonlydir").resolve("appendonly.aof.manifest"));

        edge = replica().start();

        assertThat(node().resolve("damaged-1")).exists();
        assertThat(backups()).hasSize(1);
    }

    @Test
    void shouldWriteOneBackupWhenTheLoadFailsAndIsRepeated() throws IOException {
        edge = replica().config("repl-diskless-load", "swapdb").start();
        resync(keys("price", 8));
        central.send(rdb(11, keys("twice", 1) + keys("twice", 1)));
        awaitReason("duplicate key");

        resync("");

        assertThat(backups()).hasSize(1);
    }

    @Test
    void shouldKeepItsDataUntilItCanBeSaved() throws IOException {
        edge = replica().start();
        resync(keys("price", 8));
        Path obstacle = Files.createDirectory(node().resolve("temp-sync-before-resync.rdb"));
        Files.createFile(obstacle.resolve("file"));

        central.send(rdb(11, ""));

        awaitReason("cannot be saved");
        await("the machine is ready", () -> edge.health().isReady());
        assertThat(edge.client().get("price7")).isEqualTo("v");
        Files.move(obstacle, directory.resolve("obstacle"));
        resync("");
        assertThat(backups()).hasSize(1);
    }

    @Test
    void shouldKeepTheOldestTheLargestAndTheNewestCopyAndResync() throws IOException {
        edge = replica().start();
        for (int count : List.of(10, 300, 20, 200, 100)) {
            resync(keys("of" + count + ":", count));
        }
        List<Path> before = backups();
        resync(keys("last", 1));
        resync("");

        assertThat(backups()).hasSize(4).contains(before.get(0), before.get(1), before.get(3));
        assertThat(String.valueOf(backups().getLast().getFileName())).startsWith("before-resync-6-");
        assertThat(edge.client().get("last0")).isNull();
    }

    @Test
    void shouldKeepResyncingAndKeepTheLargestBackupWhenACacheRestartsSlightlySmaller() throws IOException {
        edge = replica().start();
        for (int count : List.of(95, 100, 90, 85, 80)) {
            resync(keys("of" + count + ":", count));
        }
        List<Path> before = backups();

        resync(keys("of75:", 75));
        resync(keys("of70:", 70));

        assertThat(backups()).hasSize(4).containsAll(before.subList(0, 3));
        assertThat(edge.client().get("of70:0")).isEqualTo("v");
    }

    @Test
    void shouldNameItsOwnWritesWhenTheyWereSetAsideAsDamaged() throws IOException {
        edge = master().start();
        edge.client().set("sale", "own");
        edge.close();
        Files.writeString(node().resolve("appendonlydir/appendonly.aof.manifest"), "damaged");

        edge = replica().start();
        resync(keys("price", 1));

        awaitReason(node().resolve("damaged-1").toString());
        assertThat(edge.health().reasonCodes()).contains(CODE);
    }

    @Test
    void shouldNeverReplaceABackupOfItsOwnWrites() throws IOException {
        edge = replica().config("replica-read-only", "no").start();
        resync("");
        for (int round = 1; round <= 5; round++) {
            edge.client().set("own", "v");
            resync("");
        }

        assertThat(backups()).hasSize(5).allMatch(file -> file.toString().endsWith("-own.rdb"));
    }
}
