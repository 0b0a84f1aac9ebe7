package io.clusterjar.api.builder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.EngineLimitException;
import io.clusterjar.Network;
import io.clusterjar.NodeEngine;
import io.clusterjar.access.Handles;
import io.clusterjar.api.support.TestHooks;
import io.clusterjar.internal.process.SourceAddresses;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RealServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Verifies that a setting is refused if the engine, the machine or another setting would make it ineffective. */
class OverriddenSettingsTest {
    @ParameterizedTest
    @CsvSource({
        "bind, 127.0.0.2",
        "replica-announce-ip, localhost",
        "replica-announce-port, 7000",
        "cluster-port, 17000",
        "cluster-config-file, state/nodes.conf",
        "cluster-announce-ip, 127.0.0.2",
        "cluster-announce-port, 7000",
        "cluster-announce-bus-port, 17000"
    })
    void shouldRefuseAddressParameterWhenEngineIsProcess(String name, String value) {
        EmbeddedClusterBuilder builder = EmbeddedCluster.builder().masters(1).engine(NodeEngine.PROCESS);

        assertThatThrownBy(builder.config(name, value)::start)
                .isInstanceOf(EngineLimitException.class)
                .hasMessageContaining(name + "=" + value);
    }

    @Test
    void shouldRefuseFixedPortWhenExternalServerHasAnother() {
        try (EmbeddedRedis server = EmbeddedRedis.builder().start()) {
            EmbeddedRedisBuilder builder =
                    EmbeddedRedis.builder().external(server.initialMaster().address());

            assertThatThrownBy(builder.port(server.port() - 1)::start).isInstanceOf(EngineLimitException.class);
            try (EmbeddedRedis external = builder.port(server.port()).start()) {
                assertThat(external.port()).isEqualTo(server.port());
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"tls-key-file", "tls-ca-cert-file"})
    void shouldRefuseCertificateFileWhenCertificatesAreGenerated(String name) {
        assertThatThrownBy(EmbeddedRedis.builder().tls().config(name, "own.pem")::start)
                .isInstanceOf(IllegalArgumentException.class)
                .hasMessageContaining(name + "=own.pem would have no effect on node-1");
        assertThatThrownBy(EmbeddedSentinel.builder().tls().sentinelConfig(name, "own.pem")::start)
                .hasMessageContaining("no effect on sentinel-1");
    }

    @Test
    void shouldKeepTlsAuthClientsWhenItIsASentinelOption() {
        try (EmbeddedSentinel redis = EmbeddedSentinel.builder()
                .tls()
                .sentinelConfig("tls-auth-clients", "yes")
                .startStepped(1)) {
            assertThat(Handles.server(redis.sentinel(0)).managedNode().initialParameter("tls-auth-clients"))
                    .isEqualTo("yes");
            assertThat(Handles.server(redis.node(0)).managedNode().initialParameter("tls-auth-clients"))
                    .isEqualTo("optional");
        }
    }

    @Test
    void shouldFindMissingSourceAddressWhenOnlyOneLoopbackAddressIsLocal() {
        assertThat(SourceAddresses.isLocal("127.0.0.1")).isTrue();
        assertThat(SourceAddresses.firstMissing(2, "127.0.0.1"::equals)).contains("127.1.0.2");
        assertThat(SourceAddresses.firstMissing(2, "127.1.0.2"::equals)).contains("127.1.0.3");
        assertThat(SourceAddresses.firstMissing(1, "127.0.0.1"::equals)).isEmpty();
    }

    @Test
    void shouldRefuseNetworkFaultsWhenProcessesShareOneAddress() {
        RealRedis.require(RealServer.REDIS_7_0);
        try (EmbeddedRedis redis =
                EmbeddedRedis.builder().masters(2).engine(NodeEngine.PROCESS).start()) {
            Network network = redis.network();
            TestHooks.setLocalAddresses(network, "127.0.0.1"::equals);

            assertThatThrownBy(() -> network.partition(redis.node(0), redis.node(1)))
                    .isInstanceOf(EngineLimitException.class)
                    .hasMessageContaining("127.1.0.2 is not a local address");
            assertThatThrownBy(() -> network.isolate(redis.node(0))).isInstanceOf(EngineLimitException.class);
            assertThatThrownBy(network::allLinks).isInstanceOf(EngineLimitException.class);
        }
    }
}
