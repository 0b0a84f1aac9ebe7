package io.clusterjar.engine.persistence;

import static io.clusterjar.ServerVersion.REDIS_7_2;
import static io.clusterjar.ServerVersion.REDIS_7_4;
import static io.clusterjar.ServerVersion.REDIS_8_8;
import static io.clusterjar.ServerVersion.VALKEY_8_1;
import static io.clusterjar.ServerVersion.VALKEY_9_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Passes data between embedded nodes of different versions. The expected outcomes are those of the real pairs. */
class MixedVersionsTest {
    private static final Duration TIMEOUT = Duration.ofSeconds(20);

    private final List<EmbeddedRedis> deployments = new ArrayList<>();

    @RegisterExtension
    final LoggedWarnings log = new LoggedWarnings();

    private final List<String> warnings = log.lines();

    @TempDir
    Path directory;

    @AfterEach
    void stop() {
        deployments.forEach(EmbeddedRedis::close);
    }

    private ClusterNode start(ServerVersion version) {
        EmbeddedRedis redis = EmbeddedRedis.builder().version(version).start();
        deployments.add(redis);
        return redis.initialMaster();
    }

    private EmbeddedRedisBuilder stored(ServerVersion version) {
        return EmbeddedRedis.builder().version(version).directory(directory);
    }

    private static String info(ClusterNode node) {
        return String.valueOf(node.execute("INFO"));
    }

    private static void follow(ClusterNode replica, ClusterNode master) {
        replica.execute("REPLICAOF", master.host(), "" + master.port());
    }

    private static void awaitLinked(ClusterNode replica) {
        replica.deployment()
                .await()
                .atMost(TIMEOUT)
                .until("the link is up", () -> info(replica).contains("master_link_status:up"));
    }

    private void awaitLog(ClusterNode node, String... texts) {
        node.deployment()
                .await()
                .atMost(TIMEOUT)
                .untilAsserted(() -> assertThat(warnings.toString()).contains(texts));
    }

    /** The Redis 7.2 profile reads RDB 12, which the real server does not. */
    @ParameterizedTest
    @CsvSource({
        "REDIS_7_2, REDIS_7_2 REDIS_7_4 REDIS_8_8 VALKEY_8_1 VALKEY_9_1",
        "REDIS_7_4, REDIS_7_2 REDIS_7_4 REDIS_8_8",
        "REDIS_8_8, REDIS_8_8",
        "VALKEY_8_1, REDIS_7_2 REDIS_7_4 REDIS_8_8 VALKEY_8_1 VALKEY_9_1",
        "VALKEY_9_1, REDIS_7_2 REDIS_7_4 REDIS_8_8 VALKEY_8_1 VALKEY_9_1"
    })
    void shouldReplicateOrNameTheVersionWhenVersionsDiffer(ServerVersion writer, String readers) {
        ClusterNode master = start(writer);
        master.execute("SET", "key", "value");
        for (ServerVersion reader : ServerVersion.values()) {
            ClusterNode replica = start(reader);
            replica.execute("SET", "key", "old");
            warnings.clear();
            follow(replica, master);
            if (readers.contains(reader.name())) {
                awaitLinked(replica);
                assertThat(replica.execute("GET", "key")).isEqualTo("value");
            } else {
                awaitLog(replica, "written by Redis " + writer.id().substring(6), "select ServerVersion." + writer);
                assertThat(replica.execute("GET", "key")).isEqualTo(reader == VALKEY_9_1 ? "old" : null);
            }
            replica.execute("REPLICAOF", "NO", "ONE");
        }
    }

    @Test
    void shouldBackOffAndRecoverWhenTheRdbIsRefused() {
        log.includeDebug();
        ClusterNode master = start(REDIS_7_4);
        ClusterNode replica = start(VALKEY_9_1);
        replica.deployment().clock().freeze();
        follow(replica, master);
        int attempts = 0;
        for (int seconds : new int[] {2, 4, 8, 16, 32, 60}) {
            awaitLog(replica, "Retrying in " + seconds + " s");
            replica.deployment().clock().advance(Duration.ofSeconds(seconds - 1));
            assertThat(info(master)).contains("sync_full:" + ++attempts + "\r\n");
            if (seconds == 60) {
                replica.execute("CONFIG", "SET", "rdb-version-check", "relaxed");
            }
            replica.deployment().clock().advance(Duration.ofSeconds(2));
        }
        awaitLinked(replica);
    }

    @Test
    void shouldLogTheCommandWhenTheReplicaLacksIt() {
        ClusterNode master = start(VALKEY_9_1);
        ClusterNode replica = start(VALKEY_8_1);
        follow(replica, master);
        awaitLinked(replica);
        master.execute("HSETEX", "hash", "EX", "1000", "FIELDS", "1", "field", "value");
        awaitLog(replica, "== CRITICAL == This replica is sending an error to its primary: 'unknown command 'HSETEX'");
        assertThat(info(replica)).contains("master_link_status:up");
    }

    @Tag("slow")
    @Test
    void shouldFailTheFullResyncOfAnOlderReplicaWhenValkey9HasFieldTtls() {
        ClusterNode master = start(VALKEY_9_1);
        master.execute("HSETEX", "hash", "EX", "1000", "FIELDS", "1", "field", "value");
        ClusterNode replica = start(REDIS_7_4);
        follow(replica, master);
        awaitLog(master, "Can't store key 'hash' (db 0) in RDB version 11");
        assertThat(info(replica)).contains("master_link_status:down");

        master.execute("HPERSIST", "hash", "FIELDS", "1", "field");
        awaitLinked(replica);
        assertThat(replica.execute("HGET", "hash", "field")).isEqualTo("value");
    }

    @ParameterizedTest
    @CsvSource({
        "VALKEY_9_1, REDIS_7_2, no, Valkey 9.1.0",
        "VALKEY_9_1, VALKEY_8_1, yes, Valkey 9.1.0",
        "REDIS_8_8, REDIS_7_4, yes, Redis 8.8.0",
        "REDIS_7_4, VALKEY_9_1, no, Redis 7.4.7"
    })
    void shouldNameTheVersionAndKeepTheFileWhenItIsRefused(
            ServerVersion writer, ServerVersion reader, String aof, String server) throws IOException {
        try (EmbeddedRedis redis = stored(writer).config("appendonly", aof).start()) {
            redis.initialMaster().execute("SET", "key", "value");
            redis.initialMaster().execute("SAVE");
        }
        Path file = directory.resolve(
                aof.equals("no") ? "node-1/dump.rdb" : "node-1/appendonlydir/appendonly.aof.1.base.rdb");
        byte[] before = Files.readAllBytes(file);
        assertThatThrownBy(() -> stored(reader).config("appendonly", aof).start())
                .isInstanceOf(StartFailedException.class)
                .hasMessageContainingAll("written by " + server, "select ServerVersion." + writer);
        assertThat(file).hasBinaryContent(before);
        try (EmbeddedRedis redis = stored(writer).config("appendonly", aof).start()) {
            assertThat(redis.initialMaster().execute("GET", "key")).isEqualTo("value");
        }
    }

    private Path appendToAof(ServerVersion version, String tail) throws IOException {
        try (EmbeddedRedis redis = stored(version).config("appendonly", "yes").start()) {
            redis.initialMaster().execute("SET", "key", "value");
        }
        Path file = directory.resolve("node-1/appendonlydir/appendonly.aof.1.incr.aof");
        return Files.writeString(file, tail, StandardOpenOption.APPEND);
    }

    @Test
    void shouldNameTheVersionWhenTheAofHasALaterCommand() throws IOException {
        appendToAof(VALKEY_8_1, "*1\r\n$8\r\nHPERSIST\r\n");
        assertThatThrownBy(() -> stored(VALKEY_8_1).config("appendonly", "yes").start())
                .hasMessageContainingAll("Unknown command 'HPERSIST'", "select ServerVersion.VALKEY_9_1");
        assertThatThrownBy(() -> stored(REDIS_7_2).config("appendonly", "yes").start())
                .hasMessageContaining("select ServerVersion.REDIS_7_4");
    }

    @Test
    void shouldCutACorruptAofTailWhenItIsShorterThanTheLimit() throws IOException {
        Path file = appendToAof(REDIS_8_8, "garbage\r\n");
        assertThatThrownBy(() -> stored(REDIS_8_8)
                        .config("appendonly", "yes")
                        .config("aof-load-corrupt-tail-max-size", "9")
                        .start())
                .hasMessageContaining("Bad file format");
        try (EmbeddedRedis redis = stored(REDIS_8_8)
                .config("appendonly", "yes")
                .config("aof-load-corrupt-tail-max-size", "10")
                .start()) {
            assertThat(redis.initialMaster().execute("GET", "key")).isEqualTo("value");
            assertThat(file).content().doesNotContain("garbage");
        }
    }
}
