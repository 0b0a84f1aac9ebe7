package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.testing.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.Protocol;
import redis.clients.jedis.exceptions.JedisConnectionException;

/** Covers servers that run inside the test's JVM. */
class ServerRunnerTest {
    @TempDir
    private Path directory;

    private final ByteArrayOutputStream output = new ByteArrayOutputStream();

    private RedisRunner start(int port) {
        ServerConfig config = ServerConfig.redisDefaults(ServerProfile.REDIS_7_2);
        config.set(ConfigKey.PORT, port);
        RedisRunner server = RedisRunner.start(
                config, directory, new ServerLog(1, new PrintStream(output, true, StandardCharsets.UTF_8)));
        server.load();
        return server;
    }

    private String logText() {
        return output.toString(StandardCharsets.UTF_8);
    }

    @Test
    void shouldServeSavedKeysWhenLoadDelayHasPassed() throws IOException {
        int port = FreePorts.next();
        ServerConfig config = new ServerConfig();
        config.set(ConfigKey.PORT, port);
        config.set(ConfigKey.KEY_LOAD_DELAY, 50_000);
        ServerLog log = new ServerLog(1, new PrintStream(output, true, StandardCharsets.UTF_8));
        for (long run = 1; run <= 2; run++) {
            try (RedisRunner server = RedisRunner.start(config.copy(), directory, log)) {
                server.load();
                try (Jedis jedis = ForkedServer.client(port)) {
                    assertThat(jedis.incr("runs")).isEqualTo(run);
                    jedis.save();
                }
            }
        }
    }

    @Test
    void shouldReleaseDirectoryWhenStopped() throws IOException {
        int port = FreePorts.next();
        RedisRunner first = start(port);
        assertThatThrownBy(() -> start(port)).isInstanceOf(RuntimeException.class);
        assertThat(logText()).contains("Address already in use").doesNotContain("cluster configuration file");

        try (Jedis jedis = ForkedServer.client(port)) {
            assertThatThrownBy(() -> jedis.sendCommand(Protocol.Command.SHUTDOWN, "NOSAVE"))
                    .isInstanceOf(JedisConnectionException.class);
        }
        assertThat(first.await()).isZero();

        start(port).close();
    }

    @Test
    void shouldReleaseDirectoryWhenCleanupFails() throws IOException {
        int port = FreePorts.next();
        RedisRunner first = start(port);
        IllegalStateException failure = new IllegalStateException("as if");
        first.runtime().onClose(() -> {
            throw failure;
        });
        assertThatThrownBy(first::close).isSameAs(failure);
        assertThat(first.await()).isZero();

        start(port).close();
    }

    /** Otherwise the next Ctrl-C would count as a repeated signal and exit without saving. */
    @Test
    void shouldCancelShutdownWhenSaveFails() throws IOException {
        int port = FreePorts.next();
        try (RedisRunner server = start(port);
                Jedis jedis = ForkedServer.client(port)) {
            jedis.set("cart", "book");
            Path obstacle = Files.createFile(
                    Files.createDirectory(directory.resolve("dump.rdb")).resolve("file"));
            server.signal(true);
            assertThat(logText()).contains("Errors trying to shut down the server.");
            assertThat(server.isShuttingDown()).isFalse();
            assertThat(jedis.get("cart")).isEqualTo("book");

            Files.delete(obstacle);
            Files.delete(directory.resolve("dump.rdb"));
            server.signal(true);
            assertThat(server.await()).isZero();
            assertThat(directory.resolve("dump.rdb")).isRegularFile();
        }
    }
}
