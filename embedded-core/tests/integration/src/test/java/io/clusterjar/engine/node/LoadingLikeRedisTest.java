package io.clusterjar.engine.node;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.RedisDeployment;
import io.clusterjar.engine.cluster.ClusterTrace;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.RealTimeRuntime;
import io.clusterjar.runtime.disk.MemoryDisk;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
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
    private RealTimeRuntime runtime;
    private MemoryDisk disk;

    @BeforeEach
    void setUp() {
        runtime = new RealTimeRuntime("loading", 1);
    }

    @AfterEach
    void tearDown() {
        runtime.close();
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
                disk.replace(home.relativize(file).toString().replace('\\', '/'), Files.readAllBytes(file));
            }
        }
        NodeHost host = runtime.createHost("node");
        ServerConfig config = new ServerConfig();
        for (int i = 0; i < settings.length; i += 2) {
            config.set(settings[i], settings[i + 1]);
        }
        NodePorts ports = new NodePorts(
                new JumpingClock(host.clock()), host.timers(), host.random(), host.net(), disk, host.memory());
        ProcessControl control = new ProcessControl() {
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
        RedisNode node =
                runtime.call(host, () -> new RedisNode(ports, config, new Address("127.0.0.1", 0), trace, control));
        host.attach(node::endIteration, failure -> {
            throw new AssertionError(failure);
        });
        return node;
    }

    /** A clock whose monotonic time advances by one second on every read. */
    private static final class JumpingClock implements Clock {
        private final Clock clock;
        private long ns;

        JumpingClock(Clock clock) {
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

    private static RealRedis startRedis(Path home, String cluster) {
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

    private static Map<String, String> collectReplies(RespClient client) {
        Map<String, String> replies = new LinkedHashMap<>();
        String info = client.call("INFO", "persistence");
        assertThat(info).contains("\r\nloading:1\r\n", "\r\nrdb_last_load_keys_expired:0\r\n");
        replies.put("fields", info.replaceAll("^\\$\\d+\r\n|:[^\r]*", ""));
        for (String request : REQUESTS) {
            replies.put(replies.size() + " " + request, client.call(request.split(" ")));
        }
        assertThat(client.call("INFO", "persistence")).contains("\r\nloading:1\r\n");
        return replies;
    }

    private void assertSameReplies(Path home, String cluster) throws IOException {
        Map<String, String> expected;
        try (RealRedis redis = startRedis(home, cluster);
                RespClient client = redis.connect()) {
            expected = collectReplies(client);
        }
        RedisNode node = node(home, "cluster-enabled", cluster);
        boolean[] loaded = new boolean[1];
        runtime.atSafepoint(() -> loaded[0] = node.load());
        assertThat(loaded[0]).isFalse();
        try (RespClient client = connect(node.address().host(), node.address().port())) {
            Map<String, String> replies = collectReplies(client);
            SoftAssertions.assertSoftly(soft -> expected.forEach((request, reply) ->
                    soft.assertThat(replies.get(request)).as(request).isEqualTo(reply)));
            String before = client.call("INFO", "persistence");
            runtime.atSafepoint(() -> loaded[0] = node.load());
            assertThat(client.call("INFO", "persistence")).isNotEqualTo(before); // loading has progressed

            runtime.atSafepoint(node::start);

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
        assertSameReplies(
                save(EmbeddedRedis.builder()
                        .directory(directory)
                        .config("rdbcompression", "no")
                        .start()),
                "no");
    }

    @Test
    void shouldAnswerWhileItLoadsInACluster() throws IOException {
        assertSameReplies(
                save(EmbeddedCluster.builder()
                        .masters(1)
                        .directory(directory)
                        .config("rdbcompression", "no")
                        .start()),
                "yes");
    }

    @Test
    void shouldNotSaveWhenShutDownDuringLoading() throws IOException {
        Path home = save(EmbeddedRedis.builder()
                .directory(directory)
                .config("rdbcompression", "no")
                .start());
        RedisNode node = node(home, "save", "3600 1");
        runtime.atSafepoint(node::load);
        try (RespClient client = connect(node.address().host(), node.address().port())) {
            runtime.atSafepoint(node::prepareShutdown); // as on SIGTERM
            assertThatThrownBy(() -> client.call("SHUTDOWN", "SAVE")).hasMessageContaining("closed");
        }
        assertThat(disk.read("dump.rdb")).isEqualTo(Files.readAllBytes(home.resolve("dump.rdb")));
    }

    @Test
    void shouldNeitherServeNorSaveBeforeLoadingStarts() throws IOException {
        Path home = save(EmbeddedRedis.builder().directory(directory).start());
        RedisNode node = node(home, "save", "3600 1");
        try (RespClient client = connect(node.address().host(), node.address().port())) {
            assertThat(client.call("GET", "k1")).startsWith("-LOADING ");
            assertThat(client.call("SET", "k1", "another")).startsWith("-LOADING ");
            assertThat(client.call("INFO", "persistence")).contains("\r\nloading:1\r\n");
            runtime.atSafepoint(node::prepareShutdown);
            runtime.atSafepoint(() -> assertThat(node.onSignal(false)).isTrue());
            assertThatThrownBy(() -> client.call("PING")).hasMessageContaining("closed");
        }
        assertThat(disk.read("dump.rdb")).isEqualTo(Files.readAllBytes(home.resolve("dump.rdb")));
    }

    @Tag("slow")
    @Test
    void shouldLoadAnAofIncrementally() throws IOException {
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
        int steps = 0;
        try (RespClient client = connect(node.address().host(), node.address().port())) {
            for (; !loaded[0]; steps++) {
                assertThat(client.call("ECHO", "it hears")).contains("it hears");
                runtime.atSafepoint(() -> loaded[0] = node.load());
            }
            assertThat(client.call("GET", "k1")).startsWith("-LOADING ");
            assertThat(client.call("INFO", "persistence")).contains("\r\naof_enabled:1\r\n", "\r\nloading:1\r\n");
            runtime.atSafepoint(node::start);
            assertThat(client.call("DEBUG", "DIGEST")).isEqualTo(written);
        }
        assertThat(steps).isGreaterThan(5);
        assertThat(log).anyMatch(line -> line.startsWith("DB loaded from append only file: "));
    }

    private static RespClient connect(String host, int port) throws IOException {
        return new RespClient(new Socket(host, port));
    }
}
