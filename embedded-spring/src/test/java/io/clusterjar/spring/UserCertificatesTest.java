package io.clusterjar.spring;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.DeploymentCustomizer;
import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Tls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.SSLParameters;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.redis.core.StringRedisTemplate;
import org.springframework.test.annotation.DirtiesContext;

/** An application context whose Redis has the user's own certificates, and requires one from clients. */
@SpringBootTest(classes = SampleApplication.class)
@EmbeddedRedisStandalone(tls = true, config = "tls-auth-clients=yes", customizer = UserCertificatesTest.Own.class)
@DirtiesContext
@Tag("slow")
class UserCertificatesTest {
    /** Only a source of PEM files. */
    private static final EmbeddedRedis ISSUER = EmbeddedRedis.builder().tls().start();

    static class Own implements DeploymentCustomizer<EmbeddedRedisBuilder> {
        @Override
        public void customize(EmbeddedRedisBuilder builder) {
            builder.tls( // a certificate that names no host
                    ISSUER.tls().clientCertificate().toString(),
                    ISSUER.tls().clientKey().toString(),
                    ISSUER.tls().caCertificate().toString());
        }
    }

    @AfterAll
    static void deleteCertificates() {
        ISSUER.close();
    }

    @Test
    void shouldConnectWhenTheCertificatesAreTheUsersOwn(
            @Autowired StringRedisTemplate redis, @Autowired EmbeddedRedis deployment) {
        redis.opsForValue().set("k", "book");

        assertThat(deployment.client().get("k")).isEqualTo("book");
        assertThat(deployment.tls().caCertificate()).isEqualTo(ISSUER.tls().caCertificate());
    }

    @Test
    void shouldVerifyTheHostNameOnlyWhenAParameterNamesTheCertificate(@TempDir Path directory) throws IOException {
        Tls files = ISSUER.tls();
        Path conf = Files.write(
                directory.resolve("redis.conf"),
                List.of(
                        "tls-cert-file '" + files.clientCertificate() + "'",
                        "tls-key-file '" + files.clientKey() + "'",
                        "tls-ca-cert-file '" + files.caCertificate() + "'"));
        handshake(EmbeddedRedis.builder().tls().configFile(conf));

        EmbeddedRedisBuilder parameters = EmbeddedRedis.builder()
                .tls()
                .config("tls-cert-file", files.clientCertificate().toString())
                .config("tls-key-file", files.clientKey().toString())
                .config("tls-ca-cert-file", files.caCertificate().toString());
        assertThatThrownBy(() -> handshake(parameters))
                .isInstanceOf(SSLHandshakeException.class)
                .hasMessageContaining("subject alternative names");
    }

    /** Connects with the application's bundle and requests the host name check, as Lettuce does. */
    private static void handshake(EmbeddedRedisBuilder builder) throws IOException {
        try (EmbeddedRedis redis = builder.start();
                SSLSocket socket = (SSLSocket) Objects.requireNonNull(SslBundleFactory.of(redis))
                        .createSslContext()
                        .getSocketFactory()
                        .createSocket(redis.node(0).host(), redis.port())) {
            SSLParameters parameters = socket.getSSLParameters();
            parameters.setEndpointIdentificationAlgorithm("HTTPS");
            socket.setSSLParameters(parameters);
            socket.startHandshake();
        }
    }
}
