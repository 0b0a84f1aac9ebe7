package io.clusterjar.edge;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.NodeEngine;
import io.clusterjar.ServerVersion;
import io.clusterjar.Tls;
import io.clusterjar.internal.client.SocketConnection;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.runtime.tls.KeyRing;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class UpstreamReplicaTest {
    private static final String HOST = "127.0.0.1";

    @TempDir
    Path directory;

    private EdgeRedisBuilder edge() {
        return EdgeRedis.builder(directory.resolve("data"));
    }

    private static EmbeddedRedis central(EmbeddedRedisBuilder builder) {
        EmbeddedRedis central = builder.engine(NodeEngine.EMBEDDED).start();
        central.initialMaster().execute("SET", "price", "5");
        return central;
    }

    private static Server node(EdgeRedis edge) {
        return edge.machine().nodes().get(0);
    }

    private static void assertReplicates(EdgeRedisBuilder builder) {
        try (EdgeRedis edge = builder.start()) {
            edge.machine()
                    .deployment()
                    .await()
                    .until("the link is up", () -> node(edge).status().linkUp());
            assertThat(edge.client().get("price")).isEqualTo("5");
        }
    }

    @Test
    void shouldServeReadsWhenRestartedWithoutTheLink() {
        Upstream upstream;
        try (EmbeddedRedis central = central(EmbeddedRedis.builder().password("central secret"))) {
            upstream = Upstream.at(HOST, central.port()).password("central secret");
            assertReplicates(edge().password("local secret").replicaOf(upstream));
        }
        try (EdgeRedis edge = edge().replicaOf(upstream).start()) {
            assertThat(edge.client().get("price")).isEqualTo("5");
            assertThatThrownBy(() -> edge.client().set("price", "6")).hasMessageContaining("READONLY");
        }
        try (EdgeRedis promoted = edge().start()) {
            assertThat(promoted.client().incr("price")).isEqualTo(6);
        }
    }

    @Test
    void shouldRejectWritesWhenTheFirstStartHasNoLink() throws IOException {
        try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getByName(HOST))) {
            edge().start().close(); // the directory records the role of a master
            try (EdgeRedis edge = edge().password("local secret")
                    .replicaOf(Upstream.at(HOST, silent.getLocalPort()))
                    .start()) {
                assertThatThrownBy(() -> edge.client().set("k", "v")).hasMessageContaining("READONLY");
                assertThat(node(edge).execute("CONFIG", "GET", "masterauth")).isEqualTo(List.of("masterauth", ""));

                node(edge).restart();
                assertThat(node(edge).isMaster()).isFalse();
            }
        }
    }

    @Test
    void shouldAuthenticateWhenTheUpstreamHasAnAclUser() {
        try (EmbeddedRedis central = central(EmbeddedRedis.builder().password("admin"))) {
            central.client().execute("ACL", "SETUSER", "shop", "on", ">größe", "+psync", "+replconf", "+ping");
            assertReplicates(
                    edge().replicaOf(Upstream.at("localhost", central.port()).user("shop", "größe")));
        }
    }

    @Test
    void shouldReplicateOverTlsWhenOnlyTheCaIsGiven() throws IOException {
        try (EmbeddedRedis central = central(EmbeddedRedis.builder().tls())) {
            Upstream upstream =
                    Upstream.at(HOST, central.port()).tls(central.tls().caCertificate());
            assertReplicates(edge().replicaOf(upstream));
            try (SocketConnection connection = new SocketConnection(
                    HOST, central.port(), upstream.settings().options(60_000, 1024))) {
                assertThat(connection.call("GET", "price").text()).isEqualTo("5");
            }
        }
    }

    @Test
    @Tag("slow")
    void shouldKeepTheCasApartWhenBothSidesRequireClientCertificates() {
        KeyRing own = KeyRing.generate(List.of(HOST));
        try (EmbeddedRedis central = central(EmbeddedRedis.builder().tls().config("tls-auth-clients", "yes"))) {
            Tls tls = central.tls();
            EdgeRedisBuilder builder = edge().tls(own.serverFile(), own.serverKeyFile(), own.authorityFile())
                    .config("tls-auth-clients", "yes")
                    .replicaOf(Upstream.at(HOST, central.port())
                            .tls(tls.clientCertificate(), tls.clientKey(), tls.caCertificate()));
            assertReplicates(builder);

            try (EdgeRedis edge = builder.start()) {
                Upstream local = Upstream.at(HOST, edge.port());
                assertThat(ping(local.tls(own.clientFile(), own.clientKeyFile(), own.authorityFile())))
                        .isTrue();
                assertThat(ping(local.tls(tls.clientCertificate(), tls.clientKey(), own.authorityFile())))
                        .isFalse();
            }
        } finally {
            own.delete();
        }
    }

    private static boolean ping(Upstream server) {
        try (SocketConnection connection = new SocketConnection(
                server.host(), server.port(), server.settings().options(60_000, 1024))) {
            return !connection.call("PING").isError();
        } catch (IOException rejected) {
            return false;
        }
    }

    @Test
    void shouldReplicateWhenAFileNamesTheMaster() throws IOException {
        try (EmbeddedRedis central = central(EmbeddedRedis.builder().tls().password("secret"))) {
            Files.copy(central.tls().caCertificate(), directory.resolve("ca.crt"));
            Path file = Files.writeString(
                    directory.resolve("redis.conf"),
                    "\uFEFFreplicaof " + HOST + " " + central.port()
                            + "\r\nmasterauth secret\r\ntls-replication yes\r\ntls-ca-cert-file ca.crt\r\n");
            assertReplicates(edge().configFile(file));
        }
    }

    @Test
    void shouldRefuseToStartWhenTheCaIsMissing() {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> edge().replicaOf(Upstream.at(HOST, 1).tls(directory.resolve("ca.crt")))
                        .start())
                .withMessageContaining("ca.crt");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "central:6379", "redis://central", "two words"})
    void shouldRejectTheHostWhenItIsNoName(String host) {
        assertThatIllegalArgumentException()
                .isThrownBy(() -> Upstream.at(host, 6379))
                .withMessageStartingWith("host=" + host);
    }

    @Test
    void shouldOmitTheCredentialsWhenPrinted() {
        assertThat(Upstream.at("[::1]", 6379).user("shop", "secret")).hasToString("[::1]:6379");
    }

    @Test
    @Tag("slow")
    void shouldReplicateARealServerWhenItUsesAPasswordOrTls() throws IOException {
        KeyRing ring = KeyRing.generate(List.of(HOST));
        int tlsPort = FreePorts.next();
        try (RealRedis real = RealRedis.start(
                        "--repl-diskless-sync-delay", "0",
                        "--tls-port", Integer.toString(tlsPort),
                        "--tls-auth-clients", "no",
                        "--tls-cert-file", ring.serverFile().toString(),
                        "--tls-key-file", ring.serverKeyFile().toString());
                RespClient client = real.connect()) {
            client.call("SET", "price", "5");
            client.call("CONFIG", "SET", "requirepass", "secret");

            assertReplicates(edge().replicaOf(Upstream.at(HOST, real.port()).password("secret")));
            assertReplicates(EdgeRedis.builder(directory.resolve("tls"))
                    .replicaOf(Upstream.at(HOST, tlsPort).password("secret").tls(ring.authorityFile())));
        } finally {
            ring.delete();
        }
    }

    @Test
    @Tag("slow")
    void shouldAdviseTheVersionWhenTheUpstreamIsNewer() {
        String advice = "set version(ServerVersion.REDIS_8_8) or --server-version redis-8.8";
        try (EmbeddedRedis central = central(EmbeddedRedis.builder().version(ServerVersion.REDIS_8_8))) {
            EdgeRedisBuilder builder = edge().replicaOf(Upstream.at(HOST, central.port()));
            try (EdgeRedis edge = builder.start()) {
                central.await()
                        .until(
                                "the health has the cause",
                                () -> edge.health().reasons().stream()
                                        .anyMatch(reason ->
                                                reason.contains("RDB format version") && reason.contains(advice)));
            }
            assertThat(CapturedLog.lines())
                    .anyMatch(line -> line.contains("Failed trying to load") && line.contains(advice))
                    .noneMatch(line -> line.contains("-Dclusterjar.version"));
            assertReplicates(builder.version(ServerVersion.REDIS_8_8));
        }
    }
}
