package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.edge.internal.machine.MachineLauncher;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.testing.FreePorts;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import redis.clients.jedis.Jedis;

/** Tests who may connect, and what a {@code redis.conf} and an ACL file change. No test listens beyond loopback. */
class AccessAndFilesTest {
    @TempDir
    Path directory;

    private EdgeRedisBuilder edge() {
        return EdgeRedis.builder(directory.resolve("data"));
    }

    private Path file(String name, String... lines) throws IOException {
        return Files.write(directory.resolve(name), List.of(lines));
    }

    /** Checks the options as a start does, but opens no port. */
    private static String check(EdgeRedisBuilder builder) {
        return MachineLauncher.configure(EmbeddedRedis.builder(), builder.settings())
                .spec()
                .toString();
    }

    private static void assertRefused(EdgeRedisBuilder builder, String message) {
        assertThatIllegalArgumentException().isThrownBy(() -> check(builder)).withMessageContaining(message);
    }

    @ParameterizedTest
    @ValueSource(strings = {"0.0.0.0", "*", "::", "192.0.2.1", "127.0.0.1 -::*"})
    void shouldNeedAPasswordWhenBoundBeyondLoopback(String bind) throws IOException {
        assertRefused(edge().bind(bind), "user default needs no password");
        assertRefused(edge().config("bind", bind), "bind=" + bind);
        assertRefused(edge().configFile(file("redis.conf", "bind " + bind, "protected-mode no")), "bind=" + bind);

        assertThat(check(edge().bind(bind).password("secret"))).contains("bind=" + bind);
        assertThat(check(edge().configFile(file("redis.conf", "bind " + bind, "requirepass secret"))))
                .contains("bind=" + bind);
    }

    @Test
    void shouldRefuseAnAclWhenItLeavesAUserOpen() throws IOException {
        EdgeRedisBuilder exposed = edge().bind("0.0.0.0");
        String app = "user app on >secret ~* +@all";

        assertRefused(exposed.aclFile(file("users.acl", app)), "user default needs no password");
        assertRefused(exposed.aclFile(file("users.acl", "user default off", "user guest on nopass")), "user guest");
        assertThat(check(exposed.aclFile(file("users.acl", "user default off", app))))
                .contains("aclfile");
        assertRefused(exposed.password("secret"), "password would have no effect");
        assertRefused(edge().bind("0.0.0.0").password("secret").config("user", "guest on nopass"), "user guest");
    }

    @Test
    void shouldAcceptClientCertificatesOnlyWhenEveryPortRequiresThem() throws IOException {
        KeyRing ring = KeyRing.generate(List.of("127.0.0.1"));
        try {
            EdgeRedisBuilder builder =
                    edge().bind("0.0.0.0").tls(ring.serverFile(), ring.serverKeyFile(), ring.authorityFile());
            assertRefused(builder, "needs no password");
            assertThat(check(builder.config("tls-auth-clients", "yes"))).contains("protected-mode=no");

            Files.copy(ring.serverFile(), directory.resolve("server.crt"));
            Path both = file("redis.conf", "bind 0.0.0.0", "port 6379", "tls-port 6380", "tls-cert-file server.crt");
            assertRefused(edge().configFile(both), "needs no password");
        } finally {
            ring.delete();
        }
    }

    @Test
    void shouldRefuseATlsPortWhenTheFileHasNoCertificate() throws IOException {
        assertRefused(edge().configFile(file("redis.conf", "port 0", "tls-port 6380")), "needs a certificate");
        assertRefused(edge().configFile(file("redis.conf", "replicaof 127.0.0.1 many")), "redis.conf:1");
    }

    @Test
    void shouldProtectTheDefaultUserWhenAnotherUserHasTheSamePassword() throws IOException {
        try (EdgeRedis edge = edge().password("secret")
                        .aclFile(file("users.acl", "user app on >secret ~* +@all"))
                        .start();
                Jedis jedis = new Jedis("127.0.0.1", edge.port(), 60_000)) {
            assertThatThrownBy(jedis::dbSize).hasMessageContaining("NOAUTH");
            assertThat(jedis.auth("secret")).isEqualTo("OK");
        }
    }

    @Test
    void shouldGiveItsOwnUserAnotherPasswordAtEachStart() throws IOException {
        EdgeRedisBuilder builder = edge().aclFile(file("users.acl", "user default off", "user old on >1 +ping"));
        String firstPassword;
        try (EdgeRedis edge = builder.start()) {
            firstPassword = edge.machine().handle().password();
        }
        try (EdgeRedis edge = builder.start()) {
            assertThat(edge.machine().handle().password()).isNotEqualTo(firstPassword);
            assertThat(edge.client().incr("k")).isEqualTo(1);
        }
    }

    @Test
    void shouldApplyTheAddressAndLogTheRestWhenAFileIsFromAServer() throws IOException {
        int port = FreePorts.next();
        Path file = file(
                "redis.conf",
                "bind 127.0.0.1 -::1",
                "port " + port,
                "daemonize yes",
                "appendonly no",
                "io-threads 4",
                "cluster-enabled yes",
                "maxmemory 64mb");
        try (EdgeRedis edge = edge().configFile(file).start();
                Jedis jedis = new Jedis("127.0.0.1", port, 60_000)) {
            assertThat(edge.port()).isEqualTo(port);
            assertThat(jedis.configGet("bind", "appendonly", "maxmemory"))
                    .isEqualTo(Map.of("bind", "127.0.0.1 -::1", "appendonly", "yes", "maxmemory", "67108864"));
        }
        assertThat(CapturedLog.lines())
                .filteredOn(line -> line.startsWith("WARNING"))
                .singleElement()
                .asString()
                .contains("redis.conf:3: daemonize yes", "appendonly no", "io-threads", "cluster-enabled")
                .doesNotContain("bind", "maxmemory");
    }

    @Test
    void shouldIncludeTheNamedFileWhenANamesakeIsBesideTheConfiguration(@TempDir Path etc) throws IOException {
        Path named = Files.writeString(etc.resolve("common.conf"), "maxmemory 64mb");
        file("common.conf", "maxmemory 32mb");
        Path file = file("redis.conf", "include '" + named + "'", "daemonize maybe");
        try (EdgeRedis edge = edge().configFile(file).start();
                Jedis jedis = new Jedis("127.0.0.1", edge.port(), 60_000)) {
            assertThat(jedis.configGet("maxmemory")).containsValue("67108864");
        }
    }

    @Test
    void shouldLogNothingWhenATestDeploymentDropsTheRoleOrAddress() throws IOException {
        Path file = file("redis.conf", "bind 127.0.0.1", "slaveof 127.0.0.1 1");
        try (EmbeddedRedis redis = EmbeddedRedis.builder()
                .engine(NodeEngine.EMBEDDED)
                .configFile(file)
                .start()) {
            assertThat(redis.overriddenDirectives())
                    .satisfiesExactly(
                            line -> assertThat(line).contains("redis.conf:1: bind"),
                            line -> assertThat(line).contains("redis.conf:2: slaveof"));
        }
        assertThat(CapturedLog.lines()).isEmpty();
    }
}
