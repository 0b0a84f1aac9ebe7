package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.edge.internal.monitor.SyncRecord;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.testing.OptionalPart;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.ScriptedUpstream;
import io.clusterjar.testing.Tier;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A replica whose central server replicates a command that the machine cannot execute. */
class StoppedReplicaTest {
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
                .config("databases", "32")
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

    /** Returns the reason of the stop. */
    private static String awaitStop(EdgeRedis edge) {
        await(edge, "health has the reason", () -> edge.health().reasonCodes().contains(CODE));
        return edge.health().reasons().stream()
                .filter(reason -> reason.contains("replicated command"))
                .findFirst()
                .orElse("");
    }

    private static void awaitKey(EdgeRedis edge, String key) {
        await(
                edge,
                key + " has arrived",
                () -> edge.health().isReady() && edge.client().get(key) != null);
    }

    private static void replicate(ScriptedUpstream central, String commands) throws IOException {
        ByteArrayOutputStream stream = new ByteArrayOutputStream(); // one write, because the replica may close the link
        for (String command : commands.split(";", -1)) {
            stream.writeBytes(RespWriter.request(command.split(" ", -1)));
        }
        central.replicate(stream.toByteArray());
    }

    @Tag("slow")
    @ParameterizedTest
    @TieredSource(
            value = {
                "INCR count;MSETEX 1 price secret, MSETEX, false",
                "INCR count;SET price secret;SELECT 20;SET far 1, SELECT, true"
            },
            addsLong = {
                "MSETEX 1 price secret EX 3600, MSETEX, false",
                "INCR count;SELECT 1;SET other 1;SELECT 0;SET price secret;SELECT 20;SET far 1, SELECT, false"
            })
    void shouldKeepItsLastDataAndResumeWithoutAGapWhenItsOptionsAreCorrected(
            String commands, String reported, boolean offHeap) throws IOException {
        try (EmbeddedRedis central = central();
                RespClient master = new RespClient(new Socket(HOST, central.port()))) {
            EdgeRedisBuilder builder = replicaOf(central.port());
            if (offHeap) {
                OptionalPart.CHRONICLE.assumeAvailable();
                builder.chronicle(1_000, 100);
            }
            try (EdgeRedis edge = builder.start()) {
                awaitHealthy(edge);
                master.call("INCR", "count");
                master.call("MULTI");
                for (String command : commands.split(";", -1)) {
                    master.call(command.split(" ", -1));
                }
                master.call("EXEC");
                master.call("SELECT", "0");
                master.call("SET", "later", "1");

                assertThat(awaitStop(edge))
                        .contains(reported, reported.equals("SELECT") ? "databases" : "--server-version valkey-9.1")
                        .doesNotContain("secret");
                assertStoppedAfterTheFirstWrite(edge);
            }
            Files.writeString(directory.resolve("node-1").resolve(SyncRecord.FILE), "time-ms=1 had-keys=true");
            try (EdgeRedis edge = builder.start()) {
                awaitStop(edge);
                assertStoppedAfterTheFirstWrite(edge);
                assertThat(edge.health().replicatedDataAge().orElseThrow()).isGreaterThan(Duration.ofDays(1));
            }
            builder.version(ServerVersion.VALKEY_9_1).config("databases", "32");
            try (EdgeRedis edge = builder.start()) {
                awaitKey(edge, "later");
                awaitHealthy(edge);

                assertThat(edge.client().get("price")).isEqualTo("secret");
                assertThat(edge.client().get("count")).isEqualTo(commands.contains("INCR") ? "2" : "1");
            }
            // Another number of databases makes a checkpoint unusable.
            assertThat(master.call("INFO", "stats")).contains(offHeap ? "sync_full:2\r" : "sync_full:1\r");
        }
    }

    private static void assertStoppedAfterTheFirstWrite(EdgeRedis edge) {
        assertThat(edge.health().isReady()).isTrue();
        assertThat(edge.health().reasonCodes()).containsExactlyInAnyOrder(CODE, "REPLICA_BEHIND");
        assertThat(edge.client().get("count")).isEqualTo("1");
        assertThat(node(edge).status().keys()).isEqualTo(1);
    }

    @Test
    void shouldGetPastTheCommandWithOneFullResync() {
        try (EmbeddedRedis central = central()) {
            ClusterNode master = central.initialMaster();
            try (EdgeRedis edge = replicaOf(central.port()).start()) {
                awaitHealthy(edge);
                master.execute("MSETEX", "1", "price", "5");
                awaitStop(edge);

                edge.machine().deployment().clock().advance(Duration.ofSeconds(11));

                awaitKey(edge, "price");
                awaitHealthy(edge);
            }
            assertThat(String.valueOf(master.execute("INFO", "stats")))
                    .contains("sync_full:2\r", "sync_partial_ok:0\r");
        }
    }

    /** The snapshot is still being written to the AOF when the transaction fails. */
    @Test
    @Tag("slow")
    void shouldUndoATransactionWhenItFollowsTheSnapshotAtOnce() throws IOException {
        try (ScriptedUpstream central = new ScriptedUpstream();
                EdgeRedis edge = replicaOf(central.port())
                        .config("rdb-key-save-delay", "100000")
                        .start()) {
            String keys = ScriptedUpstream.string("a", "1") + ScriptedUpstream.string("b", "1");
            central.send(ScriptedUpstream.rdb(11, keys));
            replicate(central, "INCR a;MULTI;INCR a;FLUSHALL;SET c 1 IFEQ 0;SET d 1;EXEC");

            assertThat(awaitStop(edge)).contains("command SET");
            assertThat(node(edge).execute("MGET", "a", "b", "c", "d")).isEqualTo(Arrays.asList("2", "1", null, null));
        }
    }

    @Tag("slow")
    @Test
    void shouldRestartFromItsFilesWhenNoAofCanUndoATransaction() throws IOException {
        try (ScriptedUpstream central = new ScriptedUpstream();
                EdgeRedis edge = replicaOf(central.port()).start()) {
            central.send(ScriptedUpstream.rdb(11, ScriptedUpstream.string("a", "1")));
            awaitHealthy(edge);
            await(
                    edge,
                    "the AOF has the snapshot",
                    () -> String.valueOf(node(edge).execute("INFO", "persistence"))
                            .contains("aof_rewrite_in_progress:0\r\naof_rewrite_scheduled:0"));
            node(edge).execute("CONFIG", "SET", "appendonly", "no");
            replicate(central, "MULTI;INCR a;SET c 1 IFEQ 0;EXEC");

            await(
                    edge,
                    "the node has stopped",
                    () -> edge.health().reasonCodes().contains("NODE_STOPPED"));
            awaitKey(edge, "a");
            assertThat(edge.client().get("a")).isEqualTo("1");
        }
    }

    /** Earlier releases skipped the command. A crash soon after a full resync leaves the file empty. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"1 msetex\n", "", "\0\0\0"})
    void shouldResyncFullyWhenAnEarlierReleaseHasSkippedAWrite(String content) throws IOException {
        Path record = directory.resolve("node-1/skipped-write");
        try (EmbeddedRedis central = central()) {
            ClusterNode master = central.initialMaster();
            master.execute("SET", "price", "5");
            try (EdgeRedis edge = replicaOf(central.port()).start()) {
                awaitKey(edge, "price");
                node(edge).execute("CONFIG", "SET", "replica-read-only", "no");
                node(edge).execute("SET", "price", "wrong");
            }
            Files.writeString(record, content);
            master.pause();

            try (EdgeRedis edge = replicaOf(central.port()).start()) {
                assertThat(edge.health().isReady()).isEqualTo(!content.contains("msetex"));
                master.resume();
                awaitHealthy(edge);

                assertThat(edge.client().get("price")).isEqualTo("5");
                await(edge, "the record is deleted", () -> Files.notExists(record));
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldResyncFullyWhenItRestartsAfterAPromotion() {
        try (EmbeddedRedis central = central()) {
            try (EdgeRedis edge = replicaOf(central.port()).start()) {
                awaitHealthy(edge);
                central.initialMaster().execute("MSETEX", "1", "price", "5");
                awaitStop(edge);
                edge.client().execute("REPLICAOF", "NO", "ONE");
                awaitHealthy(edge);
            }
            try (EdgeRedis edge = replicaOf(central.port()).start()) {
                awaitKey(edge, "price");
            }
        }
    }

    /** Valkey replicates {@code CLUSTER SETSLOT}, which a standalone replica rejects. */
    @Test
    void shouldContinueWhenTheFailedCommandsChangeNoData() throws IOException {
        String setSlot = "CLUSTER SETSLOT 7 MIGRATING " + "b".repeat(40);
        try (ScriptedUpstream central = new ScriptedUpstream();
                EdgeRedis edge = replicaOf(central.port())
                        .version(ServerVersion.VALKEY_9_1)
                        .start()) {
            central.send(ScriptedUpstream.rdb(11, ""));
            replicate(central, setSlot + ";MULTI;" + setSlot + ";EXEC;PUBLISH news;REPLCONF later option;GET;SET a 1");

            awaitKey(edge, "a");
            awaitHealthy(edge);
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({
        "EXEC, command EXEC",
        "MULTI;SET a 1;PUBLISH news;EXEC, command EXEC",
        "MULTI;SET a 1;RPUSH a 1;EXEC, The log has the error",
        "MULTI;SELECT 1;SET a 1;MOVE a 2 REPLACE;EXEC, command MOVE",
        "FCALL missing 0, command FCALL",
        "FUNCTION LOAD text, command FUNCTION LOAD",
        "CLUSTER LATER, command CLUSTER",
        "JSON.SET a $ 1, --modules json",
        "HPEXPIREAT a 1 FIELDS 1 f, --server-version redis-7.4",
        "SADDEX tags 60 a, It needs Redis 8.12"
    })
    void shouldApplyNothingMoreWhenAFailedCommandCanAffectData(String commands, String reason) throws IOException {
        try (ScriptedUpstream central = new ScriptedUpstream();
                EdgeRedis edge = replicaOf(central.port()).start()) {
            central.send(ScriptedUpstream.rdb(11, ""));
            replicate(central, commands + ";SET marker 1");

            assertThat(awaitStop(edge)).contains(reason);
            assertThat(node(edge).status().keys()).isZero();
        }
    }

    static List<ServerVersion> versions() {
        return Tier.isLong() ? List.of(ServerVersion.values()) : List.of(ServerVersion.REDIS_8_8);
    }

    @Tag("slow")
    @ParameterizedTest
    @MethodSource("versions")
    void shouldHaveNoReasonWhenARealServerReplicatesOrdinaryWritesAndFailsOver(ServerVersion version) {
        RealServer server = RealServer.valueOf(version.name());
        try (RealRedis first = RealRedis.start(server, "--repl-diskless-sync-delay", "0");
                RealRedis second = RealRedis.start(server, "--replicaof", HOST, Integer.toString(first.port()));
                RespClient toFirst = first.connect();
                RespClient toSecond = second.connect();
                EdgeRedis edge = replicaOf(first.port()).version(version).start()) {
            awaitHealthy(edge);
            writeAndAwait(toFirst, edge, "before");
            await(
                    edge,
                    "the second server is in sync",
                    () -> toSecond.call("INFO", "replication").contains("master_link_status:up"));

            assertThat(toFirst.call("FAILOVER", "TO", HOST, Integer.toString(second.port())))
                    .startsWith("+OK");
            await(edge, "the failover has ended", () -> toSecond.call("ROLE").contains("master"));
            writeAndAwait(toSecond, edge, "after");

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
