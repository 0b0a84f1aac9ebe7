package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;

class LoadedCertificatesTest {
    private final CertificateAuthority root = new CertificateAuthority("root");
    private final LoadedCertificates loaded = new LoadedCertificates();

    @Test
    void shouldAcceptACertificateFromItsFirstToItsLastInstant() {
        Credentials own = root.issue("node", List.of());
        loaded.addOwn("node.crt", true, own, List.of());
        Instant start = own.chain().get(0).getNotBefore().toInstant();
        Instant end = own.chain().get(0).getNotAfter().toInstant();

        assertThat(loaded.invalidAt(start)).isEmpty();
        assertThat(loaded.invalidAt(end)).isEmpty();
        assertThat(loaded.invalidAt(start.minusMillis(1)))
                .containsExactly(new LoadedCertificates.Invalid("the certificate node.crt", true, false, start));
        assertThat(loaded.invalidAt(end.plusMillis(1)))
                .containsExactly(new LoadedCertificates.Invalid("the certificate node.crt", true, true, end));
    }

    @Test
    void shouldNameEachExpiredIssuerOnce() {
        CertificateAuthority intermediate = new CertificateAuthority("intermediate", root);
        Instant later = Instant.now().plus(Duration.ofDays(1000));
        Credentials leaf = intermediate.issue("node", List.of(), later);
        List<X509Certificate> trusted = List.of(root.certificate());
        loaded.addTrusted(trusted);
        loaded.addOwn(
                "node.crt",
                true,
                new Credentials(leaf.key(), List.of(leaf.chain().get(0), intermediate.certificate())),
                trusted);

        assertThat(loaded.invalidAt(later))
                .extracting(LoadedCertificates.Invalid::name)
                .containsExactly("the CA certificate CN=root", "the CA certificate CN=intermediate");
    }

    @Test
    void shouldIgnoreAnExpiredCertificateInABundleWhileAnotherIsValid() {
        Instant now = Instant.now();
        Credentials old = root.issue("old", List.of(), now.minus(Duration.ofDays(1000)));
        loaded.addTrusted(List.of(old.chain().get(0), root.certificate()));

        assertThat(loaded.invalidAt(now)).isEmpty();
        assertThat(loaded.invalidAt(now.plus(Duration.ofDays(1000))))
                .extracting(LoadedCertificates.Invalid::name)
                .containsExactly("the CA certificate CN=root");
    }
}
