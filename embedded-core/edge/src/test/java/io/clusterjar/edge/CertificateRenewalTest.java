package io.clusterjar.edge;

import static io.clusterjar.edge.TlsDirectory.handshake;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.edge.internal.machine.UpstreamSettings;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.runtime.tls.CertificateAuthority;
import io.clusterjar.runtime.tls.ContextCache;
import io.clusterjar.runtime.tls.Credentials;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;
import javax.net.ssl.SSLContext;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Replaces the certificate files of running machines. */
class CertificateRenewalTest {
    private static final String HOST = "127.0.0.1";

    private final CertificateAuthority authority = new CertificateAuthority("shop CA");
    private final RecordedEvents events = new RecordedEvents();
    private final Credentials first = issue(authority);
    private final SSLContext client = issue(authority).context(List.of(authority.certificate()));
    private final Path directory;
    private final TlsDirectory files;

    CertificateRenewalTest(@TempDir Path directory) throws Exception {
        this.directory = directory;
        files = new TlsDirectory(directory.resolve("tls")).write(first, authority);
    }

    private static Credentials issue(CertificateAuthority issuer) {
        return issuer.issue("shop", List.of(HOST));
    }

    private EdgeRedisBuilder builder(String name) {
        return EdgeRedis.builder(directory.resolve(name));
    }

    /** Runs the checks of the machine's thread now, instead of after some seconds. */
    private static void renew(EdgeRedis edge) {
        ContextCache contexts = edge.machine().deployment().launcher().runtime().tlsContexts();
        contexts.renew();
        contexts.renew();
    }

    @Test
    @Tag("slow")
    void shouldReplaceAnExpiredCertificateByItself() throws Exception {
        files.write(authority.issue("shop", List.of(HOST), Instant.EPOCH), authority);
        try (EdgeRedis edge = builder("data")
                .name("renewing")
                .listener(events)
                .tls(files.path())
                .start()) {
            assertThat(events.next(EdgeEvent.Type.HEALTH_CHANGED).message()).contains("expired at");

            files.write(first, authority);
            assertThat(events.next(EdgeEvent.Type.HEALTH_CHANGED).message()).startsWith("resolved: ");
            assertThat(edge.health()).hasToString("ready");
            assertThat(handshake(client, edge.port())).isEqualTo(first.chain().get(0));
        }
        assertThat(Thread.getAllStackTraces().keySet())
                .noneMatch(thread -> thread.getName().equals("clusterjar-renewing-certificates"));
    }

    @Test
    @Tag("slow")
    void shouldKeepTheOldCertificateEvenThroughARestartOfTheNodeWhileAFileIsBad() throws Exception {
        try (EdgeRedis edge = builder("data").listener(events).tls(files.path()).start()) {
            Files.writeString(files.certificate(), "-----BEGIN CERTIFICATE-----\nMIIB");
            renew(edge);
            assertThat(events.next(EdgeEvent.Type.HEALTH_CHANGED).message())
                    .contains(
                            "the previous ones stay in use", files.certificate().toString());
            assertThat(edge.health().toString()).startsWith("ready: the changed certificate files are unusable");

            edge.machine().nodeHandles().get(0).restart();
            assertThat(handshake(client, edge.port())).isEqualTo(first.chain().get(0));

            Credentials second = issue(authority);
            files.write(second, authority);
            renew(edge);
            assertThat(handshake(client, edge.port())).isEqualTo(second.chain().get(0));
        }
    }

    @Test
    void shouldRejectClientsOfTheOldCaOnceItIsReplaced() throws Exception {
        CertificateAuthority next = new CertificateAuthority("next CA");
        try (EdgeRedis edge = builder("data").tls(files.path()).start()) {
            files.write(issue(next), next);
            renew(edge);

            assertThat(handshake(issue(next).context(List.of(next.certificate())), edge.port()))
                    .isNotNull();
            assertThatThrownBy(() -> handshake(first.context(List.of(next.certificate())), edge.port()))
                    .isInstanceOf(IOException.class);
        }
    }

    @Tag("slow")
    @Test
    void shouldReachTheUpstreamServerOnceItsCaAndTheClientCertificateAreReplaced() throws Exception {
        CertificateAuthority other = new CertificateAuthority("old CA");
        TlsDirectory own = new TlsDirectory(directory.resolve("own")).write(issue(other), other);
        try (EdgeRedis central = builder("central").tls(files.path()).start();
                EdgeRedis edge = builder("data")
                        .listener(events)
                        .replicaOf(Upstream.at(HOST, central.port()).tls(own.certificate(), own.key(), own.ca()))
                        .start()) {
            events.next(EdgeEvent.Type.LINK_DOWN);

            own.write(issue(authority), authority);
            renew(edge);
            events.next(EdgeEvent.Type.LINK_UP);
            assertThat(edge.health()).hasToString("ready");
        }
    }

    @Test
    void shouldGiveTheOutboxTheLastUsableFiles() throws Exception {
        CertificateAuthority other = new CertificateAuthority("old CA");
        TlsDirectory own = new TlsDirectory(directory.resolve("own")).write(issue(other), other);
        try (EdgeRedis central = builder("central").tls(files.path()).start()) {
            UpstreamSettings target = Upstream.at(HOST, central.port())
                    .tls(own.certificate(), own.key(), own.ca())
                    .settings();
            assertThatThrownBy(() -> ping(target)).isInstanceOf(IOException.class);

            own.write(issue(authority), authority);
            assertThat(ping(target)).isEqualTo("PONG");
            Files.writeString(own.key(), "");
            assertThat(ping(target)).isEqualTo("PONG");
        }
    }

    private static String ping(UpstreamSettings server) throws IOException {
        try (SocketConnection connection = new SocketConnection(HOST, server.port(), server.options(60_000, 1024))) {
            return connection.call("PING").text();
        }
    }
}
