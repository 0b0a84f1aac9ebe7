package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.security.cert.X509Certificate;
import java.security.interfaces.ECPrivateKey;
import java.security.spec.ECGenParameterSpec;
import java.util.Base64;
import java.util.Objects;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class PemTest {
    private static final String CURVE = "1.2.840.10045.3.1.7";

    @TempDir
    private Path directory;

    private Path file(String label, byte[] bytes) throws IOException {
        String text = "some words before\n-----BEGIN " + label + "-----\n"
                + Base64.getMimeEncoder().encodeToString(bytes) + "\n-----END " + label + "-----\n";
        return Files.writeString(directory.resolve("key.pem"), text);
    }

    private static PrivateKey key(String algorithm) throws Exception {
        KeyPairGenerator generator = KeyPairGenerator.getInstance(algorithm);
        if (algorithm.equals("EC")) {
            generator.initialize(new ECGenParameterSpec("secp256r1"));
        } else if (algorithm.equals("RSA")) {
            generator.initialize(1024); // the default size takes seconds, and has the same encoding
        }
        return generator.generateKeyPair().getPrivate();
    }

    @ParameterizedTest
    @ValueSource(strings = {"RSA", "EC", "Ed25519"})
    void shouldReadKeysOfAllKinds(String algorithm) throws Exception {
        PrivateKey key = key(algorithm);
        assertThat(Pem.key(file("PRIVATE KEY", key.getEncoded()), "")).isEqualTo(key);
    }

    @Test
    void shouldReadTheOlderFormsOfOpenSsl() throws Exception {
        PrivateKey rsa = key("RSA");
        byte[] within = Objects.requireNonNull(
                Der.find(Objects.requireNonNull(Der.find(rsa.getEncoded(), Der.SEQUENCE)), Der.OCTET_STRING));
        assertThat(Pem.key(file("RSA PRIVATE KEY", within), "")).isEqualTo(rsa);

        ECPrivateKey elliptic = (ECPrivateKey) key("EC");
        byte[] number = new byte[32];
        byte[] digits = elliptic.getS().toByteArray();
        int length = Math.min(32, digits.length);
        System.arraycopy(digits, digits.length - length, number, 32 - length, length);
        byte[] old = Der.sequence(Der.integer(BigInteger.ONE), Der.octets(number), Der.field(0, true, Der.oid(CURVE)));
        assertThat(((ECPrivateKey) Pem.key(file("EC PRIVATE KEY", old), "")).getS())
                .isEqualTo(elliptic.getS());
    }

    /** The key is in the format of {@code openssl pkcs8 -topk8}. */
    @Test
    void shouldReadAnEncryptedKeyWithItsPassword() throws Exception {
        byte[] encrypted = Base64.getMimeDecoder().decode("""
                MIHsMFcGCSqGSIb3DQEFDTBKMCkGCSqGSIb3DQEFDDAcBAirHYwkgQleHwICCAAw
                DAYIKoZIhvcNAgkFADAdBglghkgBZQMEASoEEE9EXLQIi3LabtjKATteVVIEgZBB
                nNS7QNifx7mNULn8M4grIzpX+5GuqVsd1olDAJx8fGPXX0KltKn4kAbSunCTZdJH
                XtoDDQn+/d+ughEOzJwbYeJyVMDJZ5lLvyKTQyGmYGdnzfKrO5JfyQCFUXWNr2HB
                yTpVzXSDkixSC/tAMXNQDArKF1RNxn/1ZIlX40wF3gHLq41gHMT+qCV4AABTaOk=
                """);
        Path file = file("ENCRYPTED PRIVATE KEY", encrypted);
        assertThat(((ECPrivateKey) Pem.key(file, "secret")).getS())
                .isEqualTo(new BigInteger("773a569315a6986a4c078fc452eca02d2a2fe03b41d54d77c2fd8199d98e10c1", 16));
        assertThatThrownBy(() -> Pem.key(file, "wrong")).isInstanceOf(Exception.class);
    }

    /** Windows PowerShell's {@code >>} appends UTF-16 to any file, and other shells append ASCII to any file. */
    @ParameterizedTest
    @CsvSource({
        "US-ASCII, UTF-16LE",
        "US-ASCII, x-UTF-16LE-BOM",
        "x-UTF-16LE-BOM, US-ASCII",
        "x-UTF-16LE-BOM, UTF-16LE",
        "UTF-16, X-UTF-32LE-BOM"
    })
    void shouldReadEveryCertificateWhenOneWasAppendedInAnotherEncoding(Charset first, Charset second) throws Exception {
        X509Certificate old = new CertificateAuthority("old").certificate();
        X509Certificate added = new CertificateAuthority("new").certificate();
        Path file = Files.writeString(directory.resolve("ca.crt"), Pem.text(old), first);
        Files.writeString(file, Pem.text(added), second, StandardOpenOption.APPEND);
        assertThat(Pem.certificates(file)).containsExactly(old, added);

        Files.write(file, new byte[] {'\n'}, StandardOpenOption.APPEND); // the length is now odd if it was even
        assertThat(Pem.certificates(file)).containsExactly(old, added);
    }

    @Test
    void shouldAdviseAConversionWhenAFileIsDer() throws Exception {
        Path key = Files.write(directory.resolve("key.der"), key("EC").getEncoded());
        Path certificate = Files.write(
                directory.resolve("ca.der"),
                new CertificateAuthority("ca").certificate().getEncoded());

        assertThatThrownBy(() -> Pem.key(key, "")).hasMessageContaining("openssl pkcs8 -topk8");
        assertThatThrownBy(() -> Credentials.load("ca.der", () -> Pem.certificates(certificate)))
                .hasMessageStartingWith("ca.der: the file contains no certificate")
                .hasMessageContaining("openssl x509 -inform der");
    }

    @ParameterizedTest
    @ValueSource(strings = {"CERTIFICATE", "EC PARAMETERS"})
    void shouldReportAMissingKey(String label) throws Exception {
        Path file = file(label, new byte[] {5, 0});
        assertThatThrownBy(() -> Pem.key(file, "")).hasMessageContaining("no readable private key");
    }
}
