package io.clusterjar.server;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.sun.management.UnixOperatingSystemMXBean;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.testing.FreePorts;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import redis.clients.jedis.Jedis;

class ClientLimitTest {
    private final ByteArrayOutputStream output = new ByteArrayOutputStream();
    private final ServerLog log = new ServerLog(1, new PrintStream(output, true, StandardCharsets.UTF_8));
    private final ServerConfig config = ServerConfig.redisDefaults(ServerProfile.REDIS_7_2);

    @Test
    void shouldLowerMaxclientsWhenFewFilesMayBeOpen() {
        ClientLimit.enforce(config, 256, log);

        assertThat(config.number(ConfigKey.MAXCLIENTS)).isEqualTo(224);
        assertThat(output.toString(StandardCharsets.UTF_8)).contains("maxclients has been reduced to 224");
    }

    @Test
    void shouldKeepMaxclientsWhenItFits() {
        ClientLimit.enforce(config, 10_032, log);

        assertThat(config.number(ConfigKey.MAXCLIENTS)).isEqualTo(10_000);
        assertThat(output.size()).isZero();
    }

    @Test
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "has no limit of open files")
    void shouldRefuseConfigSetWhenMaxclientsExceedsTheLimitOfThisProcess(@TempDir Path directory) throws IOException {
        long allowed =
                ((UnixOperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getMaxFileDescriptorCount()
                        - 32;
        int port = FreePorts.next();
        config.set(ConfigKey.BIND, "127.0.0.1");
        config.set(ConfigKey.PORT, port);
        try (RedisRunner server = RedisRunner.start(config, directory, log);
                Jedis jedis = ForkedServer.client(port)) {
            server.load();

            assertThat(jedis.configSet("maxclients", Long.toString(allowed))).isEqualTo("OK");
            assertThatThrownBy(() -> jedis.configSet("maxclients", Long.toString(allowed + 1)))
                    .hasMessageEndingWith("not able to handle the specified number of clients, try with " + allowed);
        }
    }
}
