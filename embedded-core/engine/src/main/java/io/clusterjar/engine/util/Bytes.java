package io.clusterjar.engine.util;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** Byte array utilities: text conversion, comparison, hexadecimal and fixed-size integers. */
public final class Bytes {
    public static final byte[] EMPTY = new byte[0];

    /** Produced by the decoder for invalid UTF-8. */
    private static final char REPLACEMENT_CHARACTER = '\uFFFD';

    private static final char[] HEX = "0123456789abcdef".toCharArray();
    private static final VarHandle SHORT_LE =
            MethodHandles.byteArrayViewVarHandle(short[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INT_LE = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle LONG_LE =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final VarHandle INT_BE = MethodHandles.byteArrayViewVarHandle(int[].class, ByteOrder.BIG_ENDIAN);
    private static final VarHandle LONG_BE = MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private Bytes() {}

    public static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    public static byte[] latin1(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    /** Decodes as ISO 8859-1, which maps each byte to one char and is therefore lossless. */
    public static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    public static String text(byte[] bytes, int offset, int length) {
        return new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
    }

    public static String fromUtf8(byte[] bytes) {
        return new String(bytes, StandardCharsets.UTF_8);
    }

    /** Decodes as UTF-8, or as ISO 8859-1 if the bytes are not valid UTF-8. */
    public static String readable(byte[] bytes) {
        String text = fromUtf8(bytes);
        return text.indexOf(REPLACEMENT_CHARACTER) < 0 ? text : text(bytes);
    }

    /** Returns the UTF-8 bytes of {@code text} as a byte string, which has one char per byte. */
    public static String toByteString(String text) {
        return text(utf8(text));
    }

    /** Decodes a byte string as UTF-8. */
    public static String fromByteString(String byteString) {
        return fromUtf8(latin1(byteString));
    }

    /** Returns the first index of a byte from {@code from} (inclusive) to {@code to} (exclusive), or -1. */
    public static int indexOf(byte[] bytes, int from, int to, char target) {
        for (int i = from; i < to; i++) {
            if (bytes[i] == (byte) target) {
                return i;
            }
        }
        return -1;
    }

    public static byte[] decimal(long value) {
        return latin1(Long.toString(value));
    }

    public static boolean equal(byte[] other, byte[] bytes, int offset, int length) {
        return other.length == length && Arrays.equals(other, 0, length, bytes, offset, offset + length);
    }

    /** Returns true if the range starts with the ISO 8859-1 bytes of {@code prefix}. */
    public static boolean startsWith(byte[] bytes, int offset, int length, String prefix) {
        if (length < prefix.length()) {
            return false;
        }
        for (int i = 0; i < prefix.length(); i++) {
            if (bytes[offset + i] != (byte) prefix.charAt(i)) {
                return false;
            }
        }
        return true;
    }

    /** Compares unsigned bytes like {@code memcmp}, then lengths. */
    public static int compare(byte[] a, byte[] b) {
        return Arrays.compareUnsigned(a, b);
    }

    public static int compare(byte[] a, int aOffset, int aLength, byte[] b, int bOffset, int bLength) {
        return Arrays.compareUnsigned(a, aOffset, aOffset + aLength, b, bOffset, bOffset + bLength);
    }

    /** Returns the unsigned value of a byte, with ASCII letters converted to lower case. */
    public static int lower(byte value) {
        int b = value & 0xff;
        return b >= 'A' && b <= 'Z' ? b | 0x20 : b;
    }

    /** Encodes as lower-case hexadecimal. */
    public static String hex(byte[] bytes) {
        char[] out = new char[bytes.length * 2];
        for (int i = 0; i < bytes.length; i++) {
            out[2 * i] = HEX[(bytes[i] >> 4) & 15];
            out[2 * i + 1] = HEX[bytes[i] & 15];
        }
        return new String(out);
    }

    /** Reads an unsigned little-endian 16-bit integer. */
    public static int shortLe(byte[] bytes, int offset) {
        return (short) SHORT_LE.get(bytes, offset) & 0xffff;
    }

    public static int intLe(byte[] bytes, int offset) {
        return (int) INT_LE.get(bytes, offset);
    }

    public static long longLe(byte[] bytes, int offset) {
        return (long) LONG_LE.get(bytes, offset);
    }

    public static int intBe(byte[] bytes, int offset) {
        return (int) INT_BE.get(bytes, offset);
    }

    public static long longBe(byte[] bytes, int offset) {
        return (long) LONG_BE.get(bytes, offset);
    }

    public static void putShortLe(byte[] bytes, int offset, int value) {
        SHORT_LE.set(bytes, offset, (short) value);
    }

    public static void putIntLe(byte[] bytes, int offset, int value) {
        INT_LE.set(bytes, offset, value);
    }

    public static void putLongLe(byte[] bytes, int offset, long value) {
        LONG_LE.set(bytes, offset, value);
    }

    public static void putIntBe(byte[] bytes, int offset, int value) {
        INT_BE.set(bytes, offset, value);
    }

    public static void putLongBe(byte[] bytes, int offset, long value) {
        LONG_BE.set(bytes, offset, value);
    }
}
