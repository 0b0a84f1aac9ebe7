package io.clusterjar.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import io.clusterjar.cluster.ClusterTrace;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.net.Address;
import io.clusterjar.persistence.MemoryDisk;
import io.clusterjar.runtime.LiveWorld;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import io.clusterjar.time.Clock;
import java.io.IOException;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Compares the replies of an embedded node and {@code redis-server} while they load the same files. */
@Tag("once")
class LoadingLikeRedisTest {
    /** At 10 ms per key, {@code redis-server} is still loading after the last request. */
    private static final int KEYS = 1000;

    private static final List<String> REQUESTS = List.of(
            "PING",
            "ECHO a",
            "GET k1",
            "SET k1 v",
            "EXISTS {a}1 {b}2",
            "DBSIZE",
            "CONFIG GET timeout",
            "CONFIG SET timeout 0",
            "CONFIG SET appendonly no",
            "CONFIG SET timeout x appendonly yes",
            "CONFIG SET nosuch x appendonly yes",
            "CONFIG SET appendonly yes nosuch x",
            "CONFIG SET repl-diskless-load disabled",
            "BGSAVE",
            "SAVE",
            "BGREWRITEAOF",
            "REPLICAOF no one",
            "ROLE",
            "WAIT 0 0",
            "MULTI",
            "GET k1",
            "EXEC",
            "MULTI",
            "EXEC",
            "WATCH k1",
            "UNWATCH",
            "PUBLISH a b",
            "EVAL return 0",
            "SCRIPT EXISTS a",
            "FUNCTION LIST",
            "KEYS *",
            "FLUSHALL",
            "CLUSTER INFO",
            "CLUSTER NODES",
            "CLUSTER KEYSLOT a",
            "ACL WHOAMI",
            "CLIENT PAUSE 0",
            "MEMORY USAGE k1",
            "MEMORY STATS",
            "OBJECT ENCODING k1",
            "SWAPDB 0 1",
            "MODULE LIST",
            "SHUTDOWN ABORT",
            "PSYNC ? -1");

    @TempDir
    Path directory;

    private final List<String> log = new ArrayList<>();
    private LiveWorld world;
    private MemoryDisk disk;

    @BeforeEach
    void begin() {
        world = new LiveWorld("loading", 1);
    }

    @AfterEach
    void end() {
        world.close();
    }

    private Path save(RedisDeployment deployment) {
        try (deployment) {
            for (int i = 0; i < KEYS; i++) {
                deployment.nodes().get(0).execute("SET", "k" + i, "value ".repeat(500));
            }
            deployment.nodes().get(0).execute("SAVE");
        }
        return directory.resolve("node-1");
    }

    /** Creates a node from the files in {@code home}. Its clock jumps, so it loads 16 KB per call. */
    private RedisNode node(Path home, String... settings) throws IOException {
        disk = new MemoryDisk("/data");
        try (Stream<Path> files = Files.walk(home)) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                disk.replace(home.relativize(file).toString(), Files.readAllBytes(file));
            }
        }
        NodeHost host = world.host("node");
        ServerConfig config = new ServerConfig();
        for (int i = 0; i < settings.length; i += 2) {
            config.set(settings[i], settings[i + 1]);
        }
        NodePorts ports =
                new NodePorts(new Jumping(host.clock()), host.timers(), host.random(), host.net(), disk, host.memory());
        NodeLife life = new NodeLife() {
            @Override
            public void crash() {
                host.kill();
            }

            @Override
            public void exit() {
                host.kill();
            }

            @Override
            public void sleep(long durationMs) {
                throw new AssertionError("nobody asked for that");
            }
        };
        ClusterTrace trace = new ClusterTrace() {
            @Override
            public void log(String text) {
                log.add(text);
            }
        };
        RedisNode node = world.call(host, () -> new RedisNode(ports, config, new Address("127.0.0.1", 0), trace, life));
        host.attach(node::endTurn, failure -> {
            throw new AssertionError(failure);
        });
        return node;
    }

    /** A clock whose monotonic time advances by one second on every read. */
    private static final class Jumping implements Clock {
        private final Clock clock;
        private long ns;

        Jumping(Clock clock) {
            this.clock = clock;
        }

        @Override
        public long nowMs() {
            return clock.nowMs();
        }

        @Override
        public long nowUs() {
            return clock.nowUs();
        }

        @Override
        public long monotonicNs() {
            ns += 1_000_000_000;
            return ns;
        }
    }

    private static RealRedis real(Path home, String cluster) {
        return RealRedis.start(
                "--dir",
                home.toString(),
                "--cluster-enabled",
                cluster,
                "--key-load-delay",
                "10000",
                "--loading-process-events-interval-bytes",
                "1024");
    }

    private static Map<String, String> answers(RespClient client) {
        Map<String, String> answers = new LinkedHashMap<>();
        String info = client.call("INFO", "persistence");
        assertThat(info).contains("\r\nloading:1\r\n", "\r\nrdb_last_load_keys_expired:0\r\n");
        answers.put("fields", info.replaceAll("^\\$\\d+\r\n|:[^\r]*", ""));
        for (String request : REQUESTS) {
            answers.put(answers.size() + " " + request, client.call(request.split(" ")));
        }
        assertThat(client.call("INFO", "persistence")).contains("\r\nloading:1\r\n");
        return answers;
    }

    private void answersAlike(Path home, String cluster) throws IOException {
        Map<String, String> expected;
        try (RealRedis redis = real(home, cluster);
                RespClient client = redis.connect()) {
            expected = answers(client);
        }
        RedisNode node = node(home, "cluster-enabled", cluster);
        boolean[] loaded = new boolean[1];
        world.atSafepoint(() -> loaded[0] = node.load());
        assertThat(loaded[0]).isFalse();
        try (RespClient client = connect(node.address().host(), node.address().port())) {
            Map<String, String> answers = answers(client);
            SoftAssertions.assertSoftly(soft -> expected.forEach((asked, answer) ->
                    soft.assertThat(answers.get(asked)).as(asked).isEqualTo(answer)));
            String before = client.call("INFO", "persistence");
            world.atSafepoint(() -> loaded[0] = node.load());
            assertThat(client.call("INFO", "persistence")).isNotEqualTo(before); // loading has progressed

            world.atSafepoint(node::start);

            assertThat(client.call("DBSIZE")).isEqualTo(":" + KEYS + "\r\n");
            assertThat(client.call("INFO", "persistence")).contains("\r\nloading:0\r\n");
        }
        assertThat(log)
                .anyMatch(line -> line.startsWith("Loading RDB produced by version "))
                .contains("Done loading RDB, keys loaded: " + KEYS + ", keys expired: 0.")
                .anyMatch(line -> line.matches("DB loaded from disk: \\d+\\.\\d{3} seconds"));
    }

    @Test
    void shouldAnswerWhileItLoads() throws IOException {
        answersAlike(
                save(EmbeddedRedis.builder()
                        .directory(directory)
                        .config("rdbcompression", "no")
                        .start()),
                "no");
    }

    @Test
    void shouldAnswerWhileItLoadsInACluster() throws IOException {
        answersAlike(
                save(EmbeddedCluster.builder()
                        .masters(1)
                        .directory(directory)
                        .config("rdbcompression", "no")
                        .start()),
                "yes");
    }

    @Test
    void shouldLeaveTheFileAloneWhenItIsEndedWhileItLoads() throws IOException {
        Path home = save(EmbeddedRedis.builder()
                .directory(directory)
                .config("rdbcompression", "no")
                .start());
        RedisNode node = node(home, "save", "3600 1");
        world.atSafepoint(node::load);
        try (RespClient client = connect(node.address().host(), node.address().port())) {
            world.atSafepoint(node::prepareToEnd); // as on SIGTERM
            assertThatThrownBy(() -> client.call("SHUTDOWN", "SAVE")).hasMessageContaining("closed");
        }
        assertThat(disk.read("dump.rdb")).isEqualTo(Files.readAllBytes(home.resolve("dump.rdb")));
    }

    @Test
    void shouldServeNobodyAndSaveNothingBeforeItBeginsToLoad() throws IOException {
        Path home = save(EmbeddedRedis.builder().directory(directory).start());
        RedisNode node = node(home, "save", "3600 1");
        try (RespClient client = connect(node.address().host(), node.address().port())) {
            assertThat(client.call("GET", "k1")).startsWith("-LOADING ");
            assertThat(client.call("SET", "k1", "another")).startsWith("-LOADING ");
            assertThat(client.call("INFO", "persistence")).contains("\r\nloading:1\r\n");
            world.atSafepoint(node::prepareToEnd);
            world.atSafepoint(() -> assertThat(node.onSignal(false)).isTrue());
            assertThatThrownBy(() -> client.call("PING")).hasMessageContaining("closed");
        }
        assertThat(disk.read("dump.rdb")).isEqualTo(Files.readAllBytes(home.resolve("dump.rdb")));
    }

    @Test
    void shouldLoadALogInPieces() throws IOException {
        Object written;
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                        .directory(directory)
                        .config("appendonly", "yes")
                        .start();
                RespClient client = connect(
                        redis.initialMaster().host(), redis.initialMaster().port())) {
            client.call("SELECT", "3");
            for (int i = 0; i < KEYS; i++) {
                client.call("SET", "k" + i, "value ".repeat(500));
                client.call("MULTI");
                client.call("INCR", "transactions");
                client.call("APPEND", "long", "value ".repeat(50));
                client.call("EXEC");
            }
            written = client.call("DEBUG", "DIGEST");
        }
        RedisNode node = node(directory.resolve("node-1"), "appendonly", "yes");
        boolean[] loaded = new boolean[1];
        int pieces = 0;
        try (RespClient client = connect(node.address().host(), node.address().port())) {
            for (; !loaded[0]; pieces++) {
                assertThat(client.call("ECHO", "it hears")).contains("it hears");
                world.atSafepoint(() -> loaded[0] = node.load());
            }
            assertThat(client.call("GET", "k1")).startsWith("-LOADING ");
            assertThat(client.call("INFO", "persistence")).contains("\r\naof_enabled:1\r\n", "\r\nloading:1\r\n");
            world.atSafepoint(node::start);
            assertThat(client.call("DEBUG", "DIGEST")).isEqualTo(written);
        }
        assertThat(pieces).isGreaterThan(5);
        assertThat(log).anyMatch(line -> line.startsWith("DB loaded from append only file: "));
    }

    private static RespClient connect(String host, int port) throws IOException {
        return new RespClient(new Socket(host, port));
    }
}
