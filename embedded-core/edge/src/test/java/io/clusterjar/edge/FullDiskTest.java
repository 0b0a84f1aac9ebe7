package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.Fault;
import io.clusterjar.RedisErrorException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** A single machine that confirms its replies, on a disk that fails. */
class FullDiskTest {
    private static final String LARGE = "x".repeat(1 << 20);

    @TempDir
    Path directory;

    private EdgeRedis edge;
    private EdgeClient client;

    private void start(String policy) {
        edge = EdgeRedis.builder(directory).config("appendfsync", policy).start();
        client = edge.client();
        client.set("old", "1");
    }

    @AfterEach
    void close() {
        edge.close();
    }

    private Fault fillDisk() {
        return edge.machine().nodeHandles().get(0).disk().full();
    }

    private void await(String what, BooleanSupplier condition) {
        assertThat(Machines.runtimeOf(edge).poll(condition, Duration.ofSeconds(60), Duration.ZERO))
                .as(what)
                .isTrue();
    }

    private boolean isWritable() {
        return String.valueOf(client.execute("INFO", "persistence")).contains("aof_last_write_status:ok");
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"everysec", "always"})
    void shouldRefuseAWriteThatDoesNotFitAndServeEveryRead(String policy) {
        start(policy);
        client.execute("SET", "session", "1", "PX", "500");
        try (Fault _ = fillDisk();
                Jedis jedis = new Jedis("127.0.0.1", edge.port(), 60_000)) {
            assertThatThrownBy(() -> client.set("old", LARGE))
                    .isInstanceOf(RedisErrorException.class)
                    .hasMessageContainingAll("MISCONF", "No space left");
            assertThatThrownBy(() -> jedis.incr("old")).hasMessageContaining("MISCONF");

            await("the key has expired", () -> client.get("session") == null);
            assertThat(jedis.ping()).isEqualTo("PONG");
            assertThat(jedis.get("old")).isEqualTo("1");
            assertThat(jedis.keys("*")).containsExactly("old");
            assertThat(jedis.eval("return redis.call('GET', 'old')")).isEqualTo("1");
            await("health has a reason", () -> edge.health().toString().contains("No space left"));
        }
        await("the disk has space", this::isWritable);
        assertThat(client.incr("old")).isEqualTo(2);
    }

    /** The injected fault also fails writes into the padding, as a copy-on-write file system does. */
    @Tag("slow")
    @Test
    void shouldServeTheOtherKeysWhenAnExecutedWriteCannotBeStored() {
        start("everysec");
        EdgeClient hasty = client.withTimeout(Duration.ofMillis(1));
        try (Fault _ = fillDisk()) {
            assertThatThrownBy(() -> hasty.eval("redis.call('SET', KEYS[1], 1)", List.of("new")))
                    .isInstanceOf(UnconfirmedWriteException.class);

            assertThat(client.get("old")).isEqualTo("1");
            assertThatThrownBy(() -> hasty.get("new")).hasMessageContaining("no reply");
            assertThatThrownBy(() -> client.incr("old")).hasMessageContaining("MISCONF");
        }
        assertThat(client.get("new")).isEqualTo("1");
    }

    @Test
    void shouldStopInsteadOfTrustingASecondFsync() {
        start("everysec");
        String runId = runId();
        try (Fault _ = edge.machine().nodeHandles().get(0).disk().failFsync()) {
            assertThatThrownBy(() -> client.incr("old")).isInstanceOf(UnconfirmedWriteException.class);
        }
        assertThat(client.get("old")).isIn("1", "2");
        assertThat(runId()).isNotEqualTo(runId);
    }

    private String runId() {
        return String.valueOf(client.execute("INFO", "server")).replaceAll("(?s).*run_id:(\\w+).*", "$1");
    }
}
