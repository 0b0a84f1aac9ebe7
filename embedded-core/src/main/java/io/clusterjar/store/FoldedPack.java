package io.clusterjar.store;

import io.clusterjar.base.Bytes;

/**
 * An immutable, prefix-compressed {@link Listpack} for list nodes that are rarely read. The common prefix of its
 * strings is stored once, and back lengths are omitted.
 *
 * <pre>
 *   listpack total bytes (4, LE) | count (2, LE) | prefix length (1) | prefix | entry ...
 *   entry: as in a listpack, without the back length, and without the prefix if it is a string
 * </pre>
 */
final class FoldedPack implements ListNode.Pack {
    private static final int COUNT_AT = 4;
    private static final int BEGINNING_AT = 6;
    private static final int HEADER_BYTES = 7;
    private static final int PACK_HEADER_BYTES = 6;
    private static final int MAX_BEGINNING_BYTES = 255;
    /** Fewer entries save too little, and a single entry may be a string of maximum length. */
    private static final int MIN_COUNT = 8;

    private static final int MAX_COUNT = 65534;
    private static final byte END = (byte) 0xff;

    private final byte[] bytes;

    FoldedPack(Listpack pack) {
        bytes = fold(pack);
    }

    static boolean isWorth(Listpack pack) {
        return pack.count() >= MIN_COUNT && pack.count() <= MAX_COUNT;
    }

    private static byte[] fold(Listpack pack) {
        byte[] from = pack.array();
        int first = pack.offset() + PACK_HEADER_BYTES;
        int end = pack.offset() + pack.lengthBytes() - 1;
        int string = first;
        while (string < end && ListpackEntry.isInteger(from, string)) {
            string = after(from, string);
        }
        int beginning = string == end ? 0 : beginning(from, string, end);
        int folded = HEADER_BYTES + beginning;
        for (int at = first; at < end; at = after(from, at)) {
            folded += ListpackEntry.encodedBytes(from, at) - (ListpackEntry.isInteger(from, at) ? 0 : beginning);
        }
        byte[] to = new byte[folded];
        Bytes.putIntLe(to, 0, pack.lengthBytes());
        Bytes.putShortLe(to, COUNT_AT, pack.count());
        to[BEGINNING_AT] = (byte) beginning;
        int out = HEADER_BYTES;
        if (beginning > 0) {
            System.arraycopy(from, ListpackEntry.stringOffset(from, string), to, out, beginning);
            out += beginning;
        }
        for (int at = first; at < end; at = after(from, at)) {
            int length = ListpackEntry.encodedBytes(from, at);
            if (ListpackEntry.isInteger(from, at)) {
                System.arraycopy(from, at, to, out, length);
                out += length;
            } else {
                int head = ListpackEntry.stringOffset(from, at) - at;
                System.arraycopy(from, at, to, out, head);
                int rest = length - head - beginning;
                System.arraycopy(from, at + head + beginning, to, out + head, rest);
                out += head + rest;
            }
        }
        return to;
    }

    /** Returns the length of the common prefix of all strings from position {@code string} on. */
    private static int beginning(byte[] bytes, int string, int end) {
        int model = ListpackEntry.stringOffset(bytes, string);
        int common = Math.min(MAX_BEGINNING_BYTES, ListpackEntry.stringLength(bytes, string));
        for (int at = after(bytes, string); at < end && common > 0; at = after(bytes, at)) {
            if (!ListpackEntry.isInteger(bytes, at)) {
                int other = ListpackEntry.stringOffset(bytes, at);
                int most = Math.min(common, ListpackEntry.stringLength(bytes, at));
                common = 0;
                while (common < most && bytes[model + common] == bytes[other + common]) {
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

    int foldedBytes() {
        return bytes.length;
    }

    Listpack unfold() {
        byte[] folded = bytes;
        byte[] to = new byte[lengthBytes()];
        System.arraycopy(folded, 0, to, 0, PACK_HEADER_BYTES);
        int beginning = folded[BEGINNING_AT] & 0xff;
        int out = PACK_HEADER_BYTES;
        for (int at = HEADER_BYTES + beginning; at < folded.length; ) {
            int length = ListpackEntry.encodedBytes(folded, at);
            if (ListpackEntry.isInteger(folded, at)) {
                System.arraycopy(folded, at, to, out, length);
                at += length;
            } else {
                int head = ListpackEntry.stringOffset(folded, at) - at;
                System.arraycopy(folded, at, to, out, head);
                System.arraycopy(folded, HEADER_BYTES, to, out + head, beginning);
                int rest = length - head - beginning;
                System.arraycopy(folded, at + head, to, out + head + beginning, rest);
                at += head + rest;
            }
            ListpackEntry.putBacklen(to, out + length, length);
            out += length + ListpackEntry.backlenBytes(length);
        }
        to[out] = END;
        return Listpack.view(to, 0);
    }
}
