package io.clusterjar.runtime.tls;

import java.math.BigInteger;
import java.security.GeneralSecurityException;
import java.security.cert.CertPathValidator;
import java.security.cert.CertPathValidatorException;
import java.security.cert.CertificateFactory;
import java.security.cert.PKIXParameters;
import java.security.cert.TrustAnchor;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Comparator;
import java.util.Date;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Decides whether a real server accepts a peer's certificate, by OpenSSL's rules for the path, purpose and dates. */
final class PeerVerification {
    private static final String KEY_ID = "2.5.29.14";
    private static final String ISSUER_KEY_ID = "2.5.29.35";
    private static final String BASIC_CONSTRAINTS = "2.5.29.19";
    private static final String NETSCAPE_TYPE = "2.16.840.1.113730.1.1";
    private static final int NETSCAPE_CA = 0x04;
    private static final int SIGNS = 0;
    private static final int ENCIPHERS_KEYS = 2;
    private static final int AGREES_ON_KEYS = 4;
    private static final int SIGNS_CERTIFICATES = 5;

    /** The side of the connection that presents the certificate. */
    enum Purpose {
        SERVER("serverAuth", "1.3.6.1.5.5.7.3.1", 0x40, List.of(SIGNS, ENCIPHERS_KEYS, AGREES_ON_KEYS)),
        CLIENT("clientAuth", "1.3.6.1.5.5.7.3.2", 0x80, List.of(SIGNS, AGREES_ON_KEYS));

        private final String usage;
        private final String usageId;
        private final int netscapeType;

        @SuppressWarnings("ImmutableEnumChecker") // The list is unmodifiable.
        private final List<Integer> keyUsages;

        Purpose(String usage, String usageId, int netscapeType, List<Integer> keyUsages) {
            this.usage = usage;
            this.usageId = usageId;
            this.netscapeType = netscapeType;
            this.keyUsages = keyUsages;
        }
    }

    private PeerVerification() {}

    /**
     * Returns why a server with these CAs rejects a certificate, or null if it accepts it.
     *
     * @param chain the certificate, followed by the issuers that its owner sends
     */
    static @Nullable String rejection(
            List<X509Certificate> chain, Collection<X509Certificate> trusted, Purpose purpose, Instant now)
            throws GeneralSecurityException {
        List<X509Certificate> path = path(chain, trusted, now);
        X509Certificate root = path.getLast();
        if (!isSelfSigned(root)) {
            return "it has no root CA above " + root.getSubjectX500Principal();
        } else if (!trusted.contains(root)) {
            return "it does not trust " + root.getSubjectX500Principal() + ", which names itself as its issuer";
        }
        for (int i = 0; i < path.size(); i++) {
            String flaw = flaw(path.get(i), i == 0, purpose, now);
            if (flaw != null) {
                return path.get(i).getSubjectX500Principal() + " " + flaw;
            }
        }
        return path.size() == 1 ? null : constraintViolation(path, now);
    }

    /** Returns the certificate followed by its issuers, as far as they are known. A valid, trusted one is preferred. */
    static List<X509Certificate> path(List<X509Certificate> chain, Collection<X509Certificate> trusted, Instant now) {
        List<X509Certificate> path = new ArrayList<>();
        X509Certificate next = chain.getFirst();
        while (next != null && !path.contains(next)) {
            path.add(next);
            X509Certificate issued = next;
            next = isSelfSigned(issued)
                    ? null
                    : issuer(issued, trusted, now)
                            .or(() -> issuer(issued, chain, now))
                            .orElse(null);
        }
        return path;
    }

    private static Optional<X509Certificate> issuer(
            X509Certificate issued, Collection<X509Certificate> candidates, Instant now) {
        return candidates.stream()
                .filter(each -> each.getSubjectX500Principal().equals(issued.getIssuerX500Principal()))
                .filter(each -> hasSigned(each, issued))
                .min(Comparator.comparing(each -> !isValid(each, now)));
    }

    private static boolean hasSigned(X509Certificate issuer, X509Certificate issued) {
        try {
            issued.verify(issuer.getPublicKey());
            return true;
        } catch (GeneralSecurityException _) {
            return false; // a different issuer with the same name
        }
    }

    /** OpenSSL does not look at the signature, so this also holds for a certificate with the subject of its CA. */
    private static boolean isSelfSigned(X509Certificate certificate) {
        String algorithm = certificate.getSigAlgName();
        if (!certificate.getSubjectX500Principal().equals(certificate.getIssuerX500Principal())
                || algorithm.contains("RSA")
                        != certificate.getPublicKey().getAlgorithm().contains("RSA")) {
            return false;
        }
        byte[] issuer = extension(certificate, ISSUER_KEY_ID, Der.SEQUENCE);
        byte[] own = extension(certificate, KEY_ID, Der.OCTET_STRING);
        byte[] key = issuer == null ? null : Der.find(issuer, Der.CONTEXT);
        byte[] serial = issuer == null ? null : Der.find(issuer, Der.CONTEXT | 2);
        return (key == null || own == null || Arrays.equals(key, own))
                && (serial == null || new BigInteger(serial).equals(certificate.getSerialNumber()));
    }

    private static @Nullable String flaw(X509Certificate certificate, boolean isLeaf, Purpose purpose, Instant now)
            throws GeneralSecurityException {
        List<String> usages = certificate.getExtendedKeyUsage();
        if (!isValid(certificate, now)) {
            return "is valid only from " + certificate.getNotBefore().toInstant() + " to "
                    + certificate.getNotAfter().toInstant();
        } else if (certificate.getSigAlgName().matches("(SHA1|MD\\d)with.*") && !isSelfSigned(certificate)) {
            return "is signed with " + certificate.getSigAlgName() + ", which is too weak";
        } else if (usages != null && !usages.contains(purpose.usageId)) {
            return "lacks the extended key usage " + purpose.usage;
        } else if (!isLeaf) {
            return isAuthority(certificate) ? null : "has signed a certificate, but is no CA";
        } else if (purpose.keyUsages.stream().noneMatch(bit -> allows(certificate, bit))) {
            return "lacks the key usage digitalSignature";
        }
        return (netscapeType(certificate).orElse(purpose.netscapeType) & purpose.netscapeType) == 0
                ? "lacks the nsCertType " + purpose.name().toLowerCase(Locale.ROOT)
                : null;
    }

    @SuppressWarnings("JavaUtilDate") // The JDK's API for certificates has no other type.
    private static boolean isValid(X509Certificate certificate, Instant now) {
        return !now.isBefore(certificate.getNotBefore().toInstant())
                && !now.isAfter(certificate.getNotAfter().toInstant());
    }

    /** Only a root can do without basic constraints, which the path validation requires of the others. */
    private static boolean isAuthority(X509Certificate certificate) {
        if (!allows(certificate, SIGNS_CERTIFICATES)) {
            return false;
        } else if (certificate.getExtensionValue(BASIC_CONSTRAINTS) != null) {
            return certificate.getBasicConstraints() >= 0;
        }
        return certificate.getVersion() == 1
                || certificate.getKeyUsage() != null
                || (netscapeType(certificate).orElse(0) & NETSCAPE_CA) != 0;
    }

    private static boolean allows(X509Certificate certificate, int keyUsage) {
        boolean[] usages = certificate.getKeyUsage();
        return usages == null || usages[keyUsage];
    }

    private static OptionalInt netscapeType(X509Certificate certificate) {
        byte[] bits = extension(certificate, NETSCAPE_TYPE, Der.BIT_STRING);
        return bits == null ? OptionalInt.empty() : OptionalInt.of(bits.length > 1 ? bits[1] : 0);
    }

    private static byte @Nullable [] extension(X509Certificate certificate, String id, int tag) {
        byte[] wrapped = certificate.getExtensionValue(id);
        byte[] value = wrapped == null ? null : Der.find(wrapped, Der.OCTET_STRING);
        return value == null ? null : Der.find(value, tag);
    }

    /** Checks path lengths, name constraints and critical extensions. The JDK ignores those of a trust anchor. */
    @SuppressWarnings("JavaUtilDate") // PKIXParameters takes only a Date.
    private static @Nullable String constraintViolation(List<X509Certificate> path, Instant now)
            throws GeneralSecurityException {
        X509Certificate root = path.getLast();
        boolean checksRoot = root.getBasicConstraints() >= 0;
        PKIXParameters parameters = new PKIXParameters(Set.of(new TrustAnchor(root, null)));
        parameters.setDate(Date.from(now));
        parameters.setRevocationEnabled(false);
        parameters.setPolicyQualifiersRejected(false);
        try {
            CertPathValidator.getInstance("PKIX")
                    .validate(
                            CertificateFactory.getInstance("X.509")
                                    .generateCertPath(checksRoot ? path : path.subList(0, path.size() - 1)),
                            parameters);
            return null;
        } catch (CertPathValidatorException e) {
            return "its path is invalid: " + e.getMessage();
        }
    }
}
