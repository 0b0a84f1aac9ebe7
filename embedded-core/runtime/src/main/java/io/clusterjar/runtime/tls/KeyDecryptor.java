package io.clusterjar.runtime.tls;

import java.io.IOException;
import java.math.BigInteger;
import java.nio.charset.StandardCharsets;
import java.security.GeneralSecurityException;
import java.security.Key;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import javax.crypto.BadPaddingException;
import javax.crypto.Cipher;
import javax.crypto.EncryptedPrivateKeyInfo;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.IvParameterSpec;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;

/**
 * Decrypts the private keys that OpenSSL writes. PBES2 (RFC 8018) is parsed here, because the JDK supports only some of
 * its ciphers.
 */
final class KeyDecryptor {
    private static final String PBES2 = "1.2.840.113549.1.5.13";
    private static final String PBKDF2 = "1.2.840.113549.1.5.12";
    /** The traditional format uses the first bytes of the IV as the salt. */
    private static final int SALT_BYTES = 8;

    private static final Map<String, String> KEY_DERIVATIONS = Map.of(
            "1.2.840.113549.2.7", "PBKDF2WithHmacSHA1",
            "1.2.840.113549.2.8", "PBKDF2WithHmacSHA224",
            "1.2.840.113549.2.9", "PBKDF2WithHmacSHA256",
            "1.2.840.113549.2.10", "PBKDF2WithHmacSHA384",
            "1.2.840.113549.2.11", "PBKDF2WithHmacSHA512");

    private static final List<CbcCipher> CIPHERS = List.of(
            new CbcCipher("DES-EDE3-CBC", "1.2.840.113549.3.7", "DESede", 24),
            new CbcCipher("AES-128-CBC", "2.16.840.1.101.3.4.1.2", "AES", 16),
            new CbcCipher("AES-192-CBC", "2.16.840.1.101.3.4.1.22", "AES", 24),
            new CbcCipher("AES-256-CBC", "2.16.840.1.101.3.4.1.42", "AES", 32));

    private record CbcCipher(String openSslName, String oid, String algorithm, int keyBytes) {
        Cipher decrypting(byte[] key, byte[] iv) throws GeneralSecurityException {
            Cipher cipher = Cipher.getInstance(algorithm + "/CBC/PKCS5Padding");
            cipher.init(Cipher.DECRYPT_MODE, new SecretKeySpec(key, 0, keyBytes, algorithm), new IvParameterSpec(iv));
            return cipher;
        }
    }

    private KeyDecryptor() {}

    /**
     * Decrypts a PKCS#1 or SEC1 key in OpenSSL's traditional format.
     *
     * @param cipherName the first value of the {@code DEK-Info} header
     * @param hexIv its second value
     */
    static byte[] decryptTraditional(byte[] encrypted, String cipherName, String hexIv, String password)
            throws IOException, GeneralSecurityException {
        CbcCipher cipher = CIPHERS.stream()
                .filter(each -> each.openSslName.equalsIgnoreCase(cipherName))
                .findFirst()
                .orElseThrow(() -> unsupported("cipher " + cipherName));
        byte[] iv = HexFormat.of().parseHex(hexIv);
        // EVP_BytesToKey with MD5 and one iteration. Two digests suffice for every cipher.
        MessageDigest md5 = MessageDigest.getInstance("MD5");
        byte[] key = new byte[2 * md5.getDigestLength()];
        byte[] digest = {};
        for (int at = 0; at < key.length; at += digest.length) {
            md5.update(digest);
            md5.update(password.getBytes(StandardCharsets.UTF_8));
            digest = md5.digest(Arrays.copyOf(iv, SALT_BYTES));
            System.arraycopy(digest, 0, key, at, digest.length);
        }
        return decrypt(cipher.decrypting(key, iv), encrypted, password);
    }

    /** Decrypts a PKCS#8 {@code EncryptedPrivateKeyInfo}. */
    static byte[] decryptPkcs8(byte[] bytes, String password) throws IOException, GeneralSecurityException {
        byte[] info = field(bytes, Der.SEQUENCE, 0);
        byte[] scheme = field(info, Der.SEQUENCE, 0);
        Cipher cipher =
                hasOid(scheme, PBES2) ? pbes2(field(scheme, Der.SEQUENCE, 0), password) : pbes1(bytes, password);
        return decrypt(cipher, field(info, Der.OCTET_STRING, 0), password);
    }

    private static Cipher pbes2(byte[] parameters, String password) throws IOException, GeneralSecurityException {
        byte[] derivation = field(parameters, Der.SEQUENCE, 0);
        byte[] encryption = field(parameters, Der.SEQUENCE, 1);
        if (!hasOid(derivation, PBKDF2)) {
            throw unsupported("key derivation function");
        }
        CbcCipher cipher = CIPHERS.stream()
                .filter(each -> hasOid(encryption, each.oid))
                .findFirst()
                .orElseThrow(() -> unsupported("cipher"));
        byte[] pbkdf2 = field(derivation, Der.SEQUENCE, 0);
        PBEKeySpec spec = new PBEKeySpec(
                password.toCharArray(),
                field(pbkdf2, Der.OCTET_STRING, 0),
                new BigInteger(field(pbkdf2, Der.INTEGER, 0)).intValueExact(),
                cipher.keyBytes * Byte.SIZE);
        Key key = SecretKeyFactory.getInstance(keyDerivation(pbkdf2)).generateSecret(spec);
        return cipher.decrypting(key.getEncoded(), field(encryption, Der.OCTET_STRING, 0));
    }

    private static String keyDerivation(byte[] pbkdf2) throws IOException {
        byte[] function = Der.find(pbkdf2, Der.SEQUENCE);
        if (function == null) {
            return "PBKDF2WithHmacSHA1"; // DER omits the default
        }
        return KEY_DERIVATIONS.entrySet().stream()
                .filter(entry -> hasOid(function, entry.getKey()))
                .map(Map.Entry::getValue)
                .findFirst()
                .orElseThrow(() -> unsupported("key derivation function"));
    }

    /** Returns the JDK's cipher for a scheme of {@code openssl pkcs8 -v1}. */
    private static Cipher pbes1(byte[] bytes, String password) throws IOException, GeneralSecurityException {
        EncryptedPrivateKeyInfo info = new EncryptedPrivateKeyInfo(bytes);
        try {
            Key secret = SecretKeyFactory.getInstance(info.getAlgName())
                    .generateSecret(new PBEKeySpec(password.toCharArray()));
            Cipher cipher = Cipher.getInstance(info.getAlgName());
            cipher.init(Cipher.DECRYPT_MODE, secret, info.getAlgParameters());
            return cipher;
        } catch (NoSuchAlgorithmException e) {
            throw new IOException(unsupported("scheme " + info.getAlgName()).getMessage(), e);
        }
    }

    private static byte[] decrypt(Cipher cipher, byte[] encrypted, String password)
            throws IOException, GeneralSecurityException {
        String problem = password.isEmpty()
                ? "the private key is encrypted, but has no password"
                : "the password of the private key is wrong";
        problem += ". Set tls-key-file-pass, or tls-client-key-file-pass for tls-client-key-file";
        byte[] plain;
        try {
            plain = cipher.doFinal(encrypted);
        } catch (BadPaddingException e) {
            throw new IOException(problem, e);
        }
        if (!Der.isSequence(plain)) { // one wrong password in 256 yields valid padding
            throw new IOException(problem);
        }
        return plain;
    }

    private static byte[] field(byte[] content, int tag, int index) throws IOException {
        List<byte[]> fields = Der.findAll(content, tag);
        if (index >= fields.size()) {
            throw new IOException("the encrypted private key is corrupt");
        }
        return fields.get(index);
    }

    /** Returns true if the content of an {@code AlgorithmIdentifier} starts with this identifier. */
    private static boolean hasOid(byte[] algorithm, String oid) {
        byte[] encoded = Der.oid(oid);
        return Arrays.equals(Arrays.copyOf(algorithm, encoded.length), encoded);
    }

    private static IOException unsupported(String part) {
        return new IOException("the private key is encrypted with an unsupported " + part
                + ". Convert it with `openssl pkcs8 -topk8 -v2 aes256`");
    }
}
