package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.EmbeddedRedis;
import io.clusterjar.testing.FreePorts;
import io.clusterjar.testing.RealRedis;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.ArrayList;
import java.util.List;
import javax.net.ssl.SSLContext;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Compares the certificate chain that a node presents with that of {@code redis-server}. */
class CredentialsLikeRedisTest {
    @ParameterizedTest
    @CsvSource({"false, 3", "true, 2"})
    void shouldPresentTheSameChainAsRedis(boolean fileHasChain, int chainLength, @TempDir Path directory)
            throws Exception {
        CertificateAuthority root = new CertificateAuthority("root");
        CertificateAuthority intermediate = new CertificateAuthority("middle", root);
        Credentials node = intermediate.issue("node", List.of("127.0.0.1"));
        String intermediatePem = Pem.text(intermediate.certificate());
        String nodePem = Pem.text(node.chain().get(0)) + (fileHasChain ? intermediatePem : "");
        List<String> files = List.of(
                "tls-cert-file", "" + Files.writeString(directory.resolve("node.crt"), nodePem),
                "tls-key-file", "" + Files.writeString(directory.resolve("node.key"), Pem.text(node.key())),
                "tls-ca-cert-file",
                        ""
                                + Files.writeString(
                                        directory.resolve("ca.crt"), intermediatePem + Pem.text(root.certificate())));
        int port = FreePorts.next();
        List<String> options = new ArrayList<>(List.of("--tls-port", "" + port));
        var builder = EmbeddedRedis.builder().tls();
        for (int i = 0; i < files.size(); i += 2) {
            options.addAll(List.of("--" + files.get(i), files.get(i + 1)));
            builder.config(files.get(i), files.get(i + 1));
        }
        SSLContext client = node.context(List.of(root.certificate()));
        try (RealRedis real = RealRedis.start(options.toArray(String[]::new));
                EmbeddedRedis embedded = builder.start()) {
            assertThat(chainAt(embedded.port(), client))
                    .as("beside %d", real.port())
                    .isEqualTo(chainAt(port, client))
                    .hasSize(chainLength);
        }
    }

    private static List<String> chainAt(int port, SSLContext client) throws IOException {
        List<String> names = new ArrayList<>();
        try (SSLSocket socket = (SSLSocket) client.getSocketFactory().createSocket("127.0.0.1", port)) {
            for (Certificate each : socket.getSession().getPeerCertificates()) { // getSession() performs the handshake
                names.add(((X509Certificate) each).getSubjectX500Principal().getName());
            }
        }
        return names;
    }
}
