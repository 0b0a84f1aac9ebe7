package io.clusterjar;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.frameworks.DataCleanup;
import io.clusterjar.simulation.Simulation;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

class InitialDataTest {
    private static final String COMMANDS = """
            # a, b and c belong to three masters
            AUTH secret
            MSET a 1 b 2 c 3

              SET "two words" "caf\u00e9 \\x41\\n"
            RPUSH list x 'it\\'s'
            MULTI
            3 INCR a
            RENAME b renamed
            EXEC
            SET session v EX 100
            SET gone v PXAT 1
            BLPOP missing 0
            EVAL "redis.call('SET', 'lua', redis.call('GET', 'c'))" 0
            SCRIPT LOAD "return 7"
            FUNCTION LOAD "#!lua name=lib\\nredis.register_function('one', function() return 1 end)"
            """;
    private static final String SELECT_0 = "*2\r\n$6\r\nSELECT\r\n$1\r\n0\r\n";

    @TempDir
    Path directory;

    private Path file(String content) throws IOException {
        return Files.writeString(directory.resolve("data"), content);
    }

    private static EmbeddedClusterBuilder cluster(Path data) {
        return EmbeddedCluster.builder().masters(3).replicas(1).initialData(data);
    }

    private static long keys(List<ClusterNode> nodes) {
        return nodes.stream().mapToLong(ClusterNode::keyCount).sum();
    }

    private static void assertLoaded(EmbeddedCluster cluster) {
        assertThat(keys(cluster.masters())).isEqualTo(7);
        assertThat(cluster.masterOf("a").execute("GET", "a")).isEqualTo("4");
        assertThat(cluster.masterOf("renamed").execute("GET", "renamed")).isEqualTo("2");
        assertThat(cluster.masterOf("lua").execute("GET", "lua")).isEqualTo("3");
        assertThat(cluster.masterOf("two words").execute("GET", "two words")).isEqualTo("caf\u00e9 A\n");
        assertThat(cluster.replicaOf("list").execute("LRANGE", "list", "0", "-1"))
                .isEqualTo(List.of("x", "it's"));
        for (ClusterNode replica : cluster.replicas()) {
            ClusterNode master = replica.master().orElseThrow();
            assertThat(replica.execute("DEBUG", "DIGEST")).isEqualTo(master.execute("DEBUG", "DIGEST"));
            assertThat(master.execute("FCALL", "one", "0")).isEqualTo(1L);
        }
    }

    @Test
    void shouldDistributeKeysAndReturnToThemWhenReset() throws IOException {
        Path data = file(COMMANDS);
        try (EmbeddedCluster cluster = cluster(data).startStepped(1)) {
            assertLoaded(cluster);
            assertThat(cluster.node(0).execute("EVALSHA", "59b6ab2fbe0ee4b25733de0f62e6cda4899ef8e9", "0"))
                    .isEqualTo(7L);
            cluster.client().set("a", "changed");
            cluster.await().replicated();
            assertThat(cluster.replicaOf("a").execute("GET", "a")).isEqualTo("changed");
            cluster.masterOf("a").crash();
            cluster.clock().advance(Duration.ofSeconds(101));
            assertThat(cluster.client().exists("session")).isFalse();
            Files.delete(data);

            cluster.reset();

            assertLoaded(cluster);
            assertThat(cluster.client().execute("TTL", "session")).isEqualTo(100L);
        }
    }

    @Test
    void shouldRestoreTheDataWithoutAResetWhenRolesHaveChanged() throws IOException {
        try (EmbeddedCluster cluster = cluster(file(COMMANDS)).startStepped(1)) {
            ClusterNode old = cluster.masterOf("a");
            old.crash();
            cluster.await().masterOf("a").isNot(old);
            cluster.healAll();
            cluster.await().converged();
            cluster.masters().forEach(master -> master.execute("FLUSHALL"));

            DataCleanup.healAndFlush(cluster);

            assertLoaded(cluster);
            assertThat(old.isMaster()).isFalse();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8 \r\n", "UTF-8 \r", "UTF-16LE \r\n", "UTF-16BE \n"})
    void shouldLoadTheSameDataWhenAnEditorSavedTheFile(String variant) throws IOException {
        String[] parts = variant.split(" ", 2);
        Path data = Files.writeString(
                directory.resolve("data"),
                "\uFEFF" + COMMANDS.strip().replace("\n", parts[1]),
                Charset.forName(parts[0]));
        try (EmbeddedCluster cluster = cluster(data).startStepped(1)) {
            assertLoaded(cluster);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"appendonly yes", "save 3600 1"})
    void shouldKeepTheDataAfterAPowerLossWhenPersistenceIsOn(String parameter) throws IOException {
        String[] parts = parameter.split(" ", 2);
        try (EmbeddedCluster cluster =
                cluster(file(COMMANDS)).config(parts[0], parts[1]).startStepped(1)) {
            for (int round = 0; round < 2; round++) {
                cluster.nodes().forEach(node -> node.crash(CrashMode.POWER_LOSS));
                cluster.healAll();
                cluster.await().converged();
                assertLoaded(cluster);
                cluster.reset();
            }
        }
    }

    @Test
    void shouldResumeAReopenedDirectoryAndLoadAgainWhenReset() throws IOException {
        EmbeddedRedisBuilder builder = EmbeddedRedis.builder()
                .replicas(1)
                .directory(directory.resolve("nodes"))
                .initialData(file("SET a\n"));
        assertThatThrownBy(builder::start).isInstanceOf(StartFailedException.class);
        file("SET a 1\n");
        try (EmbeddedRedis redis = builder.start()) {
            assertThat(redis.client().del("a")).isTrue();
        }
        try (EmbeddedRedis redis = builder.start()) {
            assertThat(keys(redis.nodes())).isZero();
            redis.reset();
            assertThat(keys(redis.nodes())).isEqualTo(2);
        }
    }

    @Test
    void shouldGiveEveryMasterAllDatabasesWhenMastersAreIndependent() throws IOException {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .masters("one", "two")
                .replicas(1)
                .password("secret")
                .minReplicasToWrite(1)
                .config("rename-command", "SET PUT")
                .config("rename-command", "RESTORE \"\"")
                .initialData(file("SET a 1\nSELECT 3\nPUT b 2\n*3\r\n$3\r\nSET\r\n$1\r\nc\r\n$2\r\n\r\n\r\n"))
                .startStepped(1)) {
            assertThat(redis.nodes())
                    .allSatisfy(node -> assertThat((String) node.execute("INFO", "keyspace"))
                            .contains("db0:keys=1", "db3:keys=2"));
            redis.reset();
            assertThat(keys(redis.nodes())).isEqualTo(12);
        }
    }

    @Test
    void shouldLoadOtherDatabasesWhenTheClusterHasThem() throws IOException {
        try (EmbeddedCluster cluster = cluster(file("SELECT 1\nMSET a 1 b 2 c 3\n"))
                .version(ServerVersion.VALKEY_9_1)
                .config("cluster-databases", "2")
                .startStepped(1)) {
            assertThat(cluster.nodes())
                    .allSatisfy(node -> assertThat((String) node.execute("INFO", "keyspace"))
                            .contains("db1:keys=1"));
        }
    }

    @Test
    void shouldNotReviveAnExpiredKeyWhenAnAofChangesItLater() throws IOException {
        String set = "*5\r\n$3\r\nSET\r\n$1\r\na\r\n$1\r\n1\r\n$4\r\nPXAT\r\n$1\r\n1\r\n";
        try (EmbeddedCluster cluster = cluster(file(SELECT_0 + set + "*2\r\n$4\r\nINCR\r\n$1\r\na\r\n"))
                .startStepped(1)) {
            assertThat(keys(cluster.nodes())).isZero();
        }
    }

    @Test
    void shouldSkipCommandsThatChangeNeitherDataNorSettings() throws IOException {
        Path data = file("""
                HELLO 3
                CLIENT SETNAME seed
                CONFIG SET maxmemory-policy allkeys-lru timeout 0
                WATCH a
                GET a
                MULTI
                SET a 1
                PUBLISH news seeded
                EXEC
                MULTI
                SET dropped 1
                RESET
                INFO keyspace
                CLUSTER INFO
                OBJECT HELP
                WAIT 1 0
                SET b 2
                BGSAVE
                save
                SHUTDOWN
                SET unreached 1
                """);
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .config("maxmemory-policy", "allkeys-lru")
                .initialData(data)
                .startStepped(1)) {
            assertThat(redis.node(0).execute("MGET", "a", "b")).isEqualTo(List.of("1", "2"));
            assertThat(redis.node(0).keyCount()).isEqualTo(2);
        }
    }

    /** Redis 8.8 and Valkey 9.1 write these commands when slots migrate. The key {@code a} is in slot 15495. */
    @Test
    void shouldReplayTheAofOfANodeThatHasMigratedSlots() throws IOException {
        Path data = file(SELECT_0 + """
                MSET a 1 b 1
                TRIMSLOTS RANGES 1 15000 15500
                CLUSTER SYNCSLOTS ESTABLISH SOURCE 3439 NAME a693 SLOTSRANGE 7000 8000
                SET c 1
                CLUSTER SYNCSLOTS FINISH STATE SUCCESS NAME a693
                """);
        try (EmbeddedCluster cluster = cluster(data).startStepped(1)) {
            assertThat(keys(cluster.masters())).isEqualTo(2);
            assertThat(cluster.client().exists("a")).isFalse();
        }
    }

    static Stream<Arguments> badFiles() {
        return Stream.of(
                Arguments.of("", " is empty"),
                Arguments.of("SET a 1\n\nSET b \"open\n", ":3: unbalanced quotes"),
                Arguments.of("SET a 1\r\nLPUSH a x\r\n", ":2: LPUSH failed: WRONGTYPE"),
                Arguments.of("MULTI\nSET a\nEXEC\n", ":2: SET failed: ERR wrong number of arguments"),
                Arguments.of("MULTI\nSET a 1\n", ":1: MULTI has no EXEC"),
                Arguments.of("SELECT 1\n", ":1: SELECT failed: ERR DB index is out of range (a cluster has only"),
                Arguments.of("SETT a 1\n", ":1: unknown command SETT"),
                Arguments.of("HEXPIRE h 1 FIELDS 1 f\n", ":1: unknown command HEXPIRE (select ServerVersion.REDIS_7_4"),
                Arguments.of("1000001 INCR a\n", ":1: the repeat count is not within 1 to 1000000"),
                Arguments.of("MIGRATE\n", ":1: MIGRATE is not allowed"),
                Arguments.of("REPLICAOF NO ONE\n", ":1: REPLICAOF is not allowed"),
                Arguments.of("ACL SETUSER app\n", ":1: ACL SETUSER is not allowed in initial data; define users with"),
                Arguments.of("WATCH a\nSET a 1\n", ":2: a write between WATCH and MULTI is not allowed"),
                Arguments.of(
                        "HEXPIRE h 1 FIELDS 1 f\nDELIFEQ a 1\n",
                        ":1: unknown command HEXPIRE (select ServerVersion.VALKEY_9_1"),
                Arguments.of("SET a 1 IFNE 2\n", ":1: SET failed: ERR syntax error (select ServerVersion.REDIS_8_8"),
                Arguments.of("CONFIG SET maxmemory 1\n", ":1: CONFIG SET is not allowed"),
                Arguments.of("SUBSCRIBE news\n", ":1: SUBSCRIBE is not allowed"),
                Arguments.of("EVAL \"redis.call('MIGRATE')\" 0\n", ":1: EVAL failed: ERR Unknown Redis command"),
                Arguments.of("SET a 1\nSET\0\n", ":2: the line contains a NUL byte"),
                Arguments.of("PK\3\4", " is compressed"),
                Arguments.of(SELECT_0 + "*3\r\n$3\r\nSET\r\n$9\r\na", ", byte 23: the file ends inside this command"),
                Arguments.of("*1\r\n$2\r\nPING\r\n", ", byte 0: malformed RESP"),
                Arguments.of("*1\r\n$1073741825\r\n", ", byte 0: malformed RESP: a length exceeds"),
                Arguments.of("REDIS0011", ": unexpected end of RDB at byte 9"),
                Arguments.of("REDIS0099", ": Can't handle RDB format version 0099"),
                Arguments.of("file a.aof seq 1 type x\n", ", line 1:"));
    }

    @ParameterizedTest
    @MethodSource("badFiles")
    void shouldNameFilePositionAndCauseWhenTheFileIsBad(String content, String message) throws IOException {
        Path data = file(content);
        assertThatThrownBy(() -> cluster(data).version(ServerVersion.REDIS_7_2).startStepped(1))
                .isInstanceOf(StartFailedException.class)
                .hasMessageContaining(data + message);
        assertThat(data).usingCharset(StandardCharsets.UTF_8).hasContent(content);
    }

    @Test
    void shouldFailWhenAFileIsMissing() throws IOException {
        assertThatThrownBy(() -> cluster(directory).startStepped(1)).hasMessageContaining("no AOF manifest");
        Files.writeString(directory.resolve("a.manifest"), "\uFEFFfile a.aof seq 1 type i\r\n\r\n");
        assertThatThrownBy(() -> cluster(directory).startStepped(1))
                .hasMessageContaining(directory.resolve("a.aof") + ": No such file");
        assertThatThrownBy(() -> EmbeddedRedis.builder()
                        .name("missing-data")
                        .initialData("classpath:no.rdb")
                        .start())
                .isInstanceOf(StartFailedException.class)
                .hasMessageContaining("classpath:no.rdb: No such resource");
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().contains("missing-data"));
        assertThatThrownBy(() -> cluster(directory).unformed(3).spec())
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining("unformed");
    }

    @Test
    @Tag("slow")
    void shouldRefuseAResetWhenALargeFileHasChanged() throws IOException {
        Path data = file("SET a " + "x".repeat(16 << 20) + "\n");
        try (EmbeddedRedis redis = EmbeddedRedis.builder().initialData(data).startStepped(1)) {
            redis.reset();
            file("SET a 1\n");
            assertThatThrownBy(redis::reset)
                    .isInstanceOf(ClusterjarException.class)
                    .hasMessageContaining("has changed since the start");
            assertThat(redis.initialMaster().execute("STRLEN", "a")).isEqualTo(16L << 20);
        }
    }

    @Test
    void shouldKeepTheInvariantsWhenSimulated() throws IOException {
        EmbeddedClusterBuilder builder = cluster(file(COMMANDS));
        assertThat(builder.spec()).isEqualTo(builder.spec()).asString().endsWith(" initialData=data");
        Simulation.of(builder)
                .duration(Duration.ofSeconds(20))
                .seedRange(1, 2)
                .run()
                .assertPassed();
    }
}
