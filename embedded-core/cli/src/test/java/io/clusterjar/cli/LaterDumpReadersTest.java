package io.clusterjar.cli;

import static io.clusterjar.testing.ScriptedUpstream.string;
import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisModule;
import io.clusterjar.ServerVersion;
import io.clusterjar.cli.api.Json;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.EdgeRedisBuilder;
import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.OtherJvm;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import io.clusterjar.testing.Repository;
import io.clusterjar.testing.RespClient;
import io.clusterjar.testing.RespText;
import io.clusterjar.testing.ScriptedUpstream;
import java.io.BufferedReader;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A dump of a later release, with the values of every module, through each reader of dumps. */
@Tag("slow")
class LaterDumpReadersTest {
    private static final String END = "\377" + "\0".repeat(8);
    private static final int PAYLOAD_FOOTER_BYTES = 10;
    private static final int MODULE_VALUE = 7;
    private static final List<String> WRITES = List.of(
            "SET string v",
            "RPUSH list a b",
            "SADD set a b",
            "ZADD sorted 1.5 a",
            "HSET hash f v",
            "HSETEX expiring PXAT 4102444800000 FIELDS 1 f v",
            "XADD stream 1-1 f v",
            // Only Redis has these two.
            "ARSET array 5 v",
            "VADD vectors VALUES 2 1 2 a");

    @TempDir
    Path home;

    private ServerVersion version = ServerVersion.REDIS_8_8;

    /** Returns a record for each type of the real server, and for the recorded payloads of Redis 8.8's modules. */
    private List<String> records() throws IOException {
        List<String> replies = new ArrayList<>();
        try (RealRedis real = RealRedis.start(RealServer.valueOf(version.name()));
                RespClient client = real.connect()) {
            for (String write : WRITES) {
                byte[][] request = RespText.splitArgs(write);
                client.call(request);
                replies.add(new String(client.call("DUMP".getBytes(ISO_8859_1), request[1]), ISO_8859_1));
            }
        }
        if (version == ServerVersion.REDIS_8_8) {
            replies.addAll(recordedDumps());
        }
        List<String> records = new ArrayList<>();
        replies.stream().filter(reply -> reply.matches("(?s)\\$\\d.*")).forEach(reply -> {
            String value = reply.substring(reply.indexOf('\n') + 1, reply.length() - 2 - PAYLOAD_FOOTER_BYTES);
            String key = "k" + records.size();
            records.add(value.substring(0, 1) + (char) key.length() + key + value.substring(1));
        });
        return records;
    }

    private static List<String> recordedDumps() throws IOException {
        List<String> replies = new ArrayList<>();
        for (String module : List.of("json", "bloom", "timeseries", "search")) {
            Path recordings = Repository.ROOT.resolve("embedded-core/modules/" + module + "/src/test/resources");
            try (Stream<Path> files = Files.walk(recordings.resolve("recordings"))) {
                for (Path file : files.filter(Files::isRegularFile).sorted().toList()) {
                    List<String> lines = Files.readAllLines(file, ISO_8859_1);
                    for (int i = 1; i < lines.size(); i++) {
                        if (lines.get(i - 1).startsWith("> [\"DUMP\"")) {
                            replies.add(Json.parse(lines.get(i).substring(2)).asString());
                        }
                    }
                }
            }
        }
        return replies;
    }

    private Path dump(String name, String header, List<String> records) throws IOException {
        Path file = Files.createDirectories(home.resolve(name)).resolve("dump.rdb");
        String writer = header.startsWith("VALKEY") ? "\372\12valkey-ver\0059.2.1" : "\372\11redis-ver\0068.12.0";
        return Files.writeString(file, header + writer + "\376\0" + String.join("", records) + END, ISO_8859_1);
    }

    /** Creates an AOF directory whose base file is the dump. */
    private static Path aof(Path parent, Path dump) throws IOException {
        Path aof = Files.createDirectories(parent.resolve("appendonlydir"));
        Files.copy(dump, aof.resolve("appendonly.aof.1.base.rdb"));
        Files.writeString(aof.resolve("appendonly.aof.manifest"), "file appendonly.aof.1.base.rdb seq 1 type b\n");
        return aof;
    }

    private Object load(Path data, Function<ClusterNode, Object> read) {
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .version(version)
                .modules(RedisModule.ALL)
                .initialData(data)
                .start()) {
            return read.apply(redis.node(0));
        }
    }

    private EdgeRedisBuilder machine(String name) {
        return EdgeRedis.builder(home.resolve(name)).version(version).modules(RedisModule.ALL);
    }

    private static Object digest(ClusterNode node) {
        return node.execute("DEBUG", "DIGEST");
    }

    private static Object digest(EdgeRedis edge) {
        return digest(EdgeHandles.deployment(edge).node(0));
    }

    private Invocation restore(EdgeRedis edge, Path file) {
        return Invocation.start(home, "edge", "restore", "" + file, "--replace", "--member=127.0.0.1:" + edge.port());
    }

    /** Starts the machine "replica", and sends it the file as a full resync. */
    private void replicate(Path file, Consumer<EdgeRedis> check) throws IOException {
        try (ScriptedUpstream central = new ScriptedUpstream();
                EdgeRedis edge = machine("replica")
                        .replicaOf(Upstream.at("127.0.0.1", central.port()))
                        .start()) {
            central.send(Files.readAllBytes(file));
            check.accept(edge);
        }
    }

    private Process server(Path directory, int port) throws IOException {
        String[] words =
                "server --bind 127.0.0.1 --port %d --modules all --enable-debug-command yes --server-version %s"
                        .formatted(port, version.id())
                        .split(" ", -1);
        return new ProcessBuilder(OtherJvm.command(System.getProperty("java.home"), List.of(), Main.class, words))
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .start();
    }

    private static void await(EdgeRedis edge, String description, BooleanSupplier condition) {
        EdgeHandles.deployment(edge).await().until(description, condition::getAsBoolean);
    }

    @ParameterizedTest
    @CsvSource({"REDIS_8_8, REDIS0014, REDIS0017, 16", "VALKEY_9_1, VALKEY080, VALKEY081, 6"})
    void shouldKeepTheDigestInEveryReader(ServerVersion selected, String own, String later, int types)
            throws Exception {
        version = selected;
        List<String> records = records();
        Path original = dump("original", own, records);
        Path file = dump("later", later, records);
        Object digest = load(original, node -> {
            assertThat(IntStream.range(0, records.size())
                            .mapToObj(i -> node.execute("TYPE", "k" + i))
                            .distinct())
                    .hasSize(types)
                    .doesNotContain("none");
            return digest(node);
        });

        assertThat(List.of(file, aof(home, file)))
                .allSatisfy(data -> assertThat(load(data, node -> digest(node))).isEqualTo(digest));
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .masters(1)
                .version(version)
                .modules(RedisModule.ALL)
                .initialData(file)
                .start()) {
            assertThat(digest(cluster.node(0))).isEqualTo(digest);
        }
        aof(home.resolve("copied/node-1"), file);
        for (EdgeRedisBuilder builder :
                List.of(machine("copied"), machine("restored").restoreFrom(file))) {
            try (EdgeRedis edge = builder.start()) {
                assertThat(digest(edge)).isEqualTo(digest);
            }
        }
        try (EdgeRedis edge = machine("running").start()) {
            restore(edge, file).succeeds();
            assertThat(digest(edge)).isEqualTo(digest);
        }
        replicate(file, edge -> {
            await(edge, "it is ready", () -> edge.health().isReady());
            assertThat(digest(edge)).isEqualTo(digest);
        });
        int port = FreePorts.next();
        Process server = server(file.getParent(), port);
        try (BufferedReader log = server.inputReader(ISO_8859_1)) {
            assertThat(log.lines().anyMatch(line -> line.contains("Ready to accept connections")))
                    .isTrue();
            try (RespClient client = new RespClient(new Socket("127.0.0.1", port))) {
                assertThat(client.call("DEBUG", "DIGEST")).contains(digest.toString());
            }
        } finally {
            server.destroyForcibly().waitFor();
        }
    }

    @ParameterizedTest
    @CsvSource({"REDIS_8_8, REDIS0017, 29", "VALKEY_9_1, VALKEY081, 23"})
    void shouldChangeNothingWhereverAnUnknownRecordIs(ServerVersion selected, String header, int firstUnknown)
            throws Exception {
        version = selected;
        List<String> known = records();
        Path previous = dump("previous", header, List.of(string("price", "5")));
        SplittableRandom random = new SplittableRandom(firstUnknown);
        Object digest = load(previous, node -> digest(node));
        machine("master").restoreFrom(previous).start().close();
        replicate(
                previous, edge -> await(edge, "it is ready", () -> edge.health().isReady()));

        for (int position : List.of(0, random.nextInt(1, known.size()), known.size())) {
            int type = random.nextInt(firstUnknown, 243);
            String cause = "unsupported record of type " + type + " ";
            List<String> records = new ArrayList<>(known);
            records.add(position, (char) type + string("a", "b"));
            Path file = dump("unknown-" + position, header, records);

            assertThatThrownBy(() -> load(file, node -> node)).hasMessageContaining(cause);
            assertThatThrownBy(machine("master").restoreReplacing(file)::start).hasMessageContaining(cause);
            try (EdgeRedis master = machine("master").start()) {
                assertThat(restore(master, file).fails(1)).contains(cause);
                assertThat(digest(master)).isEqualTo(digest);
            }
            replicate(file, edge -> {
                await(edge, cause, () -> edge.health().reasons().toString().contains(cause));
                assertThat(digest(edge)).isEqualTo(digest);
            });
            Path copied = aof(home.resolve("copied-" + position + "/node-1"), file);
            assertThatThrownBy(machine("copied-" + position)::start).hasMessageContaining(cause);
            assertThat(copied.resolve("appendonly.aof.1.base.rdb")).hasSameBinaryContentAs(file);
        }
        try (EdgeRedis reopened = machine("replica").start()) {
            assertThat(digest(reopened)).isEqualTo(digest);
        }
    }

    @Test
    void shouldNameTheRemedyForACountMinSketchOfRedis812() throws Exception {
        // The ID of the module type ends with its encoding version.
        String sketch = (char) MODULE_VALUE + "\1k\u0081\b\u00c4\u00a4\u00f96\u000f\u0010\1";
        Path file = dump("server", "REDIS0017", List.of(string("a", "b"), sketch));
        byte[] content = Files.readAllBytes(file);
        String[] advice = {"written by Redis 8.12.0", "count-min sketch", "Delete the sketches"};

        assertThatThrownBy(() -> load(file, node -> node)).hasMessageContainingAll(advice);
        try (EdgeRedis edge = machine("running").start()) {
            assertThat(restore(edge, file).fails(1)).contains(advice);
        }
        Process server = server(file.getParent(), FreePorts.next());
        try {
            assertThat(server.waitFor(1, TimeUnit.MINUTES)).isTrue();
            assertThat(server.exitValue()).isOne();
            assertThat(new String(server.getInputStream().readAllBytes(), ISO_8859_1))
                    .contains(advice);
        } finally {
            server.destroyForcibly();
        }
        assertThat(file).hasBinaryContent(content);
    }
}
