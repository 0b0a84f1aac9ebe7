package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import java.math.BigInteger;
import java.net.URISyntaxException;
import java.nio.ByteBuffer;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.interfaces.ECPrivateKey;
import java.security.interfaces.RSAPrivateKey;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Reads test keys that OpenSSL 3.0 wrote. The encrypted ones are {@code rsa.pem} and {@code ec.pem} after
 * {@code openssl pkey -traditional -CIPHER} or {@code openssl pkcs8 -topk8}.
 */
class OpenSslKeysTest {
    private static final String PASSWORD = "g\u00e4rten";
    private static final int MAX_HANDSHAKE_STEPS = 20;

    private static Path file(String name) throws URISyntaxException {
        return Path.of(Objects.requireNonNull(OpenSslKeysTest.class.getResource("keys/" + name))
                .toURI());
    }

    private static Credentials credentials(String certificate, String key) throws Exception {
        return Credentials.read(new KeyFiles(
                file(certificate + ".crt").toString(), file(key + ".pem").toString(), ""));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "rsa-traditional-des3",
                "rsa-traditional-aes256",
                "rsa-pkcs8-des3",
                "ec-traditional-des3",
                "ec-traditional-aes128",
                "ec-traditional-aes192",
                "ec-traditional-aes256",
                "ec-pkcs8-des3",
                "ec-pkcs8-aes128",
                "ec-pkcs8-aes192",
                "ec-pkcs8-aes256",
                "ec-pkcs8-sha1",
                "ec-pkcs8-sha512",
                "ec-pkcs12"
            })
    void shouldReadAnEncryptedKeyOnlyWhenThePasswordIsRight(String name) throws Exception {
        Path file = file(name + ".pem");
        String password = name.equals("ec-pkcs12") ? "garden" : PASSWORD; // the JDK accepts only ASCII for it
        Path plain = file(name.substring(0, name.indexOf('-')) + ".pem");

        assertThat(numberOf(Pem.key(file, password))).isEqualTo(numberOf(Pem.key(plain, "")));
        assertThatThrownBy(() -> Pem.key(file, "wrong")).hasMessageContaining("password of the private key is wrong");
        assertThatThrownBy(() -> Pem.key(file, "")).hasMessageContaining("has no password. Set tls-key-file-pass");
    }

    private static BigInteger numberOf(PrivateKey key) {
        return key instanceof ECPrivateKey elliptic ? elliptic.getS() : ((RSAPrivateKey) key).getPrivateExponent();
    }

    @Test
    void shouldReportAWrongPasswordWhenThePaddingIsValidByChance() throws Exception {
        Path file = file("ec-traditional-aes128.pem");
        List<Throwable> failures = IntStream.range(0, 1000)
                .mapToObj(i -> catchThrowable(() -> Pem.key(file, "wrong" + i)))
                .toList();

        assertThat(failures)
                .allSatisfy(failure -> assertThat(failure).hasMessageContaining("is wrong"))
                .anySatisfy(failure -> assertThat(failure).hasNoCause());
    }

    @ParameterizedTest
    @ValueSource(strings = {"UTF-8", "UTF-16LE"})
    void shouldReadTheHeadersWhenAWindowsEditorSavedTheKey(String charset, @TempDir Path directory) throws Exception {
        Path original = file("rsa-traditional-des3.pem");
        String text = "\ufeff" + String.join("\r\n", Files.readAllLines(original));
        Path saved = Files.writeString(directory.resolve("key.pem"), text, Charset.forName(charset));

        assertThat(Pem.key(saved, PASSWORD)).isEqualTo(Pem.key(original, PASSWORD));
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec-pkcs8-scrypt", "ec-pkcs8-camellia", "ec-traditional-camellia"})
    void shouldNameTheConversionWhenTheEncryptionIsUnsupported(String name) {
        assertThatThrownBy(() -> Pem.key(file(name + ".pem"), PASSWORD))
                .hasMessageContainingAll("encrypted with an unsupported", "openssl pkcs8 -topk8");
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519", "ed448"})
    void shouldAuthenticateBothSidesWhenTheKeyIsEdDsa(String name) throws Exception {
        Credentials credentials = credentials(name, name);
        SSLContext context = credentials.context(credentials.chain());
        SSLEngine client = context.createSSLEngine();
        client.setUseClientMode(true);
        SSLEngine server = context.createSSLEngine();
        server.setUseClientMode(false);
        server.setNeedClientAuth(true);

        for (int i = 0; i < MAX_HANDSHAKE_STEPS; i++) {
            transfer(client, server);
            transfer(server, client);
        }

        for (SSLEngine side : List.of(client, server)) {
            assertThat(side.getSession().getPeerCertificates())
                    .containsExactly(credentials.chain().get(0));
        }
    }

    private static void transfer(SSLEngine from, SSLEngine to) throws SSLException {
        ByteBuffer packets = ByteBuffer.allocate(from.getSession().getPacketBufferSize());
        from.wrap(ByteBuffer.allocate(0), packets);
        if (packets.flip().hasRemaining()) {
            to.unwrap(packets, ByteBuffer.allocate(to.getSession().getApplicationBufferSize()));
        }
        for (Runnable task = to.getDelegatedTask(); task != null; task = to.getDelegatedTask()) {
            task.run();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"ed25519-other", "ed448", "ec"})
    void shouldReportAMismatchWhenTheKeyBelongsToAnotherCertificate(String key) {
        assertThatThrownBy(() -> credentials("ed25519", key)).hasMessageContaining("does not match the certificate");
    }
}
