package io.clusterjar.edge.site;

import static io.clusterjar.edge.TlsDirectory.handshake;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.edge.EdgeClient;
import io.clusterjar.edge.EdgeRedis;
import io.clusterjar.edge.TlsDirectory;
import io.clusterjar.runtime.tls.CertificateAuthority;
import io.clusterjar.runtime.tls.Credentials;
import io.clusterjar.testing.Poll;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Formation, the cluster bus, replication, the handover and the client's redirects, all over TLS. */
@Tag("slow")
class TlsSiteTest {
    private static final int BUS_OFFSET = 10_000;

    private final CertificateAuthority authority = new CertificateAuthority("site");
    private final SSLContext member = issue(authority).context(List.of(authority.certificate()));
    private final Path directory;
    private final TlsDirectory files;

    TlsSiteTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        files = new TlsDirectory(directory.resolve("tls")).write(issue(authority), authority);
    }

    private static Credentials issue(CertificateAuthority issuer) {
        return issuer.issue("till", List.of("127.0.0.1"));
    }

    @Test
    void shouldRequireACertificateOnTheBusWhenItIsOptionalForClients() throws Exception {
        try (LoopbackSite site =
                new LoopbackSite(directory, machine -> machine.tls(files.certificate(), files.key(), files.ca()))) {
            site.machines.add(site.start(0));

            assertThat(handshake(files.anonymousClient(), site.port(0))).isNotNull();
            assertAcceptsOnlyMembers(site.port(0) + BUS_OFFSET);
        }
    }

    @Test
    void shouldServeEverySlotThroughRestartWhenLinksUseTls() throws Exception {
        try (LoopbackSite site = new LoopbackSite(
                directory, machine -> machine.password("secret").tls(files.path()))) {
            site.start();
            EdgeClient client = site.machines.get(0).client();
            assertThat(client.execute("CONFIG", "GET", "tls-cluster")).isEqualTo(List.of("tls-cluster", "yes"));
            assertThat(client.execute("CONFIG", "GET", "tls-replication")).isEqualTo(List.of("tls-replication", "yes"));
            assertPlaintextIsRefused(site.port(1));
            assertAcceptsOnlyMembers(site.port(1));
            assertAcceptsOnlyMembers(site.port(1) + BUS_OFFSET);
            Credentials renewed = issue(authority);
            files.write(renewed, authority);

            long count;
            try (Counters counters = new Counters(client)) {
                counters.awaitProgress();
                site.machines.get(1).close();
                counters.awaitProgress();
                site.machines.set(1, site.start(1));
                site.awaitPlacement();
                count = counters.stop();
            }
            for (int port : List.of(site.port(0), site.port(0) + 1, site.port(2) + BUS_OFFSET)) {
                Poll.until(
                        port + " has the renewed certificate",
                        () -> renewed.chain().contains(handshake(member, port)));
            }

            EdgeRedis edge = site.machines.get(1);
            EdgeClient confirming = edge.client().waitingForMajority().withTimeout(Duration.ofSeconds(20));
            confirming.set("order:42", "paid");
            for (EdgeRedis machine : site.machines) {
                assertThat(machine.client().get("order:42")).isEqualTo("paid");
                count++;
                for (String key : Counters.KEYS) {
                    assertThat(machine.client().waitingForReplicas(1).incr(key)).isEqualTo(count);
                }
            }
        }
    }

    @Test
    @Tag("long")
    void shouldConnectToNewPeersWhileItsOwnKeyFileIsUnusable() throws Exception {
        try (LoopbackSite site = new LoopbackSite(directory, machine -> machine.tls(files.path()))) {
            site.machines.add(site.start(0));
            site.machines.add(site.start(1));
            TlsDirectory intact = new TlsDirectory(directory.resolve("intact")).write(issue(authority), authority);
            Files.writeString(files.key(), "");

            site.machines.add(EdgeRedis.builder(directory.resolve("last"))
                    .port(site.port(2))
                    .peers(site.peers.toArray(String[]::new))
                    .tls(intact.path())
                    .start());
            site.awaitPlacement();
            for (String counter : Counters.KEYS) {
                assertThat(site.machines.get(0).client().incr(counter)).isEqualTo(1);
            }
        }
    }

    @ParameterizedTest
    @Tag("long")
    @ValueSource(booleans = {true, false})
    void shouldNameTheMismatchAndRefuseToAcceptALossWhenAMachineReturnsWithOtherCredentials(boolean otherCa)
            throws Exception {
        try (LoopbackSite site = new LoopbackSite(
                directory, machine -> machine.password("secret").tls(files.path()))) {
            site.start();
            Path data = directory.resolve("machine-2");
            site.machines.get(2).close();
            CertificateAuthority issuer = otherCa ? new CertificateAuthority("other") : authority;
            EdgeRedis returned = EdgeRedis.builder(data)
                    .port(site.port(2))
                    .peers(site.peers.toArray(String[]::new))
                    .password(otherCa ? "secret" : "other")
                    .tls(new TlsDirectory(directory.resolve("other"))
                            .write(issue(issuer), issuer)
                            .path())
                    .start();
            site.machines.set(2, returned);

            String mismatch = "a certificate or the login is rejected";
            for (EdgeRedis machine : site.machines) {
                Poll.until(
                        "health names the mismatch",
                        () -> machine.health().toString().contains(mismatch));
            }
            assertThatThrownBy(returned::acceptDataLoss).hasMessageContaining(mismatch);
        }
    }

    private void assertAcceptsOnlyMembers(int port) throws IOException {
        assertThat(handshake(member, port)).isNotNull();
        SSLContext otherSite = issue(new CertificateAuthority("site")).context(List.of(authority.certificate()));
        for (SSLContext stranger : List.of(files.anonymousClient(), otherSite)) {
            assertThatThrownBy(() -> handshake(stranger, port))
                    .isInstanceOfAny(SSLException.class, SocketException.class);
        }
    }

    private static void assertPlaintextIsRefused(int port) throws Exception {
        try (RespClient plain = new RespClient(new Socket(InetAddress.getByName("127.0.0.1"), port))) {
            assertThatThrownBy(() -> plain.call("PING"))
                    .isInstanceOfAny(UncheckedIOException.class, IllegalStateException.class);
        }
    }
}
