package io.clusterjar.runtime.tls;

import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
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
    public record Invalid(String name, boolean isServer, boolean expired, Instant limit) {}

    /** Certificates of which one must be valid. {@code file} is null for CAs. */
    private record Requirement(@Nullable String file, boolean isServer, List<X509Certificate> alternatives) {}

    private final List<Requirement> requirements = new ArrayList<>();

    LoadedCertificates() {}

    /** Requires a certificate and each of its issuers. A CA may have been renewed with the same name and key. */
    void addOwn(String file, boolean isServer, Credentials own, List<X509Certificate> trusted) {
        List<X509Certificate> path = own.certificationPath(trusted);
        requirements.add(new Requirement(file, isServer, List.of(path.get(0))));
        for (X509Certificate issuer : path.subList(1, path.size())) {
            List<X509Certificate> versions = Stream.concat(trusted.stream(), own.chain().stream())
                    .filter(other -> other.getSubjectX500Principal().equals(issuer.getSubjectX500Principal())
                            && other.getPublicKey().equals(issuer.getPublicKey()))
                    .toList();
            requirements.add(new Requirement(null, false, versions));
        }
    }

    /** Requires any one of the trusted CAs, because a bundle often has expired ones that no peer uses. */
    void addTrusted(List<X509Certificate> trusted) {
        if (!trusted.isEmpty()) {
            requirements.add(new Requirement(null, false, List.copyOf(trusted)));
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

    private static boolean isValid(X509Certificate certificate, Instant now) {
        return !now.isBefore(start(certificate)) && !now.isAfter(end(certificate));
    }

    private static Invalid describe(Requirement required, Instant now) {
        X509Certificate newest = required.alternatives.stream()
                .max(Comparator.comparing(LoadedCertificates::end))
                .orElseThrow();
        String name = required.file == null
                ? "the CA certificate " + newest.getSubjectX500Principal().getName()
                : "the certificate " + required.file;
        boolean expired = now.isAfter(end(newest));
        return new Invalid(name, required.isServer, expired, expired ? end(newest) : start(newest));
    }

    private static Instant start(X509Certificate certificate) {
        return certificate.getNotBefore().toInstant();
    }

    private static Instant end(X509Certificate certificate) {
        return certificate.getNotAfter().toInstant();
    }
}
