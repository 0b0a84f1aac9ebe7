package io.clusterjar.chronicle.internal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ChronicleStorage;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.LocalClient;
import io.clusterjar.testing.Tier;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Covers restarts, crashes and resets of nodes whose values are mostly in Chronicle Map. */
@Tag("slow")
class ChronicleStorageTest {
    /** Even the smaller number writes more than the 4 MB that start an AOF rewrite. */
    private static final int ENTRIES = Tier.isLong() ? 1500 : 800;

    @TempDir
    Path directory;

    private EmbeddedRedis start() {
        return DurabilityWorkload.node(directory).start();
    }

    private static void fill(EmbeddedRedis redis) {
        try (LocalClient client = redis.client()) {
            for (int number = 1; number <= ENTRIES; number++) {
                DurabilityWorkload.write(client, number);
            }
        }
    }

    private static void assertComplete(EmbeddedRedis redis) {
        try (LocalClient client = redis.client()) {
            assertThat(DurabilityWorkload.last(client)).isEqualTo(ENTRIES);
            assertThat(DurabilityWorkload.findInconsistency(client, ENTRIES)).isNull();
        }
    }

    private Path file(String name) {
        return directory.resolve("node-1").resolve(name);
    }

    @Test
    void shouldLoadCheckpointAfterCleanShutdown() {
        String digest;
        try (EmbeddedRedis redis = start()) {
            fill(redis);
            digest = String.valueOf(redis.client().execute("DEBUG", "DIGEST"));
        }
        assertThat(file("checkpoint")).exists();
        assertThat(file("ended-in-order")).exists();

        try (EmbeddedRedis redis = start()) {
            assertThat(file("ended-in-order")).doesNotExist();
            assertThat(redis.client().execute("DEBUG", "DIGEST")).isEqualTo(digest);
            assertComplete(redis);
            redis.initialMaster().stop();
            redis.initialMaster().restart();
            assertComplete(redis);
        }
    }

    /** An application that closes its node in a shutdown hook. */
    static final class Application {
        public static void main(String[] args) {
            EmbeddedRedis redis = DurabilityWorkload.node(Path.of(args[0])).start();
            Runtime.getRuntime().addShutdownHook(new Thread(redis::close));
            DurabilityWorkload.write(redis.client(), 1);
            System.exit(0);
        }
    }

    @Test
    void shouldShutDownCleanlyWhenClosedInShutdownHook() throws IOException, InterruptedException {
        String output = JavaProcess.run(JavaProcess.of(JavaProcess.flags(), Application.class, directory.toString()));

        assertThat(file("ended-in-order")).as(output).exists();
    }

    @Test
    void shouldResyncPartiallyWhenReplicaWasStoppedCleanly() {
        try (EmbeddedRedis redis =
                DurabilityWorkload.node(directory).replicas(1).start()) {
            fill(redis);
            redis.await().replicated();
            for (int restart = 1; restart <= 2; restart++) {
                redis.node(1).stop();
                redis.client().execute("SET", "meanwhile", "life " + restart);
                redis.node(1).restart();
                redis.await().replicated();
                assertThat(String.valueOf(redis.client().execute("INFO", "stats")))
                        .contains("sync_full:1\r\n", "sync_partial_ok:" + restart + "\r\n");
                assertThat(redis.node(1).execute("DEBUG", "DIGEST"))
                        .isEqualTo(redis.initialMaster().execute("DEBUG", "DIGEST"));
            }
        }
    }

    @Test
    void shouldKeepAllDataWhenNodeCrashes() {
        try (EmbeddedRedis redis = start()) {
            fill(redis);
            redis.initialMaster().crash();
            redis.initialMaster().restart();
            assertComplete(redis);
        }
    }

    @Test
    void shouldLoadLastSaveWhenCrashedWithoutAof() {
        EmbeddedRedisBuilder builder = DurabilityWorkload.node(directory).config("appendonly", "no");
        try (EmbeddedRedis redis = builder.start()) {
            redis.initialMaster().execute("SET", "k", "closed");
        }
        try (EmbeddedRedis redis = builder.start()) {
            ClusterNode node = redis.initialMaster();
            assertThat(node.execute("GET", "k")).isEqualTo("closed");
            node.execute("SET", "k", "saved");
            node.execute("SAVE");
            node.crash();
            node.restart();
            assertThat(node.execute("GET", "k")).isEqualTo("saved");
            node.execute("SET", "k", "stopped");
            node.restart();
            assertThat(node.execute("GET", "k")).isEqualTo("stopped");
        }
    }

    @Test
    void shouldLoadLastSaveWhenAofWasDisabled() {
        try (EmbeddedRedis redis = start()) {
            redis.initialMaster().execute("SET", "k", "closed");
        }
        try (EmbeddedRedis redis = start()) {
            redis.initialMaster().execute("SET", "k", "saved");
            redis.initialMaster().execute("SAVE");
            redis.initialMaster().crash();
        }
        try (EmbeddedRedis redis =
                DurabilityWorkload.node(directory).config("appendonly", "no").start()) {
            assertThat(redis.initialMaster().execute("GET", "k")).isEqualTo("saved");
        }
    }

    @Test
    void shouldLoadCheckpointWhenNewerRdbIsMissing() throws IOException {
        EmbeddedRedisBuilder builder = DurabilityWorkload.node(directory).config("appendonly", "no");
        try (EmbeddedRedis redis = builder.start()) {
            redis.initialMaster().execute("SET", "k", "closed");
        }
        try (EmbeddedRedis redis = builder.start()) {
            ClusterNode node = redis.initialMaster();
            node.execute("SAVE");
            Files.delete(directory.resolve("node-1/dump.rdb")); // as if moved to a backup
            node.crash();
            node.restart();
            assertThat(node.execute("GET", "k")).isEqualTo("closed");
        }
    }

    @Test
    void shouldPersistScriptAtomicallyWhenShutDownDuringIt() throws Exception {
        String script = "for i = 1, tonumber(ARGV[1]) do redis.call('SET', i, i) end";
        try (EmbeddedRedis redis = start();
                LocalClient client = redis.initialMaster().client();
                LocalClient other = redis.initialMaster().client()) {
            client.execute("SET", "before", "1");
            client.execute("CONFIG", "SET", "busy-reply-threshold", "1");
            CompletableFuture<Object> ended =
                    CompletableFuture.supplyAsync(() -> client.execute("EVAL", script, "0", "10000000"));
            redis.await().until("the script writes", () -> redis.initialMaster().keyCount() > 1);
            assertThatThrownBy(() -> other.execute("SHUTDOWN", "NOSAVE")).isNotNull();
            ended.handle((reply, failure) -> "it is over").get();
            redis.initialMaster().restart();
            assertThat(redis.initialMaster().execute("KEYS", "*")).isEqualTo(List.of("before"));
        }
        CompletableFuture<Object> ended;
        try (EmbeddedRedis redis = start()) {
            LocalClient client = redis.initialMaster().client();
            ended = CompletableFuture.supplyAsync(() -> client.execute("EVAL", script, "0", "50000"));
            redis.await().until("the script writes", () -> redis.initialMaster().keyCount() > 1);
        }
        ended.handle((reply, failure) -> "it is over").get();
        try (EmbeddedRedis redis = start()) {
            assertThat(redis.initialMaster().execute("DBSIZE")).isEqualTo(50_001L);
        }
    }

    @Test
    void shouldRecoverFromAofWhenFilesAreCorrupt() throws IOException {
        try (EmbeddedRedis redis = start()) {
            fill(redis);
        }
        byte[] image = Files.readAllBytes(file("checkpoint"));
        image[image.length / 2] ^= 1;
        Files.write(file("checkpoint"), image);
        try (EmbeddedRedis redis = start()) {
            assertComplete(redis);
        }
        Files.delete(file("values/values-0.map"));
        try (EmbeddedRedis redis = start()) {
            assertComplete(redis);
        }
        try (RandomAccessFile values =
                new RandomAccessFile(file("values/values-0.map").toFile(), "rw")) {
            values.setLength(values.length() / 2);
        }
        try (EmbeddedRedis redis = start()) {
            assertComplete(redis);
        }
        try (RandomAccessFile values =
                new RandomAccessFile(file("values/values-0.map").toFile(), "rw")) {
            values.write(new byte[64]);
        }
        try (EmbeddedRedis redis = start()) { // must not block: Chronicle Map would wait for a minute
            assertComplete(redis);
        }
    }

    @Test
    void shouldKeepAllDataWhenAofOnceFailedToOpen() throws IOException {
        try (EmbeddedRedis redis = start()) {
            fill(redis);
            redis.initialMaster().crash();
        }
        Path aofDirectory = file("appendonlydir");
        Path base;
        try (Stream<Path> files = Files.list(aofDirectory)) {
            base = files.filter(file -> file.toString().contains(".base."))
                    .findFirst()
                    .orElseThrow();
        }
        Files.move(base, file("elsewhere"));
        assertThatThrownBy(this::start).hasMessageContaining("No such file or directory");
        Files.move(file("elsewhere"), base);
        try (EmbeddedRedis redis = start()) {
            assertComplete(redis);
        }
    }

    /** Starts the replica, replicates one more write from the master, and stops the replica. */
    private static void replicateOnce(EmbeddedRedis master, EmbeddedRedisBuilder replica) {
        try (EmbeddedRedis redis = replica.start()) {
            redis.node(0)
                    .execute(
                            "REPLICAOF",
                            master.initialMaster().host(),
                            Integer.toString(master.initialMaster().port()));
            redis.await()
                    .until(
                            "it is in sync",
                            () -> String.valueOf(redis.node(0).execute("INFO", "replication"))
                                    .contains("master_link_status:up"));
            // A full resync restarts the AOF, which cannot record an offset until its new base is written.
            redis.await().until("the AOF is rewritten", () -> {
                String persistence = String.valueOf(redis.node(0).execute("INFO", "persistence"));
                return persistence.contains("aof_rewrite_in_progress:0")
                        && persistence.contains("aof_rewrite_scheduled:0");
            });
            master.client().execute("INCR", "n");
            String info = String.valueOf(master.client().execute("INFO", "replication"));
            String offset = info.replaceAll("(?s).*(master_repl_offset:\\d+).*", "$1");
            redis.await()
                    .until(
                            "it has all",
                            () -> String.valueOf(redis.node(0).execute("INFO", "replication"))
                                    .contains(offset));
            assertThat(redis.node(0).execute("GET", "n"))
                    .isEqualTo(master.client().execute("GET", "n"));
        }
    }

    @Test
    void shouldKeepOffsetWhenAofWasUsedWithoutChronicle() {
        try (EmbeddedRedis master = EmbeddedRedis.builder()
                .config("repl-ping-replica-period", "3600") // a ping would advance the offset
                .start()) {
            replicateOnce(master, DurabilityWorkload.node(directory));
            replicateOnce(master, EmbeddedRedis.builder().directory(directory).config("appendonly", "yes"));
            replicateOnce(master, DurabilityWorkload.node(directory));
            assertThat(String.valueOf(master.client().execute("INFO", "stats")))
                    .contains("sync_full:1\r\n", "sync_partial_ok:2\r\n");
        }
    }

    @Test
    void shouldBeEmptyWhenReset() {
        try (EmbeddedRedis redis = start()) {
            fill(redis);
            redis.reset();
            assertThat(redis.client().execute("DBSIZE")).isEqualTo(0L);
            fill(redis);
            redis.client().execute("FLUSHALL");
            fill(redis);
            assertComplete(redis);
        }
        try (EmbeddedRedis redis = start()) {
            assertComplete(redis);
        }
    }

    @Test
    void shouldRejectOutOfRangeOptions() {
        ChronicleStorage storage = ChronicleStorage.at(directory);
        assertThatThrownBy(() -> storage.expecting(0, 1)).hasMessageStartingWith("entries=0 is not within 1 to ");
        assertThatThrownBy(() -> storage.expecting(1, 0)).hasMessageStartingWith("averageBytes=0 is not within 1 to ");
        assertThatThrownBy(() -> storage.onHeap(1)).hasMessage("bytes=1 must be at least 1048576");
        assertThatThrownBy(() -> storage.checkpointEvery(1)).hasMessage("logBytes=1 must be at least 1048576");
        assertThat(storage).isEqualTo(ChronicleStorage.at(directory)).isNotEqualTo(storage.expecting(5, 5));
    }
}
