package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

import io.clusterjar.DeploymentBuilder;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.NodeEngine;
import io.clusterjar.edge.internal.options.EdgeHandles;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.runtime.tls.CertificateAuthority;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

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
        return Upstream.at(host, port).tls(files.ca());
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
    void shouldReplicateOnlyFromTheNameInTheCertificateUnlessTheCheckIsOff() throws Exception {
        try (EmbeddedRedis central =
                issuedFor("localhost", EmbeddedRedis.builder()).start()) {
            central.initialMaster().execute("SET", "price", "5");
            try (EdgeRedis edge =
                    builder.replicaOf(checked("127.0.0.1", central.port())).start()) {
                assertThat(events.next(EdgeEvent.Type.LINK_DOWN).message())
                        .contains("is for localhost, not for 127.0.0.1", "--replica-of-tls-check-host=false");
                assertThat(edge.health().isReady()).isFalse();
            }
            Upstream unchecked = checked("127.0.0.1", central.port()).checkingHostName(false);
            for (Upstream upstream : List.of(checked("localhost", central.port()), unchecked)) {
                try (EdgeRedis edge = builder.replicaOf(upstream).start()) {
                    events.next(EdgeEvent.Type.LINK_UP);
                    assertThat(edge.client().get("price")).isEqualTo("5");
                }
            }
        }
    }

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void shouldCheckTheNameWhenAFileConfiguresTheLink(boolean hasOwnCertificate) throws Exception {
        try (EmbeddedRedis central =
                issuedFor("other.test", EmbeddedRedis.builder()).start()) {
            String own = "tls-cert-file " + files.certificate().getFileName() + "\ntls-key-file "
                    + files.key().getFileName() + "\n";
            builder.configFile(Files.writeString(
                    files.path().resolve("redis.conf"),
                    "replicaof 127.0.0.1 " + central.port() + "\ntls-replication yes\ntls-ca-cert-file "
                            + files.ca().getFileName() + "\n" + (hasOwnCertificate ? own : "")));
            try (EdgeRedis edge = builder.start()) {
                assertThat(events.next(EdgeEvent.Type.LINK_DOWN).message())
                        .contains("is for other.test, not for 127.0.0.1");
                assertThat(edge.health().isReady()).isFalse();
            }
            builder.replicaOf(Upstream.at("127.0.0.1", central.port()).checkingHostName(false));
            try (EdgeRedis edge = builder.start()) {
                central.await()
                        .until("the replica is ready", () -> edge.health().isReady());
            }
        }
    }

    @Test
    void shouldCheckAMachineOfASiteOnlyOnRequest() {
        Upstream member = Upstream.at("127.0.0.1", 6379).tls(files.ca());

        assertThat(EdgeHandles.settings(member).checksHostName()).isFalse();
        assertThat(EdgeHandles.settings(member.checkingHostName()).checksHostName())
                .isTrue();
    }

    @Test
    void shouldKeepTheEventsWhenTheCertificateIsForAnotherHost() throws Exception {
        try (EmbeddedRedis central =
                        issuedFor("other.test", EmbeddedRedis.builder()).start();
                EdgeRedis edge = builder.outbox(checked("localhost", central.port()), "events")
                        .start()) {
            edge.outbox().add(Map.of("sale", "1"));

            assertThat(events.next(EdgeEvent.Type.OUTBOX).message())
                    .contains("is for other.test, not for localhost", "--outbox-tls-check-host=false");
            assertThat(central.initialMaster().execute("EXISTS", "events")).isEqualTo(0L);
        }
    }

    @Test
    @Tag("slow")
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

    @Tag("slow")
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
            assertThat(result).contains(accepted ? "PONG" : ", not for " + target);
        }
    }
}
