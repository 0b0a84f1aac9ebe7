package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.testing.OptionalPart;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.ScriptedUpstream;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica whose central server replicates a command that the machine cannot execute. */
class SkippedWriteTest {
    private static final String HOST = "127.0.0.1";
    private static final String CODE = "WRITE_SKIPPED";
    private static final List<String> ORDINARY_WRITES = List.of(
            "SET session 1 EX 100",
            "SET expiring 1 PX 1",
            "GETEX session PERSIST",
            "INCRBYFLOAT total 1.5",
            "HSET user name Ann",
            "HINCRBYFLOAT user credit 0.5",
            "SADD tags a b c",
            "SPOP tags 2",
            "RPUSH jobs a b",
            "BLMOVE jobs done LEFT RIGHT 1",
            "ZADD rank 1 a",
            "BZPOPMIN rank 1",
            "XADD events MAXLEN ~ 10 * a 1",
            "XGROUP CREATE events workers 0",
            "XREADGROUP GROUP workers one STREAMS events >",
            "PUBLISH news hello",
            "MULTI",
            "INCR visits",
            "EXPIRE visits 100",
            "EXEC",
            "EVAL \"redis.call('INCR', 'a'); return redis.call('INCR', 'b')\" 0",
            "FUNCTION LOAD REPLACE \"#!lua name=shop\\nredis.register_function('one', function() return 1 end)\"",
            "SCRIPT FLUSH",
            "WAIT 1 100",
            "GET expiring");

    @TempDir
    Path directory;

    private EdgeRedisBuilder replicaOf(int port) {
        return EdgeRedis.builder(directory).replicaOf(Upstream.at(HOST, port));
    }

    /** Valkey sends Redis 7.2 a snapshot that it can read, but later commands as they are. */
    private static EmbeddedRedis central() {
        return EmbeddedRedis.builder()
                .version(ServerVersion.VALKEY_9_1)
                .engine(NodeEngine.EMBEDDED)
                .start();
    }

    private static Server node(EdgeRedis edge) {
        return edge.machine().nodes().get(0);
    }

    private static void await(EdgeRedis edge, String description, BooleanSupplier condition) {
        edge.machine().deployment().await().until(description, condition);
    }

    private static void awaitHealthy(EdgeRedis edge) {
        await(
                edge,
                "the machine is healthy",
                () -> edge.health().isReady() && edge.health().reasons().isEmpty());
    }

    private static void awaitOnlyTheSkippedWrite(EdgeRedis edge) {
        await(edge, "health has the reason", () -> edge.health().reasonCodes().equals(List.of(CODE)));
    }

    /** Reads the node itself, because health could still show an earlier sample. */
    private static String skippedCommand(EdgeRedis edge) {
        return edge.machine().deployment().query(() -> node(edge)
                .managedNode()
                .redisNode()
                .view()
                .vitals()
                .link()
                .skippedCommand());
    }

    private static void skipWrites(ClusterNode master, EdgeRedis edge) {
        awaitHealthy(edge);
        master.execute("MSETEX", "1", "price", "secret", "EX", "3600");
        master.execute("SET", "marker", "1");
        master.execute("DELIFEQ", "marker", "1");
        master.execute("HSETEX", "user", "EX", "3600", "FIELDS", "1", "name", "Ann");
        master.execute("DEL", "user");
        awaitOnlyTheSkippedWrite(edge);
    }

    @Test
    void shouldReportTheFirstCommandUntilAFullResync() {
        try (EmbeddedRedis central = central();
                EdgeRedis edge = replicaOf(central.port()).start()) {
            ClusterNode master = central.initialMaster();
            skipWrites(master, edge);

            assertThat(edge.health().isReady()).isTrue();
            assertThat(edge.health().reasons())
                    .singleElement()
                    .asString()
                    .contains("MSETEX", "--server-version")
                    .doesNotContain("secret");

            node(edge).execute("CONFIG", "RESETSTAT");
            master.execute("CLIENT", "KILL", "TYPE", "replica");
            master.execute("SET", "later", "1");
            await(edge, "the replica has continued", () -> "1".equals(node(edge).execute("GET", "later")));

            assertThat(String.valueOf(master.execute("INFO", "stats"))).contains("sync_full:1\r");
            assertThat(skippedCommand(edge)).isEqualTo("msetex");

            master.execute("DEBUG", "CHANGE-REPL-ID");
            master.execute("CLIENT", "KILL", "TYPE", "replica");
            awaitHealthy(edge);

            assertThat(edge.client().get("price")).isEqualTo("secret");
        }
    }

    /** A full resync would fail for ever, because Redis 7.2 cannot load the field's TTL. */
    @Test
    void shouldKeepTheReasonAndTheStreamUntilAResyncIsForced() {
        try (EmbeddedRedis central = central()) {
            ClusterNode master = central.initialMaster();
            try (EdgeRedis edge = replicaOf(central.port()).start()) {
                skipWrites(master, edge);
                master.execute("HSETEX", "lasting", "EX", "3600", "FIELDS", "1", "name", "Ann");
            }
            master.execute("SET", "later", "1");
            master.pause();
            try (EdgeRedis edge =
                    replicaOf(central.port()).config("databases", "32").start()) {
                assertThat(edge.health().reasonCodes()).contains(CODE);

                master.resume();
                await(edge, "the replica has continued", () -> "1"
                        .equals(node(edge).execute("GET", "later")));
                awaitOnlyTheSkippedWrite(edge);
                edge.client().execute("REPLICAOF", "NO", "ONE");
            }
            try (EdgeRedis edge =
                    replicaOf(central.port()).version(ServerVersion.VALKEY_9_1).start()) {
                awaitHealthy(edge);

                assertThat(edge.client().get("price")).isEqualTo("secret");
            }
            assertThat(directory.resolve("node-1/skipped-write")).doesNotExist();
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldResyncFullyWhenItRestartsAfterAPromotion(boolean offHeap) {
        try (EmbeddedRedis central = central()) {
            EdgeRedisBuilder builder = replicaOf(central.port());
            if (offHeap) {
                OptionalPart.CHRONICLE.assumeAvailable();
                builder.chronicle(1_000, 100);
            }
            try (EdgeRedis edge = builder.start()) {
                skipWrites(central.initialMaster(), edge);
            }
            try (EdgeRedis edge = builder.start()) {
                awaitOnlyTheSkippedWrite(edge);
                edge.client().execute("REPLICAOF", "NO", "ONE");
                awaitHealthy(edge);
            }
            for (int start = 1; start <= 2; start++) {
                try (EdgeRedis edge = builder.start()) {
                    awaitHealthy(edge);
                    assertThat(edge.client().get("price")).isEqualTo("secret");
                }
            }
        }
    }

    /** A crash soon after a full resync leaves the file empty, beside the old data. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"", "2 later format", "\0\0\0"})
    void shouldResyncFullyWhenTheRecordHasOtherContent(String content) throws IOException {
        try (EmbeddedRedis central = central()) {
            try (EdgeRedis edge = replicaOf(central.port()).start()) {
                skipWrites(central.initialMaster(), edge);
            }
            Files.writeString(directory.resolve("node-1/skipped-write"), content);

            try (EdgeRedis edge = replicaOf(central.port()).start()) {
                awaitHealthy(edge);
                assertThat(edge.client().get("price")).isEqualTo("secret");
            }
        }
    }

    @Tag("slow")
    @Test
    void shouldStartAgainWhenItHasSkippedACommandThatValkeyRefusesInAnAof() throws IOException {
        try (ScriptedUpstream central = new ScriptedUpstream()) {
            EdgeRedisBuilder builder = replicaOf(central.port()).version(ServerVersion.VALKEY_9_1);
            try (EdgeRedis edge = builder.start()) {
                central.send(ScriptedUpstream.rdb(11, ScriptedUpstream.string("a", "1")));
                central.replicate(RespWriter.request("MOVE", "a", "1", "REPLACE"));
                awaitOnlyTheSkippedWrite(edge);
            }
            try (EdgeRedis edge = builder.start()) {
                assertThat(edge.client().get("a")).isEqualTo("1");
            }
        }
    }

    @Test
    void shouldNameTheReleaseWhenNoVersionHasTheCommand() throws IOException {
        try (ScriptedUpstream central = new ScriptedUpstream();
                EdgeRedis edge = replicaOf(central.port())
                        .version(ServerVersion.REDIS_8_8)
                        .start()) {
            central.send(ScriptedUpstream.rdb(17, ""));
            central.replicate(RespWriter.request("SADDEX", "tags", "60", "a"));
            awaitOnlyTheSkippedWrite(edge);

            assertThat(edge.health().reasons().get(0))
                    .contains("SADDEX", "It needs Redis 8.12")
                    .doesNotContain("--server-version");
        }
    }

    /** Valkey replicates {@code CLUSTER SETSLOT}, which a standalone replica rejects. */
    @Test
    void shouldReportNothingWhenTheFailedCommandsChangeNoData() throws IOException {
        String setSlot = "CLUSTER SETSLOT 7 MIGRATING " + "b".repeat(40);

        assertThat(skippedAfter(setSlot + ";MULTI;" + setSlot + ";EXEC;PUBLISH news;REPLCONF later option;GET"))
                .isNull();
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "SELECT 99, select",
        "EXEC, exec",
        "MULTI;SET a 1;PUBLISH news;EXEC, exec",
        "EVALSHA 0000000000000000000000000000000000000000 0, evalsha",
        "FCALL missing 0, fcall",
        "FUNCTION LOAD text, function|load",
        "SET a 1;PFCOUNT a, pfcount",
        "CLUSTER FLUSHSLOT 7, cluster|flushslot",
        "CLUSTER LATER, cluster",
        "JSON.SET a $ 1, json.set"
    })
    void shouldReportAFailedCommandWhenItCanAffectData(String commands, String reported) throws IOException {
        assertThat(skippedAfter(commands)).isEqualTo(reported);
    }

    /** Replicates commands that are separated by semicolons, and returns the one that the replica reports, or null. */
    private String skippedAfter(String commands) throws IOException {
        try (ScriptedUpstream central = new ScriptedUpstream();
                EdgeRedis edge = replicaOf(central.port())
                        .version(ServerVersion.VALKEY_9_1)
                        .start()) {
            central.send(ScriptedUpstream.rdb(11, ""));
            for (String command : (commands + ";SET marker 1").split(";", -1)) {
                central.replicate(RespWriter.request(command.split(" ", -1)));
            }
            await(edge, "the marker has arrived", () -> "1".equals(node(edge).execute("GET", "marker")));
            return skippedCommand(edge);
        }
    }

    @Test
    void shouldNameTheCommandThatFailsInATransaction() {
        try (EmbeddedRedis central = central();
                EdgeRedis edge = replicaOf(central.port())
                        .config("replica-read-only", "no")
                        .start()) {
            awaitHealthy(edge);
            node(edge).execute("SET", "jobs", "local");

            central.initialMaster().execute("EVAL", "redis.call('INCR', 'a') redis.call('RPUSH', 'jobs', 1)", "0");

            await(edge, "health has the reason", () -> edge.health().reasons().stream()
                    .anyMatch(reason -> reason.contains("RPUSH")));
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @EnumSource
    void shouldHaveNoReasonWhenARealServerReplicatesOrdinaryWritesAndFailsOver(ServerVersion version) {
        RealServer server = RealServer.valueOf(version.name());
        try (RealRedis first = RealRedis.start(server, "--repl-diskless-sync-delay", "0");
                RealRedis second = RealRedis.start(server, "--replicaof", HOST, Integer.toString(first.port()));
                RespClient toFirst = first.connect();
                RespClient toSecond = second.connect();
                EdgeRedis edge = replicaOf(first.port()).version(version).start()) {
            awaitHealthy(edge);
            writeAndAwait(toFirst, edge, "before");
            await(edge, "the second server is in sync", () -> toSecond.call("INFO", "replication")
                    .contains("master_link_status:up"));

            assertThat(toFirst.call("FAILOVER", "TO", HOST, Integer.toString(second.port())))
                    .startsWith("+OK");
            await(edge, "the failover has ended", () -> toSecond.call("ROLE").contains("master"));
            writeAndAwait(toSecond, edge, "after");

            assertThat(skippedCommand(edge)).isNull();
            awaitHealthy(edge);
        }
    }

    private static void writeAndAwait(RespClient master, EdgeRedis edge, String marker) {
        master.call("FLUSHALL");
        for (String write : ORDINARY_WRITES) {
            assertThat((char) master.call(RespText.splitArgs(write))[0])
                    .as(write)
                    .isNotEqualTo('-');
        }
        master.call("SET", marker, "1");
        await(
                edge,
                "the replica has the marker",
                () -> node(edge).status().linkUp() && "1".equals(node(edge).execute("GET", marker)));
    }
}
