package io.clusterjar.runtime.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.clusterjar.engine.port.net.TlsSettings;
import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import io.clusterjar.runtime.tls.RenewableContexts.Renewal;
import io.clusterjar.testing.Precondition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class RenewableContextsTest {
    private final CertificateAuthority authority = new CertificateAuthority("site");
    private final ContextCache cache = new ContextCache();
    private final Path directory;

    RenewableContextsTest(@TempDir Path directory) {
        this.directory = directory;
    }

    private TlsSettings settings() {
        return new TlsSettings(
                new KeyFiles(file("crt").toString(), file("key").toString(), ""),
                new KeyFiles("", "", ""),
                true,
                file("ca").toString(),
                "",
                TlsSettings.ClientAuth.REQUIRED,
                "",
                "",
                "",
                false,
                new TlsSettings.SessionCache(0, 300),
                null,
                false);
    }

    private Path file(String name) {
        return directory.resolve(name);
    }

    private void write(Path target, Credentials own) throws IOException, GeneralSecurityException {
        Files.createDirectories(target);
        Files.writeString(target.resolve("crt"), Pem.text(own.chain().get(0)));
        Files.writeString(target.resolve("key"), Pem.text(own.key()));
        Files.writeString(target.resolve("ca"), Pem.text(authority.certificate()));
    }

    private Credentials issue() {
        return authority.issue("node", List.of());
    }

    private RenewableContexts start() throws IOException, GeneralSecurityException {
        write(directory, issue());
        return cache.get(settings());
    }

    private void assertLoads(RenewableContexts contexts) {
        TlsContexts before = contexts.current();
        assertThat(List.of(cache.renew(), cache.renew(), cache.renew()))
                .containsExactly(Renewal.CHANGING, Renewal.LOADED, Renewal.NONE);
        assertThat(contexts.current()).isNotSameAs(before);
        assertThat(contexts.certificates().renewalFailure()).isNull();
    }

    private void assertRefuses(RenewableContexts contexts, String reason) {
        TlsContexts before = contexts.current();
        assertThat(List.of(cache.renew(), cache.renew())).containsExactly(Renewal.CHANGING, Renewal.NONE);
        assertThat(contexts.current()).isSameAs(before);
        assertThat(contexts.certificates().renewalFailure()).contains(reason);
    }

    @Test
    void shouldReportNothingWhenTheKeyFollowsTheCertificateBeforeTheNextCheck() throws Exception {
        RenewableContexts contexts = start();
        Credentials next = issue();
        Files.writeString(file("crt"), Pem.text(next.chain().get(0)));
        assertThat(cache.renew()).isEqualTo(Renewal.CHANGING);
        assertThat(contexts.certificates().renewalFailure()).isNull();

        Files.writeString(file("key"), Pem.text(next.key()));
        assertLoads(contexts);
    }

    @Test
    void shouldKeepTheOldPairUntilALateKeyArrivesWithTheSameSizeAndTime() throws Exception {
        RenewableContexts contexts = start();
        Credentials next = issue();
        Files.writeString(file("crt"), Pem.text(next.chain().get(0)));
        assertRefuses(contexts, "does not match the certificate");

        FileTime time = Files.getLastModifiedTime(file("key"));
        Files.setLastModifiedTime(Files.writeString(file("key"), Pem.text(next.key())), time);
        assertLoads(contexts);
    }

    @Test
    void shouldFollowASwappedLinkAsInAKubernetesSecret() throws Exception {
        Precondition.require(
                directory.getFileSystem().supportedFileAttributeViews().contains("posix"), "needs a POSIX file system");
        write(file("first"), issue());
        Files.createSymbolicLink(file("..data"), Path.of("first"));
        for (String name : List.of("crt", "key", "ca")) {
            Files.createSymbolicLink(file(name), Path.of("..data", name));
        }
        RenewableContexts contexts = cache.get(settings());

        write(file("second"), issue());
        Path link = Files.createSymbolicLink(file("..next"), Path.of("second"));
        Files.move(link, file("..data"), StandardCopyOption.ATOMIC_MOVE);
        assertLoads(contexts);
    }

    @Test
    void shouldRefuseABundleThatEndsWithinItsSecondCertificate() throws Exception {
        RenewableContexts contexts = start();
        String bundle = Pem.text(authority.certificate()) + Pem.text(new CertificateAuthority("next").certificate());
        Files.writeString(file("ca"), bundle.substring(0, bundle.length() - 100));
        assertRefuses(contexts, "ends within a PEM block");

        Files.writeString(file("ca"), bundle);
        assertLoads(contexts);
    }

    @Test
    void shouldRefuseCertificatesThatPeersWouldReject() throws Exception {
        RenewableContexts contexts = start();

        write(directory, authority.issue("node", List.of(), Instant.now().plus(Duration.ofDays(2))));
        assertRefuses(contexts, "is not valid before");
        write(directory, authority.issue("node", List.of(), Instant.now().minus(Duration.ofDays(801))));
        assertRefuses(contexts, "expired at");
        write(directory, new CertificateAuthority("other site").issue("node", List.of()));
        assertRefuses(contexts, "none of the trusted CAs has issued");
    }

    @Test
    void shouldClearTheFailureWhenAMissingFileIsPutBack() throws Exception {
        RenewableContexts contexts = start();
        Files.move(file("key"), file("moved"));
        assertRefuses(contexts, file("key").toString());

        Files.move(file("moved"), file("key"));
        contexts.renew();
        assertThat(contexts.certificates().renewalFailure()).isNull();
    }

    @Test
    void shouldStartANodeWithTheLastUsableFilesOnlyIfTheyAreRenewed() throws Exception {
        assertThat(cache.startRenewing()).isFalse();
        RenewableContexts contexts = start();
        Files.writeString(file("crt"), "");
        assertThatThrownBy(() -> cache.get(settings())).hasMessageContaining("contains no certificate");

        assertThat(cache.startRenewing()).isTrue();
        assertThat(cache.get(settings())).isSameAs(contexts);
    }
}
