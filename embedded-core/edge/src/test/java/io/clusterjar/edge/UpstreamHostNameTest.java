package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.runtime.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class UpstreamHostNameTest {
    private final CertificateAuthority authority = new CertificateAuthority("central CA");
    private final RecordedEvents events = new RecordedEvents();
    private final EdgeRedisBuilder builder;
    private final TlsDirectory files;

    UpstreamHostNameTest(@TempDir Path directory) {
        builder = EdgeRedis.builder(directory.resolve("data")).listener(events);
        files = new TlsDirectory(directory.resolve("tls"));
    }

    private <B extends DeploymentBuilder<B>> B issuedFor(String host, B central) throws Exception {
        files.write(authority.issue("central", List.of(host)), authority);
        return central.engine(NodeEngine.EMBEDDED)
                .tls(
                        files.certificate().toString(),
                        files.key().toString(),
                        files.ca().toString());
    }

    private Upstream checked(String host, int port) {
        return Upstream.at(host, port).checkingHostName().tls(files.ca());
    }

    @Test
    void shouldRefuseTheCheckWithoutTls() {
        Upstream plain = Upstream.at("localhost", 6379).checkingHostName().password("secret");

        assertThatIllegalArgumentException()
                .isThrownBy(() -> builder.replicaOf(plain))
                .withMessageContaining("without TLS to localhost:6379");
        assertThatIllegalArgumentException().isThrownBy(() -> builder.outbox(plain, "events"));
    }

    @Tag("slow")
    @Test
    void shouldReplicateOnlyFromTheNameInTheCertificateWhenItIsChecked() throws Exception {
        try (EmbeddedRedis central =
                issuedFor("localhost", EmbeddedRedis.builder()).start()) {
            central.initialMaster().execute("SET", "price", "5");
            try (EdgeRedis edge =
                    builder.replicaOf(checked("127.0.0.1", central.port())).start()) {
                assertThat(events.next(EdgeEvent.Type.LINK_DOWN).message()).contains("TLS failed", "127.0.0.1");
                assertThat(edge.health().isReady()).isFalse();
            }
            Upstream unchecked = Upstream.at("127.0.0.1", central.port()).tls(files.ca());
            for (Upstream upstream : List.of(checked("localhost", central.port()), unchecked)) {
                try (EdgeRedis edge = builder.replicaOf(upstream).start()) {
                    events.next(EdgeEvent.Type.LINK_UP);
                    assertThat(edge.client().get("price")).isEqualTo("5");
                }
            }
        }
    }

    @Test
    void shouldKeepTheEventsWhenTheCertificateIsForAnotherHost() throws Exception {
        try (EmbeddedRedis central =
                        issuedFor("other.test", EmbeddedRedis.builder()).start();
                EdgeRedis edge = builder.outbox(checked("localhost", central.port()), "events")
                        .start()) {
            edge.outbox().add(Map.of("sale", "1"));

            assertThat(events.next(EdgeEvent.Type.OUTBOX).message()).contains("matching localhost");
            assertThat(central.initialMaster().execute("EXISTS", "events")).isEqualTo(0L);
        }
    }

    @Test
    void shouldFollowARedirectToAnAddressWhenTheCertificateHasOnlyTheConfiguredName() throws Exception {
        try (EmbeddedCluster central =
                issuedFor("localhost", EmbeddedCluster.builder()).start()) {
            int otherPort = central.masters().stream()
                    .filter(master -> !master.equals(central.masterOf("events")))
                    .findFirst()
                    .orElseThrow()
                    .port();
            try (EdgeRedis edge =
                    builder.outbox(checked("localhost", otherPort), "events").start()) {
                edge.outbox().add(Map.of("sale", "1"));

                assertThat(edge.outbox().awaitDelivery(Duration.ofSeconds(60))).isTrue();
                assertThat(central.masterOf("events").execute("XLEN", "events")).isEqualTo(1L);
            }
        }
    }

    @ParameterizedTest
    @CsvSource({
        "central.test, 127.0.0.1,   central.test, true",
        "central.test, 127.0.0.1,   127.0.0.1,    true",
        "central.test, 127.0.0.1,   other.test,   false",
        "central.test, node-2.test, node-2.test,  true",
        "central.test, node-2.test, central.test, false",
        "127.0.0.2,    127.0.0.1,   127.0.0.2,    false"
    })
    void shouldCheckTheTargetOfARedirect(String configured, String target, String certified, boolean accepted)
            throws Exception {
        try (EmbeddedRedis central =
                issuedFor(certified, EmbeddedRedis.builder()).start()) {
            SocketConnection.Options options =
                    checked(configured, central.port()).settings().options(60_000, 1024);
            String result;
            try (SocketConnection connection = new SocketConnection(
                    target, "127.0.0.1", central.port(), options, new SocketConnection.Watchdog() {})) {
                result = connection.call("PING").text();
            } catch (IOException rejected) {
                result = rejected.getMessage();
            }
            assertThat(result).contains(accepted ? "PONG" : "No subject alternative");
        }
    }
}
