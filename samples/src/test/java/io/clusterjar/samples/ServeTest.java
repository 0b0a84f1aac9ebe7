package io.clusterjar.samples;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.testing.FreePorts;
import java.io.BufferedReader;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.exceptions.JedisConnectionException;
import redis.clients.jedis.exceptions.JedisDataException;

class ServeTest {
    private static final String READY = "Press Ctrl-C to stop.";
    private static final int SIGTERM_STATUS = 143;
    private static final int TIMEOUT_MS = 60_000;

    @Test
    void shouldServeAClusterOnTheChosenPortsUntilInterrupted() throws Exception {
        int port = FreePorts.consecutive(4);
        try (ServeRun server = new ServeRun(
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
            assertThat(server.description())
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
            assertThat(server.stop()).isEqualTo(Main.OK);
            assertThat(server.errors()).isEmpty();
        }
        assertThat(Ports.areFree(port, 4)).isTrue();
    }

    @Test
    void shouldServeOneMasterWithReplicasBehindAPasswordWhenStandalone() throws Exception {
        int port = FreePorts.consecutive(2);
        try (ServeRun server =
                new ServeRun("--standalone", "--port", "" + port, "--replicas", "1", "--password", "secret")) {
            assertThat(server.description())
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
            assertThat(server.stop()).isEqualTo(Main.OK);
        }
        assertThat(Ports.areFree(port, 2)).isTrue();
    }

    @Test
    void shouldServeTheSelectedVersion() throws Exception {
        int port = FreePorts.consecutive(1);
        String options = "--standalone --replicas 0 --config availability-zone=a --server-version valkey-9.1 --port ";
        try (ServeRun server = new ServeRun((options + port).split(" "));
                Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
            assertThat(jedis.info("server")).contains("valkey_version:9.1.", "availability_zone:a");
            assertThat(server.stop()).isEqualTo(Main.OK);
        }
    }

    @Test
    void shouldServeTheServersOfATwemproxyFile(@TempDir Path directory) throws Exception {
        int port = FreePorts.consecutive(3);
        Path file = directory.resolve("nutcracker.yml");
        Files.writeString(
                file,
                "alpha:\n  listen: 127.0.0.1:" + (port + 2)
                        + "\n  redis: true\n  servers:\n  - 10.0.0.1:6379:1\n  - 10.0.0.2:6379:1\n");
        try (ServeRun server = new ServeRun("--port=" + port, "--twemproxy=" + file)) {
            assertThat(server.description())
                    .contains("127.0.0.1:" + (port + 1) + "  master\n")
                    .contains("127.0.0.1:" + (port + 2) + "  twemproxy-1\n")
                    .contains("redis-cli -p " + (port + 2) + "\n");
            try (Jedis jedis = new Jedis("127.0.0.1", port + 2)) {
                jedis.getConnection().connect();
                jedis.getConnection().setSoTimeout(TIMEOUT_MS);
                assertThat(jedis.mset("a", "1", "b", "2", "c", "3")).isEqualTo("OK");
                assertThat(jedis.mget("a", "b", "c")).containsExactly("1", "2", "3");
            }
            assertThat(server.stop()).isEqualTo(Main.OK);
        }
        assertThat(Ports.areFree(port, 3)).isTrue();
    }

    @Test
    void shouldServeOverTlsAndPrintTheCaCertificate() throws Exception {
        int port = FreePorts.consecutive(1);
        try (ServeRun server = new ServeRun("--standalone", "--tls", "--port=" + port)) {
            String description = server.description();
            assertThat(description).contains("redis-cli --tls --cacert /").contains(" -p " + port);
            Path authority = Path.of(description.replaceAll("(?s).*--cacert (\\S+).*", "$1"));
            assertThat(Files.readString(authority)).startsWith("-----BEGIN CERTIFICATE-----");
            assertThat(server.stop()).isEqualTo(Main.OK);
            assertThat(authority).doesNotExist();
        }
    }

    @Test
    void shouldLoadTheAofWhenRestartedInTheSameDirectory(@TempDir Path directory) throws Exception {
        int port = FreePorts.consecutive(1);
        for (long incarnation = 1; incarnation <= 2; incarnation++) {
            try (ServeRun server = new ServeRun(
                            "--standalone",
                            "--port=" + port,
                            "--directory=" + directory,
                            "--config=appendonly=yes",
                            "--config=appendfsync=always");
                    Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                assertThat(server.description()).contains("127.0.0.1:" + port);
                assertThat(jedis.incr("lives")).isEqualTo(incarnation);
            }
        }
    }

    @Test
    void shouldLoadTheRdbWhenRestartedInTheSameDirectory(@TempDir Path directory) throws Exception {
        int port = FreePorts.consecutive(1);
        String[] options = {"--standalone", "--port=" + port, "--directory=" + directory, "--config=save=3600 1"};
        try (ServeRun server = new ServeRun(options)) {
            try (Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                jedis.set("cart:42", "book");
            }
            assertThat(server.stop()).isEqualTo(Main.OK);
        }
        try (ServeRun server = new ServeRun(options)) {
            try (Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                assertThat(jedis.get("cart:42")).isEqualTo("book");
            }
            assertThat(server.stop()).isEqualTo(Main.OK);
        }
    }

    @Tag("slow")
    @Test
    void shouldRestartACrashedNodeWhenConfigured() throws Exception {
        int port = FreePorts.consecutive(1);
        try (ServeRun server = new ServeRun("--standalone", "--port=" + port, "--restart=1")) {
            try (Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                assertThatThrownBy(() -> jedis.sendCommand(() -> "DEBUG".getBytes(StandardCharsets.UTF_8), "SEGFAULT"))
                        .isInstanceOf(JedisConnectionException.class);
            }
            server.awaitRestart();
            assertThat(server.description()).endsWith("127.0.0.1:" + port + "  was down and has been restarted\n");
            try (Jedis jedis = new Jedis("127.0.0.1", port, TIMEOUT_MS)) {
                assertThat(jedis.ping()).isEqualTo("PONG");
            }
            assertThat(server.stop()).isEqualTo(Main.OK);
        }
    }

    @Test
    @DisabledOnOs(OS.WINDOWS)
    void shouldEndQuietlyAndFreeItsPortWhenTerminated(@TempDir Path directory) throws Exception {
        int port = FreePorts.consecutive(1);
        Path errors = directory.resolve("stderr");
        Process process = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        Main.class.getName(),
                        "serve",
                        "--standalone",
                        "--port=" + port)
                .redirectError(errors.toFile())
                .start();
        try (BufferedReader out = process.inputReader(StandardCharsets.UTF_8)) {
            String line;
            do {
                line = out.readLine();
            } while (line != null && !line.equals(READY));
            assertThat(line).isEqualTo(READY);
            process.destroy();
            assertThat(process.waitFor()).isEqualTo(SIGTERM_STATUS);
        } finally {
            process.destroyForcibly();
        }
        assertThat(Files.readString(errors)).doesNotContain("Exception", "clusterjar:");
        assertThat(Ports.areFree(port, 1)).isTrue();
    }

    /** Runs {@code serve} on a separate thread. */
    private static final class ServeRun implements AutoCloseable {
        private final CapturedOutput out = new CapturedOutput();
        private final CapturedOutput err = new CapturedOutput();
        private final CountDownLatch interrupted = new CountDownLatch(1);
        private final CompletableFuture<Void> ready = new CompletableFuture<>();
        private final CompletableFuture<Void> restarted = new CompletableFuture<>();
        private final CompletableFuture<Integer> status;

        ServeRun(String... options) throws Exception {
            List<String> args = new ArrayList<>(List.of("serve"));
            args.addAll(List.of(options));
            FlushCallbackStream watch = new FlushCallbackStream(out.stream(), () -> {
                if (out.text().contains(READY)) {
                    ready.complete(null);
                }
                if (out.text().contains("has been restarted")) {
                    restarted.complete(null);
                }
            });
            status = CompletableFuture.supplyAsync(
                    () -> Main.run(args.toArray(String[]::new), watch, err.stream(), interrupted));
            try {
                CompletableFuture.anyOf(ready, status).get(60, TimeUnit.SECONDS);
                assertThat(ready).as(() -> "ready; stderr: " + err.text()).isDone();
            } catch (Exception | AssertionError e) {
                interrupted.countDown();
                throw e;
            }
        }

        String description() {
            return out.text();
        }

        String errors() {
            return err.text();
        }

        void awaitRestart() throws Exception {
            restarted.get(60, TimeUnit.SECONDS);
        }

        int stop() throws Exception {
            interrupted.countDown();
            return status.get(60, TimeUnit.SECONDS);
        }

        @Override
        public void close() throws IOException {
            interrupted.countDown();
            status.join();
        }
    }
}
