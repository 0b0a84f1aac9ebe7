package io.clusterjar.api.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.EmbeddedClusterBuilder;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.Fault;
import io.clusterjar.LocalClient;
import io.clusterjar.access.Handles;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.security.KeyManagementException;
import java.security.NoSuchAlgorithmException;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import javax.net.ssl.TrustManager;
import javax.net.ssl.X509TrustManager;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Tests TLS clients over real sockets. */
class TlsTest {
    private static final String PONG = "+PONG\r\n";

    private EmbeddedRedis redis = EmbeddedRedis.builder().tls().start();

    @AfterEach
    void close() {
        redis.close();
    }

    private void startWith(String name, String value) {
        redis.close();
        redis = EmbeddedRedis.builder().tls().config(name, value).start();
    }

    private SSLSocket open(SSLContext context) throws IOException {
        SSLSocket socket = (SSLSocket) context.getSocketFactory().createSocket("127.0.0.1", redis.port());
        socket.setSoTimeout(10_000);
        return socket;
    }

    private RespClient connect() throws IOException {
        return new RespClient(open(redis.tls().sslContext()));
    }

    private void assertServes() throws IOException {
        try (RespClient client = connect()) {
            assertThat(client.call("PING")).isEqualTo(PONG);
        }
    }

    // ---- Normal operation

    @Tag("slow")
    @Test
    void shouldTransferValuesThatSpanManyRecords() throws IOException {
        String large = "x".repeat(3_000_000);
        try (RespClient client = connect()) {
            assertThat(client.call("SET", "large", large)).isEqualTo("+OK\r\n");
            assertThat(client.call("GET", "large")).isEqualTo("$3000000\r\n" + large + "\r\n");
        }
    }

    /** Models a shutdown hook that races with {@code close()}. The extra files make the deletion slow. */
    @Test
    void shouldDeleteCertificatesWhenClosedConcurrently() throws IOException {
        KeyRing ring = KeyRing.generate(List.of("localhost"));
        Path directory = ring.authorityFile().getParent();
        for (int i = 0; i < 1000; i++) {
            Files.createFile(directory.resolve("more-" + i));
        }
        CompletableFuture<Void> other = CompletableFuture.runAsync(ring::delete);
        ring.delete();
        other.join();
        assertThat(directory).doesNotExist();
    }

    @Tag("slow")
    @Test
    void shouldKeepRepliesWhileAClientDoesNotRead() throws IOException {
        int requests = 40;
        try (RespClient slow = connect()) {
            slow.call("SET", "large", "x".repeat(1_000_000));
            for (int i = 0; i < requests; i++) {
                slow.send("GET".getBytes(StandardCharsets.US_ASCII), "large".getBytes(StandardCharsets.US_ASCII));
            }
            assertServes();
            for (int i = 0; i < requests; i++) {
                assertThat(slow.read()).hasSize(1_000_000 + "$1000000\r\n\r\n".length());
            }
        }
    }

    @Test
    void shouldPassHostNameVerification() throws IOException {
        SSLParameters checked = new SSLParameters();
        checked.setEndpointIdentificationAlgorithm("HTTPS");
        for (String host : List.of("localhost", "127.0.0.1")) {
            try (SSLSocket socket =
                    (SSLSocket) redis.tls().sslContext().getSocketFactory().createSocket(host, redis.port())) {
                socket.setSSLParameters(checked);
                assertThatCode(socket::startHandshake).as(host).doesNotThrowAnyException();
            }
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"TLSv1.2", "TLSv1.3"})
    void shouldUseTheConfiguredProtocol(String protocol) throws IOException {
        startWith("tls-protocols", protocol);
        try (SSLSocket socket = open(redis.tls().sslContext())) {
            socket.startHandshake();
            assertThat(socket.getSession().getProtocol()).isEqualTo(protocol);
            assertThat(new RespClient(socket).call("PING")).isEqualTo(PONG);
        }
    }

    @Test
    void shouldCloseGracefullyAfterCloseNotify() throws IOException {
        try (SSLSocket socket = open(redis.tls().sslContext())) {
            assertThat(new RespClient(socket).call("PING")).isEqualTo(PONG);
            socket.shutdownOutput();
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
        awaitNoClients();
    }

    @Test
    void shouldReplyToRequestsJustBeforeCloseNotify() throws IOException {
        try (SSLSocket socket = open(redis.tls().sslContext())) {
            socket.getOutputStream().write("SET a 1\r\nPING\r\n".getBytes(StandardCharsets.US_ASCII));
            socket.shutdownOutput();
            assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII))
                    .isEqualTo("+OK\r\n" + PONG);
        }
        assertThat(redis.initialMaster().execute("GET", "a")).isEqualTo("1");
        awaitNoClients();
    }

    private void awaitNoClients() {
        redis.await()
                .until(
                        "nobody is connected",
                        () -> String.valueOf(redis.initialMaster().execute("INFO", "clients"))
                                .contains("connected_clients:0\r\n"));
    }

    @Test
    void shouldCloseGracefullyAfterQuit() throws IOException {
        try (SSLSocket socket = open(redis.tls().sslContext())) {
            assertThat(new RespClient(socket).call("QUIT")).isEqualTo("+OK\r\n");
            assertThat(socket.getInputStream().read()).isEqualTo(-1);
        }
    }

    /** OpenSSL reports a missing {@code close_notify} as an error. Java does not, so the test reads the raw record. */
    @Test
    void shouldSendCloseNotifyToAKilledClient() throws IOException {
        startWith("tls-protocols", "TLSv1.2"); // TLS 1.2 does not encrypt the record type.
        try (Socket plain = new Socket("127.0.0.1", redis.port());
                Socket socket = redis.tls()
                        .sslContext()
                        .getSocketFactory()
                        .createSocket(plain, "127.0.0.1", redis.port(), true)) {
            plain.setSoTimeout(10_000);
            assertThat(new RespClient(socket).call("PING")).isEqualTo(PONG);
            redis.initialMaster().execute("CLIENT", "KILL", "TYPE", "normal");
            int alert = 21;
            assertThat(plain.getInputStream().read()).isEqualTo(alert);
        }
    }

    // ---- Failures

    @ParameterizedTest
    @ValueSource(strings = {"PING\r\n", "*1\r\n$4\r\nPING\r\n", "\u0016\u0003\u0001\u0000\u0005hello", ""})
    void shouldDisconnectPlainClientsAndServeOthers(String input) throws IOException {
        try (Socket plain = new Socket("127.0.0.1", redis.port())) {
            plain.setSoTimeout(10_000);
            plain.getOutputStream().write(input.getBytes(StandardCharsets.ISO_8859_1));
            assertServes();
            if (!input.isEmpty()) {
                byte[] rest = plain.getInputStream().readAllBytes();
                assertThat(new String(rest, StandardCharsets.ISO_8859_1)).doesNotContain("PONG");
            }
        }
        awaitNoClients();
    }

    @Test
    void shouldKeepServingWhenAClientRejectsItsCertificate() throws Exception {
        try (SSLSocket socket = open(foreignContext())) {
            assertThatThrownBy(socket::startHandshake).isInstanceOf(SSLHandshakeException.class);
        }
        assertServes();
        awaitNoClients();
    }

    /** Like Redis with OpenSSL. */
    @Test
    void shouldRejectRenegotiation() throws IOException {
        startWith("tls-protocols", "TLSv1.2");
        try (SSLSocket socket = open(redis.tls().sslContext())) {
            RespClient client = new RespClient(socket);
            assertThat(client.call("PING")).isEqualTo(PONG);
            assertThatThrownBy(() -> {
                        socket.startHandshake();
                        client.call("PING");
                    })
                    .isInstanceOfAny(IOException.class, UncheckedIOException.class);
        }
        assertServes();
    }

    /** Returns a client context from an unrelated CA, so that neither side trusts the other. */
    private static SSLContext foreignContext() {
        KeyRing ring = KeyRing.generate(List.of());
        ring.delete();
        return ring.clientContext();
    }

    /** Returns a client context that trusts every server and has no certificate. */
    private static SSLContext anonymousContext() throws NoSuchAlgorithmException, KeyManagementException {
        SSLContext context = SSLContext.getInstance("TLS");
        X509TrustManager trustAll = new X509TrustManager() {
            @Override
            public void checkClientTrusted(X509Certificate[] chain, String type) {}

            @Override
            public void checkServerTrusted(X509Certificate[] chain, String type) {}

            @Override
            public X509Certificate[] getAcceptedIssuers() {
                return new X509Certificate[0];
            }
        };
        context.init(null, new TrustManager[] {trustAll}, null);
        return context;
    }

    @ParameterizedTest
    @ValueSource(strings = {"yes", "no", "optional"})
    void shouldHonourTlsAuthClients(String mode) throws Exception {
        startWith("tls-auth-clients", mode);
        assertServes();
        try (RespClient client = new RespClient(open(anonymousContext()))) {
            if (mode.equals("yes")) {
                assertThatThrownBy(() -> client.call("PING")).isInstanceOf(UncheckedIOException.class);
            } else {
                assertThat(client.call("PING")).isEqualTo(PONG);
            }
        }
    }

    @Test
    void shouldCompleteTheHandshakeAfterAPause() throws Exception {
        ClusterNode node = redis.initialMaster();
        node.pause();
        CompletableFuture<String> reply = CompletableFuture.supplyAsync(() -> {
            try (RespClient client = connect()) {
                return client.call("PING");
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        });
        node.resume();
        assertThat(redis.await().resultOf(reply)).isEqualTo(PONG);
    }

    @Test
    void shouldSeeTheFaultsOfTheNetworkOverTlsToo() throws IOException {
        try (RespClient client = connect()) {
            assertThat(client.call("PING")).isEqualTo(PONG);
            try (Fault slow = redis.network().allLinks().latency(Duration.ofMillis(20))) {
                assertThat(client.call("SET", "a", "b")).isEqualTo("+OK\r\n");
                assertThat(slow.isActive()).isTrue();
            }
            assertThat(client.call("GET", "a")).isEqualTo("$1\r\nb\r\n");
            redis.network().allLinks().reset();
            assertThatThrownBy(() -> client.call("PING")).isInstanceOf(UncheckedIOException.class);
        }
        assertServes();
    }

    // ---- Lifecycle

    @Test
    void shouldKeepItsPortAfterARestartAndAReset() throws IOException {
        int port = redis.port();
        redis.initialMaster().crash();
        redis.node(0).restart();
        assertThat(redis.port()).isEqualTo(port);
        assertServes();
        redis.reset();
        assertThat(redis.port()).isEqualTo(port);
        assertServes();
    }

    @Test
    void shouldReloadAReplacedCertificateOnConfigSet() throws IOException {
        startWith("tls-auth-clients", "no"); // The node would not trust the new CA's client certificate.
        ClusterNode node = redis.initialMaster();
        String file = String.valueOf(((List<?>) node.execute("CONFIG", "GET", "tls-cert-file")).get(1));
        String keyFile = String.valueOf(((List<?>) node.execute("CONFIG", "GET", "tls-key-file")).get(1));
        KeyRing other = KeyRing.generate(List.of("localhost"));
        Files.copy(other.serverFile(), Path.of(file), StandardCopyOption.REPLACE_EXISTING);
        Files.copy(other.serverKeyFile(), Path.of(keyFile), StandardCopyOption.REPLACE_EXISTING);
        assertServes(); // The files are not reloaded before CONFIG SET.
        node.execute("CONFIG", "SET", "tls-cert-file", file);
        try (SSLSocket socket = open(other.clientContext())) {
            assertThatCode(socket::startHandshake).doesNotThrowAnyException();
        }
        try (SSLSocket socket = open(foreignContext())) {
            assertThatThrownBy(socket::startHandshake).isInstanceOf(SSLHandshakeException.class);
        }
        other.delete();
    }

    @Test
    void shouldKnowItsNodesByEitherOfTheirPorts() throws IOException {
        KeyRing ring = KeyRing.generate(List.of("localhost"));
        try (EmbeddedRedis both = EmbeddedRedis.builder()
                .replicas(1)
                .config("tls-cert-file", "" + ring.serverFile())
                .config("tls-key-file", "" + ring.serverKeyFile())
                .config("tls-ca-cert-file", "" + ring.authorityFile())
                .start()) {
            ClusterNode master = both.node(0);
            ClusterNode replica = both.node(1);
            int port = FreePorts.next();
            master.execute("CONFIG", "SET", "tls-port", "" + port);
            replica.execute("CONFIG", "SET", "tls-replication", "yes");
            replica.execute("REPLICAOF", "127.0.0.1", "" + port);
            both.await().replicated();
            assertThat(replica.isLinkedTo(master)).isTrue();
            assertThat(both.usesTls()).isFalse();
        }
        ring.delete();
    }

    @Test
    void shouldReopenItsDirectoryWithOtherCertificatesAndPorts(@TempDir Path directory) throws IOException {
        EmbeddedClusterBuilder builder =
                EmbeddedCluster.builder().replicas(1).tls().directory(directory);
        String id;
        try (EmbeddedCluster cluster = builder.start()) {
            id = cluster.masterOf("a").id();
            cluster.masterOf("a").execute("SET", "a", "b");
            cluster.await().replicated();
            cluster.nodes().forEach(node -> node.execute("SAVE"));
        }
        try (EmbeddedCluster cluster = builder.start()) {
            ClusterNode master = cluster.masterOf("a");
            assertThat(master.id()).isEqualTo(id);
            try (RespClient client = new RespClient(
                    cluster.tls().sslContext().getSocketFactory().createSocket("127.0.0.1", master.port()))) {
                assertThat(client.call("GET", "a")).isEqualTo("$1\r\nb\r\n");
            }
        }
    }

    @Test
    void shouldLeaveNoFileBehind() {
        Path directory = redis.tls().caCertificate().getParent();
        assertThat(redis.tls().trustStore()).exists().hasParent(directory);
        assertThat(redis.tls().keyStore()).exists().hasParent(directory);
        redis.close();
        assertThat(directory).doesNotExist();
    }

    @Test
    void shouldLeaveNoFileBehindWhenCloseFails() {
        IllegalStateException failure = new IllegalStateException("as if");
        Handles.deployment(redis).launcher().runtime().onClose(() -> {
            throw failure;
        });
        assertThatThrownBy(redis::close).hasRootCause(failure);
        assertThat(redis.tls().caCertificate()).doesNotExist();
    }

    @Test
    void shouldRunInVirtualTimeWithoutCertificates() {
        try (EmbeddedCluster cluster =
                        EmbeddedCluster.builder().replicas(1).tls().startStepped(7);
                LocalClient client = cluster.client()) {
            client.set("a", "b");
            cluster.await().replicated();
            ClusterNode old = cluster.masterOf("a");
            old.crash();
            cluster.await().fastForward().masterOf("a").isNot(old);
            assertThat(client.get("a")).isEqualTo("b");
            assertThatThrownBy(cluster::tls).isInstanceOf(ClusterjarException.class);
        }
    }
}
