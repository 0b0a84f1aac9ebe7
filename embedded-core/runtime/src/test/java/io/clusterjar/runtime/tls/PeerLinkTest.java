package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Detection of certificates that real servers would reject. */
class PeerLinkTest {
    private final CertificateAuthority root = new CertificateAuthority("root");

    @TempDir
    Path directory;

    private KeyFiles issue(String name, CertificateAuthority issuer) throws IOException, GeneralSecurityException {
        Credentials issued = issuer.issue(name, List.of());
        String pem = Pem.text(issued.chain().get(0)) + Pem.text(issuer.certificate());
        return new KeyFiles(write(name + ".crt", pem), write(name + ".key", Pem.text(issued.key())), "");
    }

    private String write(String name, String text) throws IOException {
        return Files.writeString(directory.resolve(name), text).toString();
    }

    private PeerLink link(
            CertificateAuthority serverCa,
            CertificateAuthority clientCa,
            CertificateAuthority trusted,
            boolean verifiesClient)
            throws IOException, GeneralSecurityException {
        String caFile = write("ca.crt", Pem.text(trusted.certificate()));
        var files = new UserCertificates(issue("server", serverCa), issue("client", clientCa), caFile, "");
        return new PeerLink(files, files, verifiesClient);
    }

    @Test
    void shouldRequireTheRootWhenAnIntermediateCaSigns() throws Exception {
        CertificateAuthority intermediate = new CertificateAuthority("intermediate", root);

        assertThat(link(intermediate, root, root, true).problems()).isEmpty();
        assertThat(link(intermediate, root, intermediate, false).problems())
                .singleElement()
                .asString()
                .contains("server.crt does not chain to a root CA");
    }

    @Test
    void shouldReportTheClientCertificateOnlyWhenItIsVerified() throws Exception {
        CertificateAuthority other = new CertificateAuthority("other");

        assertThat(link(root, other, root, false).problems()).isEmpty();
        assertThat(link(root, other, root, true).problems())
                .singleElement()
                .asString()
                .contains("client.crt does not chain to a root CA");
    }

    @Test
    void shouldReportACertificateWhenTheDateIsOutsideItsValidity() throws Exception {
        PeerLink link = link(root, root, root, false);

        for (int days : new int[] {-2, 801}) {
            assertThat(link.problems(Instant.now().plus(Duration.ofDays(days))))
                    .singleElement()
                    .asString()
                    .contains("server.crt is expired or not yet valid");
        }
    }
}
