package io.clusterjar.runtime.tls;

import io.clusterjar.engine.util.TextDecoder;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.KeyFactory;
import java.security.PrivateKey;
import java.security.cert.CertificateFactory;
import java.security.cert.X509Certificate;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.PKCS8EncodedKeySpec;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** Reads and writes certificates and private keys in PEM format. */
public final class Pem {
    /** The groups are the label, the cipher and IV of a key with traditional encryption, and the Base64 text. */
    private static final Pattern BLOCK = Pattern.compile("-----BEGIN ([A-Z0-9 ]+)-----"
            + "(?:\\s*Proc-Type: *4,ENCRYPTED\\s+DEK-Info: *([\\w-]+),(\\p{XDigit}+))?"
            + "([^-]*)-----END \\1-----");

    private static final Pattern END = Pattern.compile("-----END [A-Z0-9 ]+-----");
    private static final String CERTIFICATE = "CERTIFICATE";
    private static final String KEY = "PRIVATE KEY";
    private static final String RSA = "1.2.840.113549.1.1.1";
    private static final String ELLIPTIC = "1.2.840.10045.2.1";
    private static final int CURVE_FIELD = 0xA0;

    /** The algorithms to try, because a PKCS#8 label does not name one. */
    private static final List<String> ALGORITHMS = List.of("EC", "RSA", "EdDSA", "RSASSA-PSS", "DSA");

    private Pem() {}

    private record Block(
            String label, @Nullable String cipher, @Nullable String hexIv, byte[] bytes) {
        byte[] decrypted(String password) throws IOException, GeneralSecurityException {
            return cipher == null || hexIv == null
                    ? bytes
                    : KeyDecryptor.decryptTraditional(bytes, cipher, hexIv, password);
        }
    }

    public static String text(X509Certificate certificate) throws GeneralSecurityException {
        return text(CERTIFICATE, certificate.getEncoded());
    }

    /** Encodes an unencrypted private key. */
    public static String text(Key key) {
        return text(KEY, key.getEncoded());
    }

    private static String text(String label, byte[] bytes) {
        String base64 = Base64.getMimeEncoder(64, new byte[] {'\n'}).encodeToString(bytes);
        return "-----BEGIN " + label + "-----\n" + base64 + "\n-----END " + label + "-----\n";
    }

    /** Reads all certificates of a file, which must contain at least one. */
    public static List<X509Certificate> certificates(Path file) throws IOException, GeneralSecurityException {
        CertificateFactory factory = CertificateFactory.getInstance("X.509");
        List<X509Certificate> found = new ArrayList<>();
        for (Block block : blocks(read(file))) {
            if (block.label.endsWith(CERTIFICATE)) {
                found.add((X509Certificate) factory.generateCertificate(new ByteArrayInputStream(block.bytes)));
            }
        }
        if (found.isEmpty()) {
            throw new IOException(
                    "the file contains no certificate in PEM. Convert DER with `openssl x509 -inform der`");
        }
        return found;
    }

    /** Returns true if the file contains a certificate. A CA directory may also hold other files. */
    static boolean hasCertificate(Path file) throws IOException {
        return blocks(read(file)).stream().anyMatch(block -> block.label.endsWith(CERTIFICATE));
    }

    /** Returns true if the last block of the file has no end. The other methods skip such a block. */
    static boolean isTruncated(Path file) throws IOException {
        String text = read(file);
        int begin = text.lastIndexOf("-----BEGIN");
        return begin >= 0 && !END.matcher(text).find(begin);
    }

    /** Reads the first private key of a file. */
    static PrivateKey key(Path file, String password) throws IOException, GeneralSecurityException {
        for (Block block : blocks(read(file))) {
            switch (block.label) {
                case KEY -> {
                    return key(block.bytes);
                }
                case "RSA PRIVATE KEY" -> {
                    return key(toPkcs8(Der.sequence(Der.oid(RSA), Der.element(5)), block.decrypted(password)));
                }
                case "EC PRIVATE KEY" -> {
                    byte[] sec1 = block.decrypted(password);
                    byte[] content = Objects.requireNonNull(Der.find(sec1, Der.SEQUENCE));
                    byte[] curve = Der.find(content, CURVE_FIELD);
                    if (curve == null) {
                        throw new IOException("the EC private key does not specify its curve");
                    }
                    return key(toPkcs8(Der.sequence(Der.oid(ELLIPTIC), curve), sec1));
                }
                case "ENCRYPTED PRIVATE KEY" -> {
                    return key(KeyDecryptor.decryptPkcs8(block.bytes, password));
                }
                default -> {} // certificates, parameters
            }
        }
        throw new IOException("the file contains no readable private key. Convert it with `openssl pkcs8 -topk8`");
    }

    /** Wraps a PKCS#1 or SEC1 key in PKCS#8. */
    private static byte[] toPkcs8(byte[] algorithm, byte[] key) {
        return Der.sequence(Der.integer(BigInteger.ZERO), algorithm, Der.octets(key));
    }

    private static PrivateKey key(byte[] bytes) throws GeneralSecurityException {
        PKCS8EncodedKeySpec spec = new PKCS8EncodedKeySpec(bytes);
        InvalidKeySpecException failure = new InvalidKeySpecException("the private key uses an unsupported algorithm");
        for (String algorithm : ALGORITHMS) {
            try {
                return KeyFactory.getInstance(algorithm).generatePrivate(spec);
            } catch (InvalidKeySpecException e) {
                failure.addSuppressed(e); // try the next algorithm
            }
        }
        throw failure;
    }

    private static String read(Path file) throws IOException {
        return TextDecoder.ascii(Files.readAllBytes(file));
    }

    private static List<Block> blocks(String text) throws IOException {
        Matcher matcher = BLOCK.matcher(text);
        List<Block> blocks = new ArrayList<>();
        while (matcher.find()) {
            try {
                byte[] bytes = Base64.getMimeDecoder().decode(matcher.group(4));
                blocks.add(new Block(matcher.group(1), matcher.group(2), matcher.group(3), bytes));
            } catch (IllegalArgumentException e) {
                throw new IOException("the PEM block " + matcher.group(1) + " is corrupt", e);
            }
        }
        return blocks;
    }
}
