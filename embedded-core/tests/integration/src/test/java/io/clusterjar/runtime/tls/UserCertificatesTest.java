package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.EmbeddedRedisBuilder;
import io.clusterjar.Tls;
import io.clusterjar.testing.RespClient;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** {@link io.clusterjar.RedisDeployment#tls()} with certificates that the user has configured. */
class UserCertificatesTest {
    private final KeyRing own = KeyRing.generate(List.of("127.0.0.1"));
    private final KeyRing other = KeyRing.generate(List.of("127.0.0.1"));

    @AfterEach
    void deleteCertificates() {
        own.delete();
        other.delete();
    }

    private EmbeddedRedisBuilder builder() {
        return EmbeddedRedis.builder()
                .tls()
                .config("tls-cert-file", own.serverFile().toString())
                .config("tls-key-file", own.serverKeyFile().toString());
    }

    private static String ping(EmbeddedRedis redis) throws IOException {
        try (RespClient client =
                new RespClient(redis.tls().sslContext().getSocketFactory().createSocket("127.0.0.1", redis.port()))) {
            return client.call("PING");
        }
    }

    private static int entries(Path store, Tls tls) throws IOException, GeneralSecurityException {
        return KeyStore.getInstance(store.toFile(), tls.storePassword().toCharArray())
                .size();
    }

    @Test
    void shouldReturnAndKeepTheUsersFilesWhenTheyAreConfigured() throws IOException, GeneralSecurityException {
        Path keyStore;
        try (EmbeddedRedis redis = builder()
                .config("tls-ca-cert-file", own.authorityFile().toString())
                .config("tls-auth-clients", "yes")
                .start()) {
            Tls tls = redis.tls();
            keyStore = tls.keyStore();

            assertThat(tls.isGenerated()).isFalse();
            assertThat(tls.caCertificate()).isEqualTo(own.authorityFile());
            assertThat(tls.clientCertificate()).isEqualTo(own.serverFile());
            assertThat(tls.clientKey()).isEqualTo(own.serverKeyFile());
            assertThat(entries(keyStore, tls)).isOne();
            assertThat(ping(redis)).isEqualTo("+PONG\r\n");
        }
        assertThat(keyStore).doesNotExist();
        assertThat(List.of(own.authorityFile(), own.serverFile(), own.serverKeyFile()))
                .allMatch(Files::exists);
    }

    @Test
    void shouldPresentTheClientCertificateWhenAnotherCaSignsClients() throws IOException {
        try (EmbeddedRedis redis = builder()
                .config("tls-ca-cert-file", other.authorityFile().toString())
                .config("tls-client-cert-file", other.clientFile().toString())
                .config("tls-client-key-file", other.clientKeyFile().toString())
                .config("tls-auth-clients", "yes")
                .start()) {
            assertThat(redis.tls().clientCertificate()).isEqualTo(other.clientFile());
            assertThat(redis.tls().caCertificate()).content().contains(Files.readString(own.serverFile()));
            assertThat(ping(redis)).isEqualTo("+PONG\r\n");
        }
    }

    @Test
    void shouldPresentNoCertificateWhenTheNodesWouldRejectIt() throws IOException, GeneralSecurityException {
        try (EmbeddedRedis redis = builder()
                .config("tls-ca-cert-file", other.authorityFile().toString())
                .start()) {
            Tls tls = redis.tls();

            assertThat(tls.hasClientCertificate()).isFalse();
            assertThatThrownBy(tls::clientKey).hasMessageContaining("tls-client-cert-file");
            assertThat(entries(tls.keyStore(), tls)).isZero();
            assertThat(ping(redis)).isEqualTo("+PONG\r\n");
        }
    }

    @Tag("slow")
    @Test
    void shouldBundleTheCasWhenTheyAreInADirectory(@TempDir Path directory)
            throws IOException, GeneralSecurityException {
        Files.copy(own.authorityFile(), directory.resolve("own.pem"));
        Files.copy(other.authorityFile(), directory.resolve("other.pem"));
        try (EmbeddedRedis redis =
                builder().config("tls-ca-cert-dir", directory.toString()).start()) {
            assertThat(redis.tls().caCertificate())
                    .content()
                    .contains(Files.readString(own.authorityFile()), Files.readString(other.authorityFile()));
            assertThat(entries(redis.tls().trustStore(), redis.tls())).isEqualTo(2);
            assertThat(ping(redis)).isEqualTo("+PONG\r\n");
        }
    }
}
