package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.ServerVersion;
import io.clusterjar.engine.config.ConfigKey;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Logger;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** An announced address that all nodes share. The nodes run in virtual time, so they contact no real port. */
class AnnouncedAddressesTest {
    private static final String NAME = "announcing";

    private final Logger logger = Logger.getLogger("io.clusterjar.internal.settings.AnnouncedAddresses");
    private final List<String> warnings = new CopyOnWriteArrayList<>();

    @BeforeEach
    void captureWarnings() {
        logger.setFilter(entry -> !(entry.getMessage().startsWith(NAME) && warnings.add(entry.getMessage())));
    }

    @AfterEach
    void restoreLogger() {
        logger.setFilter(null);
    }

    static Stream<String> announcedPorts() {
        return Stream.of(ConfigKey.values())
                .map(ConfigKey::configName)
                .filter(name -> name.matches(".*-announce-.*port"));
    }

    @ParameterizedTest
    @MethodSource("announcedPorts")
    void shouldWarnWhenClusterNodesShareAPort(String parameter) {
        assertWarns(
                EmbeddedCluster.builder()
                        .replicas(1)
                        .version(ServerVersion.VALKEY_9_1)
                        .config(parameter, "7777"),
                parameter + "=7777");
    }

    @Test
    void shouldWarnWhenReplicasOrSentinelsShareAPort() {
        assertWarns(
                EmbeddedRedis.builder().replicas(2).config("slave-announce-port", "7777"),
                "replica-announce-port=7777");
        assertWarns(EmbeddedSentinel.builder().config("replica-announce-port", "7777"), "replica-announce-port=7777");
        assertWarns(EmbeddedSentinel.builder().sentinelConfig("announce-port", "7777"), "announce-port=7777");
    }

    @Test
    void shouldWarnWhenNoServerListensOnTheAnnouncedHost() {
        assertWarns(
                EmbeddedCluster.builder().config("cluster-announce-ip", "127.0.0.9"), "cluster-announce-ip=127.0.0.9");
        assertWarns(
                EmbeddedSentinel.builder().config("replica-announce-ip", "127.0.0.9"), "replica-announce-ip=127.0.0.9");
        assertWarns(EmbeddedSentinel.builder().sentinelConfig("announce-ip", "127.0.0.9"), "announce-ip=127.0.0.9");
    }

    @Test
    void shouldWarnWhenMastersShareTheClientAndTheBusPort() {
        try (EmbeddedCluster cluster = withBothPorts().name(NAME).startStepped(1)) {
            assertThat(cluster.masterOf("k").execute("SET", "k", "v")).isEqualTo("OK");
        }

        assertThat(warnings).hasSize(2);
        assertThat(warnings.get(0)).contains("cluster-announce-port=7777", "cannot reach each master");
        assertThat(warnings.get(1)).contains("cluster-announce-bus-port=17777", "cannot fail over");
        assertThat(warningsOf(withBothPorts().replicas(1))).hasSize(2);
    }

    @Test
    void shouldOnlyWarnWhenClientsCanStillReachEveryMaster() {
        assertThat(warningsOf(withBothPorts().masters(1).replicas(1))).hasSize(2);
        assertThat(warningsOf(withBothPorts().tls())).hasSize(2);
    }

    @Test
    void shouldWarnWhenANodeIsAddedToASingleOne() {
        try (EmbeddedCluster cluster = EmbeddedCluster.builder()
                .name(NAME)
                .masters(1)
                .config("cluster-announce-port", "7777")
                .startStepped(1)) {
            assertThat(warnings).isEmpty();

            cluster.addMaster();

            assertThat(warnings).singleElement().asString().contains("cluster-announce-port=7777");
        }
    }

    @Test
    void shouldNotWarnWhenEachServerIsReachable() {
        for (DeploymentBuilder<?> builder : List.of(
                withBothPorts().masters(1),
                EmbeddedCluster.builder().config("cluster-announce-ip", "127.0.0.1"),
                EmbeddedCluster.builder().config("bind", "0.0.0.0").config("cluster-announce-ip", "192.0.2.1"),
                EmbeddedRedis.builder().replicas(1).config("cluster-announce-port", "7777"),
                EmbeddedSentinel.builder().config("replica-announce-ip", "localhost"),
                EmbeddedSentinel.builder().sentinelConfig("announce-port", "0"),
                EmbeddedSentinel.builder().sentinels(1).sentinelConfig("announce-port", "7777"))) {
            assertThat(warningsOf(builder)).isEmpty();
        }
    }

    private static EmbeddedClusterBuilder withBothPorts() {
        return EmbeddedCluster.builder()
                .config("cluster-announce-port", "7777")
                .config("cluster-announce-bus-port", "17777");
    }

    private void assertWarns(DeploymentBuilder<?> builder, String setting) {
        assertThat(warningsOf(builder)).singleElement().asString().startsWith(NAME + ": " + setting + " ");
    }

    private List<String> warningsOf(DeploymentBuilder<?> builder) {
        warnings.clear();
        builder.name(NAME).spec().startStepped(1).close();
        return warnings;
    }
}
