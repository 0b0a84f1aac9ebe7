package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;

/**
 * The format of length-prefixed byte strings in pages.
 *
 * <pre>
 *   | length, 1 byte | bytes |          up to 254 bytes
 *   | 255 | length, 4 bytes | bytes |   longer
 * </pre>
 */
final class InlineBytes {
    private static final int LONG = 255;
    private static final int LONG_HEADER_BYTES = 1 + Integer.BYTES;

    private InlineBytes() {}

    /** Returns the encoded size of {@code length} bytes. */
    static int encodedSize(int length) {
        return length < LONG ? 1 + length : Math.addExact(LONG_HEADER_BYTES, length);
    }

    static void write(byte[] page, int at, byte[] source, int offset, int length) {
        if (length < LONG) {
            page[at] = (byte) length;
        } else {
            page[at] = (byte) LONG;
            Bytes.putIntLe(page, at + 1, length);
        }
        System.arraycopy(source, offset, page, dataOffset(page, at), length);
    }

    static int length(byte[] page, int at) {
        int length = page[at] & 0xff;
        return length == LONG ? Bytes.intLe(page, at + 1) : length;
    }

    static int dataOffset(byte[] page, int at) {
        return (page[at] & 0xff) == LONG ? at + LONG_HEADER_BYTES : at + 1;
    }
}
