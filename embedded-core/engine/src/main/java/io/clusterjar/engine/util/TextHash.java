package io.clusterjar.engine.util;

/** The 64-bit FNV-1a hash of a string's chars, identical on every JVM. */
public final class TextHash {
    public static final long OFFSET = 0xCBF29CE484222325L;

    public static final long PRIME = 0x100000001B3L;

    private TextHash() {}

    public static long of(String text) {
        long hash = OFFSET;
        for (int i = 0; i < text.length(); i++) {
            hash = (hash ^ text.charAt(i)) * PRIME;
        }
        return hash;
    }

    /** Formats a hash as 16 hexadecimal digits. */
    public static String hex(long hash) {
        return String.format(java.util.Locale.ROOT, "%016x", hash);
    }
}
