package io.clusterjar.edge;

import static io.clusterjar.testing.ScriptedUpstream.rdb;
import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.RedisModule;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.testing.OptionalPart;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.ScriptedUpstream;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;

/** A replica keeps its Search indexes through a full resync, although the RDB of a real server has none for it. */
@Tag("slow")
class IndexesAfterResyncTest {
    private static final String CREATE = "FT._CREATEIFNX products ON HASH SCHEMA name TEXT";

    @TempDir
    Path directory;

    private EdgeRedisBuilder replicaOf(ScriptedUpstream central) {
        return EdgeRedis.builder(directory)
                .modules(RedisModule.SEARCH)
                .replicaOf(Upstream.at("127.0.0.1", central.port()));
    }

    private static String product(String key, String name) {
        return "\4" + (char) key.length() + key + "\1\4name" + (char) name.length() + name;
    }

    /** Sends a snapshot and commands, and waits until the replica has applied them. */
    private static void resync(ScriptedUpstream central, EdgeRedis edge, String records, String command)
            throws IOException {
        central.send(rdb(11, records));
        central.replicate(RespWriter.request(command.split(" ", -1)));
        central.replicate(RespWriter.request("SET", "marker", records));
        edge.machine()
                .deployment()
                .await()
                .until(
                        "the marker has arrived",
                        () -> records.equals(edge.client().get("marker")));
    }

    private static void awaitKey(EdgeRedis edge, String key) {
        edge.machine()
                .deployment()
                .await()
                .until("the replica has " + key, () -> edge.client().exists(key));
    }

    private static String search(EdgeRedis edge, String query) {
        return String.valueOf(edge.client().execute("FT.SEARCH", "products", query, "NOCONTENT"));
    }

    @ParameterizedTest
    @TieredSource(
            value = "disabled, false",
            addsLong = {"swapdb, false", "disabled, true"})
    void shouldIndexTheNewDataWhenItHasResyncedAndRestarted(String load, boolean chronicle) throws IOException {
        try (ScriptedUpstream central = new ScriptedUpstream()) {
            EdgeRedisBuilder builder = replicaOf(central).config("repl-diskless-load", load);
            if (chronicle) {
                OptionalPart.CHRONICLE.assumeAvailable();
                builder.chronicle(100, 100);
            }
            try (EdgeRedis edge = builder.start()) {
                resync(central, edge, product("a", "tea"), CREATE);

                resync(central, edge, product("a", "milk") + product("b", "tea"), "PING");

                assertThat(search(edge, "tea")).isEqualTo("[1, b]");
            }
            try (EdgeRedis edge = builder.start()) {
                assertThat(search(edge, "tea")).isEqualTo("[1, b]");
            }
        }
    }

    @Test
    void shouldKeepItsOwnIndexWithoutABackupWhenTheMasterIsARealServer() {
        try (RealRedis real = RealRedis.start(RealServer.REDIS_7_2, "--repl-diskless-sync-delay", "0");
                RespClient central = real.connect();
                EdgeRedis edge = EdgeRedis.builder(directory)
                        .modules(RedisModule.SEARCH)
                        .config("repl-diskless-load", "swapdb")
                        .replicaOf(Upstream.at("127.0.0.1", real.port()))
                        .start()) {
            central.call("HSET", "a", "name", "milk");
            awaitKey(edge, "a");
            edge.client().execute("CONFIG", "SET", "replica-read-only", "no");
            edge.client().execute("FT.CREATE", "products", "SCHEMA", "name", "TEXT");
            edge.client().execute("CONFIG", "SET", "replica-read-only", "yes");

            central.call("MULTI");
            central.call("CLIENT", "KILL", "TYPE", "replica");
            central.call("HSET", "a", "name", "tea");
            central.call("SET", "beyond-the-backlog", "x".repeat(3_000_000));
            central.call("SET", "marker", "1");
            central.call("EXEC");
            awaitKey(edge, "marker");

            assertThat(central.call("INFO", "stats")).contains("sync_full:2");
            assertThat(search(edge, "tea")).isEqualTo("[1, a]");
            assertThat(directory.resolve("node-1")).isDirectoryNotContaining("glob:**/before-resync-*");
        }
    }

    @Test
    void shouldReplaceAKeptIndexWhenTheMasterCreatesItWithAnotherSchema() throws IOException {
        try (ScriptedUpstream central = new ScriptedUpstream()) {
            try (EdgeRedis edge = replicaOf(central).start()) {
                resync(central, edge, product("a", "milk"), CREATE);

                resync(central, edge, product("a", "tea"), CREATE.replace("name", "name AS title"));

                assertThat(search(edge, "@title:tea")).isEqualTo("[1, a]");
            }
            try (EdgeRedis edge = replicaOf(central).start()) {
                assertThat(search(edge, "@title:tea")).isEqualTo("[1, a]");
                assertThat(edge.client().execute("FT._LIST")).isEqualTo(List.of("products"));
            }
        }
    }
}
