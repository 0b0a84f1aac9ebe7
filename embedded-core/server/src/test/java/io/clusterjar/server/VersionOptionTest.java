package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.testing.FreePorts;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

class VersionOptionTest {
    @Test
    void shouldRemoveTheOptionFromTheCommandLine() {
        assertThat(VersionOption.parse(List.of("--server-version=redis-8.8", "redis.conf", "--port", "1")))
                .isEqualTo(new VersionOption(ServerProfile.REDIS_8_8, List.of("redis.conf", "--port", "1")));
    }

    @Test
    void shouldListTheVersionsWhenTheNameIsMissing() {
        assertThatThrownBy(() -> VersionOption.parse(List.of("--server-version")))
                .hasMessageStartingWith("--server-version= is not one of [redis-7.2, ");
    }

    @Test
    void shouldUseTheVariableWhenTheOptionIsAbsent(@TempDir Path directory) throws Exception {
        String[] args = {"--bind", "127.0.0.1", "--port", "" + FreePorts.next()};
        try (ForkedServer server = ForkedServer.start(directory, Map.of("CLUSTERJAR_VERSION", "valkey-8.1"), args)) {
            assertThat(server.awaitLine(" version=").printed).anyMatch(line -> line.contains("Valkey version=8.1."));
        }
    }

    @Test
    void shouldAcceptTheDirectivesOfTheSelectedVersion(@TempDir Path directory) throws Exception {
        int port = FreePorts.next();
        String[] args =
                ("--bind 127.0.0.1 --port " + port + " --availability-zone a --server-version valkey-9.1").split(" ");
        try (ForkedServer server = ForkedServer.start(directory, args).awaitLine("* Ready to accept connections tcp");
                Jedis jedis = ForkedServer.client(port)) {
            assertThat(jedis.configGet("availability-zone")).containsValue("a");
            assertThat(server.printed).anyMatch(line -> line.contains("Valkey version=9.1.0"));
        }
    }
}
