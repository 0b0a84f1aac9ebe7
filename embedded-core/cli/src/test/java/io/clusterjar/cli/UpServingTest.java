package io.clusterjar.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.testing.FreePorts;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

/** The options of {@code up} that clients notice on its fixed ports. */
class UpServingTest {
    private static final int TIMEOUT_MS = 60_000;

    private final Path home;

    UpServingTest(@TempDir Path home) {
        this.home = home;
    }

    @Test
    void shouldServeAClusterOnTheChosenPortsUntilInterrupted() throws Exception {
        int port = FreePorts.consecutive(4);
        try (Invocation server = up(
                "--port=" + port,
                "--masters",
                "2",
                "--replicas",
                "1",
                "--config",
                "repl-backlog-size=100mb",
                "--config",
                "user=alice on nopass +ping",
                "--config=user=bob on",
                "--config=rename-command=DEBUG \"\"",
                "--config",
                "rename-command=FLUSHALL sweep")) {
            assertThat(server.out())
                    .contains("127.0.0.1:" + port + "  master of slots 0-8191")
                    .contains("127.0.0.1:" + (port + 1) + "  master of slots 8192-16383")
                    .contains("127.0.0.1:" + (port + 2) + "  replica of 127.0.0.1:" + port)
                    .contains("127.0.0.1:" + (port + 3) + "  replica of 127.0.0.1:" + (port + 1))
                    .contains("redis-cli -c -p " + port);
            try (Jedis jedis = new Jedis("127.0.0.1", port + 1, TIMEOUT_MS)) {
                assertThat(jedis.clusterInfo()).contains("cluster_state:ok", "cluster_known_nodes:4");
                assertThat(jedis.set("foo", "bar")).isEqualTo("OK");
                assertThat(jedis.configGet("repl-backlog-size")).containsEntry("repl-backlog-size", "104857600");
                assertThat(jedis.aclUsers()).containsExactly("alice", "bob", "default");
                assertThat(jedis.sendCommand(() -> "SWEEP".getBytes(StandardCharsets.UTF_8)))
                        .isEqualTo("OK".getBytes(StandardCharsets.UTF_8));
                assertThatThrownBy(() -> jedis.sendCommand(() -> "DEBUG".getBytes(StandardCharsets.UTF_8), "HELP"))
                        .hasMessageStartingWith("ERR unknown command");
            }
            stop(server);
        }
        assertFree(port, 4);
    }

    @Test
    void shouldServeOneMasterWithReplicasBehindAPasswordWhenStandalone() throws Exception {
        int port = FreePorts.consecutive(2);
        try (Invocation server = up("--standalone", "--port", "" + port, "--replicas", "1", "--password", "secret")) {
            assertThat(server.out())
                    .contains("127.0.0.1:" + port + "  master\n")
                    .contains("127.0.0.1:" + (port + 1) + "  replica of 127.0.0.1:" + port)
                    .contains("redis-cli -p " + port + " --askpass")
                    .doesNotContain("secret");
            try (Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                assertThatThrownBy(() -> jedis.get("foo"))
                        .isInstanceOf(JedisDataException.class)
                        .hasMessageStartingWith("NOAUTH");
                assertThat(jedis.auth("secret")).isEqualTo("OK");
                assertThat(jedis.info("replication")).contains("role:master", "connected_slaves:1");
                assertThat(jedis.info("cluster")).contains("cluster_enabled:0");
            }
            stop(server);
        }
        assertFree(port, 2);
    }

    @Test
    void shouldServeTheSelectedVersion() throws Exception {
        int port = FreePorts.consecutive(1);
        String options = "--standalone --replicas 0 --config availability-zone=a --server-version valkey-9.1 --port ";
        try (Invocation server = up((options + port).split(" "));
                Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
            assertThat(jedis.info("server")).contains("valkey_version:9.1.", "availability_zone:a");
            stop(server);
        }
    }

    @Test
    void shouldServeTheServersOfATwemproxyFile(@TempDir Path directory) throws Exception {
        int port = FreePorts.consecutive(3);
        Path file = directory.resolve("nutcracker.yml");
        Files.writeString(
                file,
                "alpha:\n  listen: 127.0.0.1:" + (port + 2)
                        + "\n  redis: true\n  servers:\n  - 127.0.0.1:1:1\n  - 127.0.0.1:2:1\n");
        try (Invocation server = up("--port=" + port, "--twemproxy=" + file)) {
            assertThat(server.out())
                    .contains("127.0.0.1:" + (port + 1) + "  master\n")
                    .contains("127.0.0.1:" + (port + 2) + "  proxy\n")
                    .contains("redis-cli -p " + (port + 2) + "\n");
            try (Jedis jedis = new Jedis("127.0.0.1", port + 2)) {
                jedis.getConnection().connect();
                jedis.getConnection().setSoTimeout(TIMEOUT_MS);
                assertThat(jedis.mset("a", "1", "b", "2", "c", "3")).isEqualTo("OK");
                assertThat(jedis.mget("a", "b", "c")).containsExactly("1", "2", "3");
            }
            stop(server);
        }
        assertFree(port, 3);
    }

    @Test
    void shouldServeOverTlsAndPrintTheCaCertificate() throws Exception {
        int port = FreePorts.consecutive(1);
        try (Invocation server = up("--standalone", "--tls", "--port=" + port)) {
            String description = server.out();
            assertThat(description).contains("redis-cli --tls --cacert ").contains(" -p " + port);
            Path authority = Path.of(description.replaceAll("(?s).*--cacert (\\S+).*", "$1"));
            assertThat(authority).isAbsolute();
            assertThat(Files.readString(authority)).startsWith("-----BEGIN CERTIFICATE-----");
            stop(server);
            assertThat(authority).doesNotExist();
        }
    }

    @Test
    void shouldLoadTheAofWhenRestartedInTheSameDirectory(@TempDir Path directory) throws Exception {
        int port = FreePorts.consecutive(1);
        for (long incarnation = 1; incarnation <= 2; incarnation++) {
            try (Invocation server = up(
                            "--standalone",
                            "--port=" + port,
                            "--directory=" + directory,
                            "--config=appendonly=yes",
                            "--config=appendfsync=always");
                    Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                assertThat(server.out()).contains("127.0.0.1:" + port);
                assertThat(jedis.incr("lives")).isEqualTo(incarnation);
            }
        }
    }

    @Test
    void shouldLoadTheRdbWhenRestartedInTheSameDirectory(@TempDir Path directory) throws Exception {
        int port = FreePorts.consecutive(1);
        String[] options = {"--standalone", "--port=" + port, "--directory=" + directory, "--config=save=3600 1"};
        try (Invocation server = up(options)) {
            try (Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                jedis.set("cart:42", "book");
            }
            stop(server);
        }
        try (Invocation server = up(options)) {
            try (Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                assertThat(jedis.get("cart:42")).isEqualTo("book");
            }
            stop(server);
        }
    }

    @Tag("slow")
    @Test
    void shouldRestartACrashedNodeWhenConfigured() throws Exception {
        int port = FreePorts.consecutive(1);
        try (Invocation server = up("--standalone", "--port=" + port, "--restart=1")) {
            try (Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                assertThatThrownBy(() -> jedis.sendCommand(() -> "DEBUG".getBytes(StandardCharsets.UTF_8), "SEGFAULT"))
                        .isInstanceOf(JedisConnectionException.class);
            }
            server.awaitOutput("127.0.0.1:" + port + "  was down and has been restarted");
            try (Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                assertThat(jedis.ping()).isEqualTo("PONG");
            }
            stop(server);
        }
    }

    private Invocation up(String... options) throws InterruptedException {
        String[] args = Stream.concat(Stream.of("up"), Stream.of(options)).toArray(String[]::new);
        return Invocation.start(home, args).awaitOutput("Press Ctrl-C to stop.");
    }

    private static void stop(Invocation up) {
        up.close();
        up.succeeds();
    }

    private static void assertFree(int first, int count) {
        for (int port = first; port < first + count; port++) {
            int each = port;
            assertThatCode(() -> new ServerSocket(each, 1, InetAddress.getLoopbackAddress()).close())
                    .doesNotThrowAnyException();
        }
    }
}
