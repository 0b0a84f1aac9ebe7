package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;

import io.clusterjar.runtime.tls.CertificateAuthority.Period;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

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

    @ParameterizedTest
    @CsvSource({"PT1H, PT6M", "P90D, P9D", "P300D, P30D", "P20000D, P30D"})
    void shouldGiveNoticeForTheLastTenthOfThePeriodAndAtMost30Days(Duration period, Duration notice) {
        Instant start = Instant.parse("2030-01-01T00:00:00Z");
        Instant end = start.plus(period);
        loaded.addOwn("node.crt", true, root.issue("node", List.of(), new Period(start, end)), List.of());

        assertThat(loaded.expiringAt(end.minus(notice))).isEmpty();
        assertThat(loaded.expiringAt(end.minus(notice).plusSeconds(1)))
                .containsExactly(new LoadedCertificates.Expiring("the certificate node.crt", end));
        assertThat(loaded.expiringAt(end.plusSeconds(1))).isEmpty();
    }

    @Test
    void shouldGiveNoticeOfAnIssuerThatExpiresBeforeItsCertificate() {
        List<X509Certificate> trusted = List.of(root.certificate());
        Instant end = root.certificate().getNotAfter().toInstant();
        loaded.addTrusted(trusted);
        loaded.addOwn("node.crt", true, root.issue("node", List.of(), end), trusted);

        assertThat(loaded.expiringAt(end))
                .containsExactly(new LoadedCertificates.Expiring("the CA certificate CN=root", end));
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
