package io.clusterjar.lua.value;

import java.nio.charset.StandardCharsets;

/** Lossless conversion between Lua's byte strings and Java strings with one character per byte. */
public final class Latin1 {
    public static final byte[] EMPTY = new byte[0];

    private Latin1() {}

    public static byte[] bytes(String text) {
        return text.getBytes(StandardCharsets.ISO_8859_1);
    }

    public static String text(byte[] bytes) {
        return new String(bytes, StandardCharsets.ISO_8859_1);
    }

    public static String text(byte[] bytes, int offset, int length) {
        return new String(bytes, offset, length, StandardCharsets.ISO_8859_1);
    }
}
