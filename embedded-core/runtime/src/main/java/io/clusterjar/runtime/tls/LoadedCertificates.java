package io.clusterjar.runtime.tls;

import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The certificates on which one end of TLS connections depends, as they were read from their files. Immutable once
 * {@link TlsContexts} has returned it.
 */
public final class LoadedCertificates {
    /**
     * A certificate outside its validity period.
     *
     * @param name {@code the certificate FILE} or {@code the CA certificate SUBJECT}
     * @param isServer true for the certificate of accepted connections
     * @param expired false if it is not valid yet
     * @param limit the end of the period if it has expired, or else the start
     */
    public record Invalid(String name, boolean isServer, boolean expired, Instant limit) {
        @Override
        public String toString() {
            return name + (expired ? " expired at " : " is not valid before ") + limit;
        }
    }

    /** A valid certificate near the end of its period. {@code name} is as in {@link Invalid}. */
    public record Expiring(String name, Instant end) {}

    /** A certificate counts as expiring for this time at most. */
    private static final Duration MAX_NOTICE = Duration.ofDays(30);

    /** It counts as expiring for at most the last tenth of its period. Automatic issuers renew it before that. */
    private static final int NOTICE_DIVISOR = 10;

    /** Certificates of which one must be valid. {@code newest} expires last. */
    private record Requirement(
            String name, boolean isServer, List<X509Certificate> alternatives, X509Certificate newest) {}

    private final List<Requirement> requirements = new ArrayList<>();
    private @Nullable String renewalFailure;
    /** The file of the server certificate, if none of the trusted CAs has issued it. */
    private @Nullable String untrustedServerFile;

    LoadedCertificates() {}

    /** {@code file} is null for CAs. */
    private void require(@Nullable String file, boolean isServer, List<X509Certificate> alternatives) {
        X509Certificate newest = Collections.max(alternatives, Comparator.comparing(LoadedCertificates::end));
        String name = file == null
                ? "the CA certificate " + newest.getSubjectX500Principal().getName()
                : "the certificate " + file;
        requirements.add(new Requirement(name, isServer, alternatives, newest));
    }

    /** Requires a certificate and each of its issuers. A CA may have been renewed with the same name and key. */
    void addOwn(String file, boolean isServer, Credentials own, List<X509Certificate> trusted) {
        List<X509Certificate> path = PeerVerification.path(own.chain(), trusted, Instant.now());
        require(file, isServer, List.of(path.getFirst()));
        if (isServer && path.stream().noneMatch(trusted::contains)) {
            untrustedServerFile = file;
        }
        for (X509Certificate issuer : path.subList(1, path.size())) {
            List<X509Certificate> versions = Stream.concat(trusted.stream(), own.chain().stream())
                    .filter(other -> other.getSubjectX500Principal().equals(issuer.getSubjectX500Principal())
                            && other.getPublicKey().equals(issuer.getPublicKey()))
                    .toList();
            require(null, false, versions);
        }
    }

    /** Requires any one of the trusted CAs, because a bundle often has expired ones that no peer uses. */
    void addTrusted(List<X509Certificate> trusted) {
        if (!trusted.isEmpty()) {
            require(null, false, List.copyOf(trusted));
        }
    }

    /** Returns the certificates that make peers reject a handshake at a time of the system clock. */
    public List<Invalid> invalidAt(Instant now) {
        return requirements.stream()
                .filter(required -> required.alternatives.stream().noneMatch(each -> isValid(each, now)))
                .map(required -> describe(required, now))
                .distinct()
                .toList();
    }

    /** Returns the valid certificates that should have been renewed by now. */
    public List<Expiring> expiringAt(Instant now) {
        return requirements.stream()
                .filter(required -> isValid(required.newest, now) && now.isAfter(noticeFrom(required.newest)))
                .map(required -> new Expiring(required.name, end(required.newest)))
                .distinct()
                .toList();
    }

    /** Returns the time at which the first required certificate expires, or empty if none is required. */
    public Optional<Instant> expiry() {
        return requirements.stream().map(required -> end(required.newest)).min(Comparator.naturalOrder());
    }

    private static Instant noticeFrom(X509Certificate certificate) {
        long periodS = end(certificate).getEpochSecond() - start(certificate).getEpochSecond();
        return end(certificate).minusSeconds(Math.min(MAX_NOTICE.toSeconds(), periodS / NOTICE_DIVISOR));
    }

    /** Returns the reason why the current content of the files was not loaded, or null. */
    public @Nullable String renewalFailure() {
        return renewalFailure;
    }

    LoadedCertificates withRenewalFailure(String reason) {
        LoadedCertificates copy = new LoadedCertificates();
        copy.requirements.addAll(requirements);
        copy.untrustedServerFile = untrustedServerFile;
        copy.renewalFailure = reason;
        return copy;
    }

    /**
     * Checks that these certificates can replace working ones.
     *
     * @throws IllegalArgumentException if they have a defect that {@code previous} has not
     */
    void checkAsSuccessorOf(LoadedCertificates previous, Instant now) {
        List<Invalid> invalid = invalidAt(now);
        if (!invalid.isEmpty() && previous.invalidAt(now).isEmpty()) {
            throw new IllegalArgumentException(invalid.getFirst().toString());
        }
        if (untrustedServerFile != null && previous.untrustedServerFile == null) {
            throw new IllegalArgumentException("none of the trusted CAs has issued " + untrustedServerFile);
        }
    }

    private static boolean isValid(X509Certificate certificate, Instant now) {
        return !now.isBefore(start(certificate)) && !now.isAfter(end(certificate));
    }

    private static Invalid describe(Requirement required, Instant now) {
        X509Certificate newest = required.newest;
        boolean expired = now.isAfter(end(newest));
        return new Invalid(required.name, required.isServer, expired, expired ? end(newest) : start(newest));
    }

    private static Instant start(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant();
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
