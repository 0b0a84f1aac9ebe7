package io.clusterjar.server;

import static java.util.stream.Collectors.joining;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisDataException;
import redis.clients.jedis.util.SafeEncoder;

/** Runs the modules in server processes, which have small heaps and share no credentials. */
@Tag("slow")
class ModuleProcessTest {
    private static final String OK = "OK";

    @TempDir
    Path directory;

    @Test
    void shouldRefuseJsonWriteWhenItsMatchesDoNotFitInMemory() throws IOException {
        int port = FreePorts.next();
        try (ForkedServer server = start(port, "");
                Jedis client = connect(server, port)) {
            String document = "[[" + "1,".repeat(94) + "1]]";
            String path = "$[" + "0,".repeat(20_000) + "0][*]";
            run(client, "JSON.SET k $ " + document);

            assertThat(run(client, "JSON.NUMINCRBY k " + path + " 1")).startsWith("OOM");
            assertThat(run(client, "JSON.SET k " + path + " 2")).startsWith("OOM");
            assertThat(run(client, "JSON.CLEAR k " + path)).startsWith("OOM");
            assertThat(run(client, "JSON.DEL k " + path)).startsWith("OOM");
            assertThat(run(client, "JSON.GET k")).contains(document);
        }
    }

    @Test
    void shouldKeepKeysAndRecoverWhenIndexDoesNotFitInMemory() throws IOException {
        int port = FreePorts.next();
        try (ForkedServer server = start(port, "--enable-debug-command yes");
                Jedis client = connect(server, port)) {
            String schema =
                    IntStream.range(0, 200).mapToObj(i -> "t AS t" + i + " TAG").collect(joining(" "));
            String tags = IntStream.range(0, 10_000).mapToObj(i -> "a" + i).collect(joining(","));
            run(client, "HSET small t a1");
            assertThat(run(client, "FT.CREATE early SCHEMA " + schema)).isEqualTo(OK);

            assertThat(run(client, "HSET large t " + tags)).isEqualTo("1");
            assertThat(run(client, "FT.CREATE late SCHEMA " + schema)).startsWith("OOM Not enough memory to index");
            assertThat(run(client, "FT.ALTER early SCHEMA ADD u TAG")).isEqualTo(OK);
            assertThat(run(client, "DEBUG RELOAD")).isEqualTo(OK);
            assertThat(run(client, "FT._LIST")).isEqualTo("[early]");
            assertThat(run(client, "FT.SEARCH early *")).startsWith("OOM Not enough memory to index all keys of early");
            assertThat(run(client, "FT.DROPINDEX early DD")).startsWith("OOM");
            assertThat(run(client, "FT.INFO early")).contains("Not enough memory to index the document");
            assertThat(run(client, "HGET large t")).contains(tags);

            run(client, "DEL large");
            assertThat(run(client, "FT.SEARCH early @t7:{a1} NOCONTENT")).isEqualTo("[1, small]");
        }
    }

    @Test
    void shouldRefuseEnormousValuesAndRangesAndKeepServing() throws IOException {
        int port = FreePorts.next();
        try (ForkedServer server = ForkedServer.startWithHeap(128, directory, arguments(port, ""));
                Jedis client = connect(server, port)) {
            run(client, "TS.ADD sparse 1 1 LABELS kind sparse");
            run(client, "TS.ADD sparse 9000000000000000 2");
            run(client, "TDIGEST.CREATE digest");
            run(client, "VADD vectors VALUES 2 1 1 a");

            for (String request : List.of(
                    "BF.RESERVE k 0.0001 100000000",
                    "BF.RESERVE k 1e-300 1000000000",
                    "BF.INSERT k CAPACITY 1000000000 ITEMS a",
                    "CF.RESERVE k 1000000000",
                    "CF.INSERT k CAPACITY 1000000000 ITEMS a",
                    "CMS.INITBYDIM k 10000000 10",
                    "CMS.INITBYDIM k 4294967296 4294967296",
                    "CMS.INITBYPROB k 0.00000001 0.0001",
                    "TOPK.RESERVE k 100000000",
                    "TOPK.RESERVE k 10 10000000 10 0.9",
                    "TDIGEST.CREATE k COMPRESSION 100000000",
                    "TDIGEST.MERGE k 1 digest COMPRESSION 100000000",
                    "TS.CREATE k CHUNK_SIZE 1073741824",
                    "TS.RANGE sparse - + AGGREGATION sum 1 EMPTY",
                    "TS.REVRANGE sparse - + AGGREGATION twa 1 EMPTY",
                    "TS.MRANGE - + AGGREGATION last 1 EMPTY FILTER kind=sparse",
                    "VADD k VALUES 2000000000 1 a",
                    "VADD k REDUCE 60000 VALUES 60000 " + "1 ".repeat(60_000) + "a",
                    "VRANDMEMBER vectors -2000000000")) {
                String[] words = request.split(" ", -1);
                assertThatThrownBy(() -> send(client, words), "%.60s", request)
                        .as("%.60s", request)
                        .isInstanceOf(JedisDataException.class)
                        .hasMessageNotContaining("unknown command");
                assertThat(client.exists("k")).as("%.60s", request).isFalse();
            }

            // The second filter of this chain would have 32,768 times the capacity of the first.
            run(client, "BF.RESERVE chain 0.0000001 2000 EXPANSION 32768");
            IntStream.range(0, 2000).forEach(i -> run(client, "BF.ADD chain " + i));
            assertThatThrownBy(() -> send(client, "BF.ADD", "chain", "more")).isInstanceOf(JedisDataException.class);
            assertThat(run(client, "BF.CARD chain")).isEqualTo("2000");
            assertThat(run(client, "TS.GET sparse")).isEqualTo("[9000000000000000, 2]");
        }
    }

    @Test
    void shouldLogInToOtherShardWithMasterauthAndMasteruser() throws IOException {
        List<Integer> ports = ForkedServer.freePorts(2);
        String options = "--cluster-enabled yes --requirepass secret";
        try (ForkedServer firstServer = start(ports.get(0), options);
                ForkedServer secondServer = start(ports.get(1), options);
                Jedis first = connect(firstServer, ports.get(0));
                Jedis second = connect(secondServer, ports.get(1))) {
            first.auth("secret");
            second.auth("secret");
            formCluster(first, second, ports.get(1));
            String create = "FT.CREATE i SCHEMA t TEXT";
            String search = "FT.SEARCH i lamp NOCONTENT";

            assertThat(run(first, create)).contains("check masteruser and masterauth");
            first.configSet("masterauth", "wrong");
            assertThat(run(first, create)).contains("check masteruser and masterauth");
            first.configSet("masterauth", "secret");
            assertThat(run(first, create)).isEqualTo("Index already exists"); // The repeat completes the creation.
            assertThat(run(second, "FT._LIST")).isEqualTo("[i]");
            second.hset("a", "t", "lamp");
            assertThat(run(first, search)).isEqualTo("[1, a]");

            first.aclSetUser("peer", "on", ">peer-secret", "~*", "+_shard.read");
            second.configSet("masteruser", "peer");
            second.configSet("masterauth", "peer-secret");
            assertThat(run(second, search)).contains("masteruser has no permissions");
            first.aclSetUser("peer", "+ft.search");
            assertThat(run(second, search)).isEqualTo("[1, a]");
            assertThat(run(second, "FT.DROPINDEX i")).contains("NOPERM");
            assertThat(run(first, "FT._LIST")).isEqualTo("[i]");
        }
    }

    private static void formCluster(Jedis first, Jedis second, int secondPort) {
        first.clusterAddSlotsRange(0, 8191);
        second.clusterAddSlotsRange(8192, 16_383);
        first.clusterMeet("127.0.0.1", secondPort);
        long deadlineNs = System.nanoTime() + TimeUnit.MINUTES.toNanos(1);
        for (Jedis node : List.of(first, second)) {
            while (!node.clusterInfo().contains("cluster_state:ok")) {
                assertThat(deadlineNs - System.nanoTime())
                        .as("time left to form the cluster")
                        .isPositive();
                LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(20));
            }
        }
    }

    private ForkedServer start(int port, String options) throws IOException {
        return ForkedServer.start(Files.createDirectory(directory.resolve("node-" + port)), arguments(port, options));
    }

    private static String[] arguments(int port, String options) {
        return ("--bind 127.0.0.1 --port " + port + " --modules all " + options)
                .strip()
                .split(" ", -1);
    }

    private static Jedis connect(ForkedServer server, int port) {
        server.awaitLine("Ready to accept connections");
        return ForkedServer.client(port);
    }

    private static Object send(Jedis client, String... words) {
        return client.sendCommand(
                () -> words[0].getBytes(StandardCharsets.UTF_8), Arrays.copyOfRange(words, 1, words.length));
    }

    /** Returns the reply or the error as text. */
    private static String run(Jedis client, String line) {
        try {
            return String.valueOf(SafeEncoder.encodeObject(send(client, line.split(" ", -1))));
        } catch (JedisDataException e) {
            return e.getMessage();
        }
    }
}
