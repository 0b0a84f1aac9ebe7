package io.clusterjar.store;

import io.clusterjar.base.Bytes;

/** Validates the structure of a listpack from an untrusted source. */
final class ListpackCheck {
    private static final int HEADER = 6;

    private ListpackCheck() {}

    /** Validates a listpack and returns its entry count. */
    static int check(byte[] bytes) {
        if (bytes.length < HEADER + 1) {
            throw new CorruptEncoding("truncated listpack", bytes.length);
        }
        if (Bytes.intLe(bytes, 0) != bytes.length) {
            throw new CorruptEncoding("listpack length does not match its size", 0);
        }
        int end = bytes.length - 1;
        if ((bytes[end] & 0xff) != 0xff) {
            throw new CorruptEncoding("listpack has no terminator", end);
        }
        int count = 0;
        int at = HEADER;
        while (at < end) {
            at = checkEntry(bytes, at, end);
            count++;
        }
        int said = Bytes.shortLe(bytes, 4);
        if (said != 65535 && said != count) {
            throw new CorruptEncoding("listpack count does not match its entries", 4);
        }
        return count;
    }

    private static int checkEntry(byte[] bytes, int at, int end) {
        int head = headBytes(bytes[at] & 0xff);
        if (head < 0) {
            throw new CorruptEncoding("listpack entry of unknown encoding", at);
        }
        if (at + head > end) {
            throw new CorruptEncoding("truncated listpack entry", at);
        }
        int length = ListpackEntry.encodedBytes(bytes, at);
        if (length < 0 || length > end - at) {
            throw new CorruptEncoding("listpack entry longer than the listpack", at);
        }
        int backlen = ListpackEntry.backlenBytes(length);
        int next = at + length + backlen;
        if (next > end) {
            throw new CorruptEncoding("listpack entry longer than the listpack", at);
        }
        for (int i = 0; i < backlen; i++) {
            int bits = length >>> 7 * (backlen - 1 - i) & 0x7f;
            if (bytes[at + length + i] != (byte) (i == 0 ? bits : bits | 0x80)) {
                throw new CorruptEncoding("listpack entry length does not match its back length", at + length + i);
            }
        }
        return next;
    }

    /** Returns the number of bytes needed to decode an entry's length, or -1 for an unknown encoding. */
    private static int headBytes(int first) {
        if (first < 0xe0) {
            return 1;
        }
        if (first < 0xf0) {
            return 2;
        }
        return first == 0xf0 ? 5 : first <= 0xf4 ? 1 : -1;
    }
}
