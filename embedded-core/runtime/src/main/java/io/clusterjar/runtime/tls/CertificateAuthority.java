package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.TlsSettings.KeyFiles;
import io.clusterjar.engine.util.IpLiterals;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyPair;
import java.security.KeyPairGenerator;
import java.security.MessageDigest;
import java.security.PrivateKey;
import java.security.PublicKey;
import java.security.Signature;
import java.security.cert.CertificateException;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.ECGenParameterSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A certificate authority for tests and edge sites. The JDK has no API to create certificates and {@code keytool} needs a process, so
 * this class writes the minimum that RFC 5280 requires. It uses P-256 keys, which take about a millisecond to generate.
 */
public final class CertificateAuthority {
    private static final String CURVE = "secp256r1";
    private static final byte[] ECDSA_WITH_SHA256 = Der.sequence(Der.oid("1.2.840.10045.4.3.2"));
    private static final Duration BACKDATE = Duration.ofDays(1);
    /** Some systems reject certificates with a longer lifetime. */
    private static final Duration VALIDITY = Duration.ofDays(800);

    private static final int DNS_FIELD = 2;
    private static final int IP_FIELD = 7;

    private static final String SERVER_AUTH = "1.3.6.1.5.5.7.3.1";
    private static final String CLIENT_AUTH = "1.3.6.1.5.5.7.3.2";
    private static final String SUBJECT_KEY_ID = "2.5.29.14";

    /** The time in which a certificate is valid, with both ends. */
    public record Period(Instant start, Instant end) {
        private static Period around(Instant now) {
            return new Period(now.minus(BACKDATE), now.plus(VALIDITY));
        }
    }

    /** The DER encoding of the CA's name. */
    private final byte[] name;

    private final KeyPair keys;
    private final X509Certificate certificate;
    private int issued;

    /** Creates a root CA that is valid from a day before now to 800 days after. */
    public CertificateAuthority(String name) {
        this(name, null, Period.around(Instant.now()));
    }

    /** Creates a root CA. */
    public CertificateAuthority(String name, Period period) {
        this(name, null, period);
    }

    /** Creates an intermediate CA. */
    CertificateAuthority(String name, CertificateAuthority parent) {
        this(name, parent, Period.around(Instant.now()));
    }

    private CertificateAuthority(String name, @Nullable CertificateAuthority parent, Period period) {
        this.name = name(name);
        try {
            keys = generateKeys();
            CertificateAuthority signer = parent == null ? this : parent;
            certificate = signer.certificate(
                    name,
                    keys.getPublic(),
                    period,
                    extension("2.5.29.19", true, Der.sequence(Der.booleanTrue())), // basicConstraints: CA
                    extension("2.5.29.15", true, Der.bits(1, (byte) 0x06))); // keyUsage: keyCertSign, cRLSign
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot generate certificates on this JVM: " + e, e);
        }
    }

    private CertificateAuthority(X509Certificate certificate, PrivateKey key) {
        this.certificate = certificate;
        name = certificate.getSubjectX500Principal().getEncoded();
        keys = new KeyPair(certificate.getPublicKey(), key);
    }

    /** Reads the PEM files of a CA that this class has created. Its certificate must be the first of the file. */
    public static CertificateAuthority read(Path certificateFile, Path keyFile)
            throws IOException, GeneralSecurityException {
        Credentials own = Credentials.read(new KeyFiles(certificateFile.toString(), keyFile.toString(), ""));
        X509Certificate certificate = own.chain().getFirst();
        byte[] id = Der.octets(Der.octets(keyId(certificate.getPublicKey())));
        if (certificate.getBasicConstraints() < 0
                || !Arrays.equals(id, certificate.getExtensionValue(SUBJECT_KEY_ID))) {
            throw new CertificateException(certificateFile + " is not a CA that clusterjar has created");
        }
        return new CertificateAuthority(certificate, own.key());
    }

    private static KeyPair generateKeys() throws GeneralSecurityException {
        KeyPairGenerator generator = KeyPairGenerator.getInstance("EC");
        generator.initialize(new ECGenParameterSpec(CURVE));
        return generator.generateKeyPair();
    }

    public PrivateKey key() {
        return keys.getPrivate();
    }

    public X509Certificate certificate() {
        return certificate;
    }

    /**
     * Issues a key and a certificate for both server and client authentication.
     *
     * @param hosts the subject alternative names; empty for a client
     */
    public Credentials issue(String subject, Collection<String> hosts) {
        return issue(subject, hosts, Instant.now()); // clients validate against the real date, not the cluster clock
    }

    /** Like {@link #issue(String, Collection)}, at another time. The period is from a day before to 800 days after. */
    public Credentials issue(String subject, Collection<String> hosts, Instant now) {
        return issue(subject, hosts, Period.around(now));
    }

    /** Like {@link #issue(String, Collection)}, for a period. */
    public Credentials issue(String subject, Collection<String> hosts, Period period) {
        return issue(subject, hosts, period, Der.sequence(Der.oid(SERVER_AUTH), Der.oid(CLIENT_AUTH)));
    }

    /** Issues a key and a certificate that no peer accepts from a server. */
    public Credentials issueToClient(String subject, Period period) {
        return issue(subject, List.of(), period, Der.sequence(Der.oid(CLIENT_AUTH)));
    }

    private Credentials issue(String subject, Collection<String> hosts, Period period, byte[] usages) {
        try {
            KeyPair pair = generateKeys();
            List<byte[]> extensions = new ArrayList<>();
            extensions.add(extension("2.5.29.15", true, Der.bits(7, (byte) 0x80))); // keyUsage: digitalSignature
            extensions.add(extension("2.5.29.37", false, usages));
            if (!hosts.isEmpty()) {
                byte[][] names = hosts.stream().map(CertificateAuthority::host).toArray(byte[][]::new);
                extensions.add(extension("2.5.29.17", false, Der.sequence(names)));
            }
            return new Credentials(
                    pair.getPrivate(),
                    List.of(certificate(subject, pair.getPublic(), period, extensions.toArray(new byte[0][]))));
        } catch (GeneralSecurityException e) {
            throw new IllegalStateException("Cannot generate certificates on this JVM: " + e, e);
        }
    }

    private static byte[] host(String host) {
        return IpLiterals.parse(host)
                .map(ip -> Der.field(IP_FIELD, false, ip.getAddress()))
                .orElseGet(() -> Der.field(DNS_FIELD, false, host.getBytes(StandardCharsets.US_ASCII)));
    }

    private X509Certificate certificate(String subject, PublicKey key, Period period, byte[]... extensions)
            throws GeneralSecurityException {
        byte[][] all = Arrays.copyOf(extensions, extensions.length + 2);
        all[extensions.length] = extension(SUBJECT_KEY_ID, false, Der.octets(keyId(key)));
        all[extensions.length + 1] =
                extension("2.5.29.35", false, Der.sequence(Der.field(0, false, keyId(keys.getPublic()))));
        byte[] content = Der.sequence(
                Der.field(0, true, Der.integer(BigInteger.TWO)), // version 3
                Der.integer(BigInteger.valueOf(System.currentTimeMillis())
                        .shiftLeft(16)
                        .add(BigInteger.valueOf(++issued))),
                ECDSA_WITH_SHA256,
                name,
                Der.sequence(Der.time(period.start), Der.time(period.end)),
                name(subject),
                key.getEncoded(),
                Der.field(3, true, Der.sequence(all)));
        Signature signature = Signature.getInstance("SHA256withECDSA");
        signature.initSign(keys.getPrivate());
        signature.update(content);
        byte[] encoded = Der.sequence(content, ECDSA_WITH_SHA256, Der.bits(0, signature.sign()));
        return (X509Certificate)
                CertificateFactory.getInstance("X.509").generateCertificate(new ByteArrayInputStream(encoded));
    }

    private static byte[] name(String name) {
        return Der.sequence(Der.set(Der.sequence(Der.oid("2.5.4.3"), Der.text(name))));
    }

    private static byte[] extension(String id, boolean critical, byte[] value) {
        return critical
                ? Der.sequence(Der.oid(id), Der.booleanTrue(), Der.octets(value))
                : Der.sequence(Der.oid(id), Der.octets(value));
    }

    private static byte[] keyId(PublicKey key) throws GeneralSecurityException {
        return Arrays.copyOf(MessageDigest.getInstance("SHA-256").digest(key.getEncoded()), 20);
    }
}
