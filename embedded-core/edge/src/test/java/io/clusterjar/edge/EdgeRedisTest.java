package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.StartFailedException;
import io.clusterjar.edge.internal.machine.Machine;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.api.parallel.Isolated;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import redis.clients.jedis.Jedis;

@Isolated("sets system properties")
class EdgeRedisTest {
    @TempDir
    Path directory;

    @Test
    void shouldKeepDataWhenRestarted() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            edge.client().set("greeting", "hello");
        }
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThat(edge.client().get("greeting")).isEqualTo("hello");
        }
    }

    @Test
    void shouldUseProductionDefaultsWhenNothingIsSet() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start();
                Jedis jedis = new Jedis("127.0.0.1", edge.port(), 60_000)) {
            assertThat(jedis.configGet("appendonly", "bind"))
                    .isEqualTo(Map.of("appendonly", "yes", "bind", "127.0.0.1"));
            assertThatThrownBy(() -> edge.client().execute("DEBUG", "JMAP"))
                    .hasMessageContaining("DEBUG command not allowed");
            assertThat(edge.machine()
                            .deployment()
                            .launcher()
                            .requests()
                            .recordingSwitch()
                            .recording())
                    .isNull();
        }
    }

    @Test
    void shouldRefuseTheDirectoryWhenItIsInUse() {
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThatThrownBy(() -> EdgeRedis.builder(directory).start())
                    .isInstanceOf(StartFailedException.class)
                    .hasMessageContaining("the directory is in use");
            assertThat(edge.client().incr("still-running")).isEqualTo(1);
        }
    }

    @Test
    void shouldIgnoreTestSettingsWhenTheyAreSystemProperties() {
        Map<String, String> properties = Map.of(
                NodeEngine.PROPERTY,
                "process",
                ServerVersion.PROPERTY,
                "no-such-version",
                "clusterjar.skip-idle-time",
                "invalid",
                "clusterjar.keep-clock-on-reset",
                "invalid");
        Map<Object, Object> before = Map.copyOf(System.getProperties());
        System.getProperties().putAll(properties);
        try (EdgeRedis edge = EdgeRedis.builder(directory).start()) {
            assertThat(edge.machine().deployment().engine()).isEqualTo(NodeEngine.EMBEDDED);
            assertThat(edge.machine().nodes().get(0).version()).isEqualTo(ServerVersion.REDIS_7_2);
        } finally {
            properties.keySet().forEach(System::clearProperty);
            System.getProperties().putAll(before);
        }
    }

    @ParameterizedTest
    @CsvSource({
        "appendonly, no, the AOF is always on",
        "replicaof, 127.0.0.1 1, use replicaOf(..)",
        "port, 1, use port(..)",
        "aclfile, users.acl, use aclFile(..)",
        "bind, -127.0.0.1, needs an address that is not optional",
        "maxmemory, plenty, maxmemory"
    })
    void shouldRefuseAParameterWhenItCannotTakeEffect(String name, String value, String message) {
        assertThatIllegalArgumentException()
                .isThrownBy(
                        () -> EdgeRedis.builder(directory).config(name, value).start())
                .withMessageContaining(message);
        assertThat(directory).isEmptyDirectory();
    }

    @Test
    void shouldCloseEverySubsystemInReverseOrderWhenOneFails() {
        List<String> closed = new ArrayList<>();
        EdgeRedis edge = EdgeRedis.builder(directory).name("closing").start();
        Machine machine = edge.machine();
        machine.closeLater(() -> closed.add("first " + machine.nodes().get(0).execute("PING")));
        machine.closeLater(() -> {
            closed.add("second");
            throw new IllegalStateException("broken");
        });

        assertThatThrownBy(edge::close).hasMessageContaining("broken");
        edge.close();

        assertThat(closed).containsExactly("second", "first PONG");
        assertThat(machine.deployment().isClosed()).isTrue();
        assertThat(machine.removeShutdownHook()).isFalse();
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().startsWith("clusterjar-closing-"));
    }
}
