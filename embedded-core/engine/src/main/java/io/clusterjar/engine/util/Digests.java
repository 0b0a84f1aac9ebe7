package io.clusterjar.engine.util;

import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;

/** The JDK's message digests. The first use loads the security providers, so a plain start must not need one. */
public final class Digests {
    private Digests() {}

    public static MessageDigest of(String algorithm) {
        try {
            return MessageDigest.getInstance(algorithm);
        } catch (NoSuchAlgorithmException e) {
            throw new IllegalStateException(algorithm + " is not available in this JVM", e);
        }
    }

    public static String sha1Hex(byte[] bytes) {
        return Bytes.hex(of("SHA-1").digest(bytes));
    }

    public static String sha256Hex(byte[] bytes) {
        return Bytes.hex(of("SHA-256").digest(bytes));
    }
}
