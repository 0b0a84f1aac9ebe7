package io.clusterjar.internal.launch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EmbeddedSentinelBuilder;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.StartFailedException;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigKind;
import io.clusterjar.engine.config.ServerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A parameter that TLS, the password or the topology also sets takes effect, is refused or is listed as overridden. */
class ExplicitParametersTest {
    /** Parameters that are set when a server starts, so that its initial configuration does not show them. */
    private static final List<ConfigKey> SET_AT_START =
            List.of(ConfigKey.PORT, ConfigKey.TLS_PORT, ConfigKey.CLUSTER_ENABLED, ConfigKey.REPLICAOF);

    @TempDir
    Path directory;

    private static DeploymentBuilder<?> builder(String topology) {
        DeploymentBuilder<?> builder = switch (topology) {
            case "cluster" -> EmbeddedCluster.builder().masters(1).replicas(1);
            case "standalone" -> EmbeddedRedis.builder();
            case "replicated" -> EmbeddedRedis.builder().replicas(1);
            default -> EmbeddedSentinel.builder().sentinels(1);
        };
        return builder.tls().password("secret");
    }

    private static ServerConfig configOf(ServerNode server) {
        return Handles.server(server).managedNode().definition().config();
    }

    private static ServerNode server(RedisDeployment deployment, boolean sentinel) {
        return sentinel ? ((EmbeddedSentinel) deployment).sentinel(0) : deployment.node(0);
    }

    @ParameterizedTest
    @ValueSource(strings = {"cluster", "standalone", "replicated", "monitored", "sentinels"})
    void shouldNeverReplaceAnExplicitValueSilently(String topology) throws IOException {
        boolean sentinel = topology.equals("sentinels");
        List<ConfigKey> keys = new ArrayList<>(SET_AT_START);
        try (RedisDeployment plain = builder(topology).spec().startStepped(1)) {
            ServerConfig set = configOf(server(plain, sentinel));
            ServerConfig defaults = new ServerConfig();
            for (ConfigKey key : ConfigKey.values()) {
                if (!set.text(key).equals(defaults.text(key)) && !keys.contains(key)) {
                    keys.add(key);
                }
            }
        }
        assertThat(keys).contains(ConfigKey.TLS_REPLICATION, ConfigKey.TLS_AUTH_CLIENTS);
        for (ConfigKey key : keys) {
            for (String value : valuesOf(key)) {
                String name = key.configName();
                check(
                        key,
                        value,
                        sentinel,
                        () -> sentinel
                                ? ((EmbeddedSentinelBuilder) builder(topology)).sentinelConfig(name, value)
                                : builder(topology).config(name, value));
                Path file = Files.writeString(
                        directory.resolve(sentinel ? "sentinel.conf" : "redis.conf"), name + " " + value);
                check(key, value, sentinel, () -> builder(topology).configFile(file));
            }
        }
    }

    private static List<String> valuesOf(ConfigKey key) {
        if (key.kind() == ConfigKind.BOOL || key.kind() == ConfigKind.ENUM) {
            return List.of("yes", "no");
        }
        return key.kind() == ConfigKind.INTEGER
                ? List.of("0", "7000")
                : List.of(key == ConfigKey.REPLICAOF ? "127.0.0.1 7000" : "other");
    }

    private static void check(ConfigKey key, String value, boolean sentinel, Supplier<DeploymentBuilder<?>> builder) {
        String setting = key.configName() + " " + value;
        try (RedisDeployment deployment = builder.get().spec().startStepped(1)) {
            if (deployment.overriddenDirectives().stream().noneMatch(line -> line.contains(key.configName()))) {
                assertThat(key).as(setting).isNotIn(ConfigKey.PORT, ConfigKey.TLS_PORT);
                assertThat(configOf(server(deployment, sentinel)).text(key))
                        .as(setting)
                        .isEqualTo(value);
            }
        } catch (IllegalArgumentException refused) {
            assertThat(refused).as(setting).hasMessageContaining(key.configName());
        } catch (StartFailedException effect) {
            assertThat(key).as(setting).isIn(ConfigKey.REQUIREPASS, ConfigKey.MASTERAUTH);
            assertThat(effect.getMessage()).containsAnyOf("WRONGPASS", "NOAUTH");
        }
    }

    @Test
    void shouldRefusePlainSentinelsWhenTheNodesUseTls() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> EmbeddedSentinel.builder()
                        .tls()
                        .sentinelConfig("tls-port", "0")
                        .spec())
                .withMessageContainingAll("tls-port=0", "sentinelPort(..)");
    }

    @Test
    void shouldGiveSentinelsTheTlsSettingsOfTheNodesUnlessTheyHaveTheirOwn() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .tls()
                .config(Map.of("tls-auth-clients", "no", "tls-protocols", "TLSv1.3", "tls-session-caching", "no"))
                .sentinelConfig("tls-session-caching", "yes")
                .startStepped(1)) {
            ServerConfig config = configOf(redis.sentinel(0));
            assertThat(config.text(ConfigKey.TLS_AUTH_CLIENTS)).isEqualTo("no");
            assertThat(config.text(ConfigKey.TLS_PROTOCOLS)).isEqualTo("TLSv1.3");
            assertThat(config.flag(ConfigKey.TLS_SESSION_CACHING)).isTrue();
        }
    }

    @Test
    void shouldKeepTheAuthorityOfSentinelsWhenTheyShareTheCertificateOfTheNodes() throws IOException {
        try (EmbeddedRedis issuer = EmbeddedRedis.builder().tls().start()) {
            ServerConfig files = configOf(issuer.node(0));
            String own = Files.copy(issuer.tls().caCertificate(), directory.resolve("own.crt"))
                    .toString();
            try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                    .tls(
                            files.text(ConfigKey.TLS_CERT_FILE),
                            files.text(ConfigKey.TLS_KEY_FILE),
                            files.text(ConfigKey.TLS_CA_CERT_FILE))
                    .sentinelConfig("tls-ca-cert-file", own)
                    .start()) {
                assertThat(configOf(redis.sentinel(0)).text(ConfigKey.TLS_CA_CERT_FILE))
                        .isEqualTo(own);
            }
        }
    }
}
