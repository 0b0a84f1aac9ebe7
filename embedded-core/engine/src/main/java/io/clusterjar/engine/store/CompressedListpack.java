package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;

/**
 * An immutable, prefix-compressed {@link Listpack} for list nodes that are rarely read. The common prefix of its
 * strings is stored once, and back lengths are omitted.
 *
 * <pre>
 *   listpack total bytes (4, LE) | count (2, LE) | prefix length (1) | prefix | entry ...
 *   entry: as in a listpack, without the back length, and without the prefix if it is a string
 * </pre>
 */
final class CompressedListpack implements ListNode.Pack {
    private static final int COUNT_AT = 4;
    private static final int PREFIX_AT = 6;
    private static final int HEADER_BYTES = 7;
    private static final int PACK_HEADER_BYTES = 6;
    private static final int MAX_PREFIX_BYTES = 255;
    /** Fewer entries save too little, and a single entry may be a string of maximum length. */
    private static final int MIN_COUNT = 8;

    private static final int MAX_COUNT = 65534;
    private static final byte END = (byte) 0xff;

    private final byte[] bytes;

    CompressedListpack(Listpack pack) {
        bytes = compress(pack);
    }

    static boolean isWorthCompressing(Listpack pack) {
        return pack.count() >= MIN_COUNT && pack.count() <= MAX_COUNT;
    }

    private static byte[] compress(Listpack pack) {
        byte[] from = pack.array();
        int first = pack.offset() + PACK_HEADER_BYTES;
        int end = pack.offset() + pack.lengthBytes() - 1;
        int string = first;
        while (string < end && ListpackEntry.isInteger(from, string)) {
            string = after(from, string);
        }
        int prefixLength = string == end ? 0 : commonPrefixLength(from, string, end);
        int compressed = HEADER_BYTES + prefixLength;
        for (int at = first; at < end; at = after(from, at)) {
            compressed += ListpackEntry.encodedBytes(from, at) - (ListpackEntry.isInteger(from, at) ? 0 : prefixLength);
        }
        byte[] to = new byte[compressed];
        Bytes.putIntLe(to, 0, pack.lengthBytes());
        Bytes.putShortLe(to, COUNT_AT, pack.count());
        to[PREFIX_AT] = (byte) prefixLength;
        int out = HEADER_BYTES;
        if (prefixLength > 0) {
            System.arraycopy(from, ListpackEntry.stringOffset(from, string), to, out, prefixLength);
            out += prefixLength;
        }
        for (int at = first; at < end; at = after(from, at)) {
            int length = ListpackEntry.encodedBytes(from, at);
            if (ListpackEntry.isInteger(from, at)) {
                System.arraycopy(from, at, to, out, length);
                out += length;
            } else {
                int head = ListpackEntry.stringOffset(from, at) - at;
                System.arraycopy(from, at, to, out, head);
                int rest = length - head - prefixLength;
                System.arraycopy(from, at + head + prefixLength, to, out + head, rest);
                out += head + rest;
            }
        }
        return to;
    }

    /** Returns the length of the common prefix of all strings from position {@code string} on. */
    private static int commonPrefixLength(byte[] bytes, int string, int end) {
        int firstString = ListpackEntry.stringOffset(bytes, string);
        int common = Math.min(MAX_PREFIX_BYTES, ListpackEntry.stringLength(bytes, string));
        for (int at = after(bytes, string); at < end && common > 0; at = after(bytes, at)) {
            if (!ListpackEntry.isInteger(bytes, at)) {
                int other = ListpackEntry.stringOffset(bytes, at);
                int max = Math.min(common, ListpackEntry.stringLength(bytes, at));
                common = 0;
                while (common < max && bytes[firstString + common] == bytes[other + common]) {
                    common++;
                }
            }
        }
        return common;
    }

    private static int after(byte[] bytes, int at) {
        int length = ListpackEntry.encodedBytes(bytes, at);
        return at + length + ListpackEntry.backlenBytes(length);
    }

    @Override
    public int count() {
        return Bytes.shortLe(bytes, COUNT_AT);
    }

    /** Returns the uncompressed length. */
    @Override
    public int lengthBytes() {
        return Bytes.intLe(bytes, 0);
    }

    int compressedBytes() {
        return bytes.length;
    }

    Listpack decompress() {
        byte[] compressed = bytes;
        byte[] to = new byte[lengthBytes()];
        System.arraycopy(compressed, 0, to, 0, PACK_HEADER_BYTES);
        int prefixLength = compressed[PREFIX_AT] & 0xff;
        int out = PACK_HEADER_BYTES;
        for (int at = HEADER_BYTES + prefixLength; at < compressed.length; ) {
            int length = ListpackEntry.encodedBytes(compressed, at);
            if (ListpackEntry.isInteger(compressed, at)) {
                System.arraycopy(compressed, at, to, out, length);
                at += length;
            } else {
                int head = ListpackEntry.stringOffset(compressed, at) - at;
                System.arraycopy(compressed, at, to, out, head);
                System.arraycopy(compressed, HEADER_BYTES, to, out + head, prefixLength);
                int rest = length - head - prefixLength;
                System.arraycopy(compressed, at + head, to, out + head + prefixLength, rest);
                at += head + rest;
            }
            ListpackEntry.putBacklen(to, out + length, length);
            out += length + ListpackEntry.backlenBytes(length);
        }
        to[out] = END;
        return Listpack.view(to, 0);
    }
}
