package io.clusterjar.edge;

import static io.clusterjar.testing.ScriptedUpstream.rdb;
import static io.clusterjar.testing.ScriptedUpstream.string;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.persistence.rdb.Crc64;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.testing.OptionalPart;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.ScriptedUpstream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Data of the releases after the emulated ones, through each way in which a machine or a test gets it. */
class LaterReleaseDataTest {
    private static final List<String> EACH_TYPE = List.of(
            "SET string v PXAT 4102444800000",
            "RPUSH list a b",
            "SADD set a b",
            "SADD integers 1 2",
            "ZADD sorted 1.5 a",
            "HSET hash f v",
            "HSETEX expiring PXAT 4102444800000 FIELDS 1 f v",
            "XADD stream 1-1 f v",
            "XGROUP CREATE stream workers 0",
            "XREADGROUP GROUP workers one STREAMS stream >",
            "PFADD visitors a");

    @TempDir
    Path directory;

    private static byte[] withChecksum(byte[] bytes) {
        int end = bytes.length - Long.BYTES;
        ByteBuffer.wrap(bytes).order(ByteOrder.LITTLE_ENDIAN).putLong(end, Crc64.update(0, bytes, 0, end));
        return bytes;
    }

    private Path aof(byte[] base, byte[] commands) throws IOException {
        Path aof = Files.createDirectories(directory.resolve("appendonlydir"));
        Files.write(aof.resolve("appendonly.aof.1.base.rdb"), base);
        Files.write(aof.resolve("appendonly.aof.1.incr.aof"), commands);
        return Files.writeString(
                aof.resolve("appendonly.aof.manifest"),
                "file appendonly.aof.1.base.rdb seq 1 type b\nfile appendonly.aof.1.incr.aof seq 1 type i\n");
    }

    private static EmbeddedRedis load(ServerVersion version, Path data) {
        return EmbeddedRedis.builder()
                .version(version)
                .engine(NodeEngine.EMBEDDED)
                .initialData(data)
                .start();
    }

    private EdgeRedisBuilder machine(String name, ServerVersion version) {
        return EdgeRedis.builder(directory.resolve(name)).version(version);
    }

    private static Object digest(EdgeRedis edge) {
        return edge.machine().nodes().get(0).execute("DEBUG", "DIGEST");
    }

    private static void await(EdgeRedis edge, String description, BooleanSupplier condition) {
        edge.machine().deployment().await().until(description, condition);
    }

    @Tag("slow")
    @ParameterizedTest
    @CsvSource({"REDIS_8_8, REDIS0015", "REDIS_8_8, REDIS0017", "VALKEY_9_1, VALKEY081"})
    void shouldKeepTheDigestWhenARealDumpHasALaterVersion(ServerVersion version, String header) throws IOException {
        byte[] dump;
        String digest;
        try (RealRedis real = RealRedis.start(RealServer.valueOf(version.name()), "--enable-debug-command", "yes");
                RespClient client = real.connect()) {
            EACH_TYPE.forEach(write -> assertThat(client.call(RespText.splitArgs(write))[0])
                    .as(write)
                    .isNotEqualTo((byte) '-'));
            client.call("ARSET", "array", "5", "v"); // Only Redis has arrays.
            client.call("SAVE");
            digest = client.call("DEBUG", "DIGEST").substring(1).strip();
            dump = Files.readAllBytes(real.directory().resolve("dump.rdb"));
        }
        System.arraycopy(header.getBytes(ISO_8859_1), 0, dump, 0, header.length());
        Path file = Files.write(directory.resolve("dump.rdb"), withChecksum(dump));

        for (Path data : List.of(file, aof(dump, new byte[0]))) {
            try (EmbeddedRedis redis = load(version, data)) {
                assertThat(redis.initialMaster().execute("DEBUG", "DIGEST")).isEqualTo(digest);
            }
        }
        try (EdgeRedis restored = machine("restored", version).restoreFrom(file).start()) {
            assertThat(digest(restored)).isEqualTo(digest);
        }
        try (ScriptedUpstream central = new ScriptedUpstream();
                EdgeRedis replica = machine("replica", version)
                        .replicaOf(Upstream.at("127.0.0.1", central.port()))
                        .start()) {
            central.send(dump);
            await(replica, "it is ready", () -> replica.health().isReady());
            assertThat(digest(replica)).isEqualTo(digest);
        }
        try (EdgeRedis reopened = machine("replica", version).start()) {
            assertThat(digest(reopened)).isEqualTo(digest);
        }
        OptionalPart.CHRONICLE.assumeAvailable();
        try (EdgeRedis offHeap = machine("off-heap", version)
                .chronicle(1_000, 100)
                .restoreFrom(file)
                .start()) {
            assertThat(digest(offHeap)).isEqualTo(digest);
        }
    }

    @Tag("slow")
    @Test
    void shouldKeepItsDataWhenTheCentralServerSendsAnUnknownRecord() throws IOException {
        try (ScriptedUpstream central = new ScriptedUpstream();
                EdgeRedis edge = machine("replica", ServerVersion.REDIS_8_8)
                        .replicaOf(Upstream.at("127.0.0.1", central.port()))
                        .start()) {
            central.send(rdb(17, string("price", "5")));
            await(edge, "it is ready", () -> edge.health().isReady());

            central.send(rdb(17, string("price", "6") + "\361" + string("blessed", "1")));

            await(
                    edge,
                    "health has the cause",
                    () -> edge.health().reasons().stream()
                            .anyMatch(reason ->
                                    reason.contains("BLESS SET") && reason.contains("keeps its previous data")));
            assertThat(edge.client().get("price")).isEqualTo("5");
        }
    }

    @Test
    void shouldAcceptALaterPayloadFromAnAofButNotFromAClient() throws IOException {
        byte[] payload = withChecksum(("\0\1v\21\0" + "\0".repeat(8)).getBytes(ISO_8859_1));
        byte[][] restore = RespText.splitArgs("RESTORE moved 0 payload REPLACE");
        restore[3] = payload;

        try (EmbeddedRedis redis = load(ServerVersion.REDIS_8_8, aof(rdb(17, ""), RespWriter.request(restore)));
                RespClient client = new RespClient(new Socket("127.0.0.1", redis.port()))) {
            assertThat(redis.client().get("moved")).isEqualTo("v");
            assertThat(new String(client.call(restore), ISO_8859_1)).contains("payload version or checksum are wrong");
        }
    }

    @Test
    void shouldNameTheReleaseWhenInitialDataCannotBeRepresented() throws IOException {
        Path manifest = aof(rdb(15, ""), RespWriter.request("LMOVEM", "a", "b", "LEFT", "RIGHT"));
        Path compressed = Files.writeString(directory.resolve("dump.rdb"), "VCS\1\1\0\0\0\4\"M\30");

        assertThatThrownBy(() -> load(ServerVersion.REDIS_8_8, manifest)).hasMessageContaining("Redis 8.10");
        assertThatThrownBy(() -> load(ServerVersion.VALKEY_9_1, compressed)).hasMessageContaining("rdbcompression");
    }
}
