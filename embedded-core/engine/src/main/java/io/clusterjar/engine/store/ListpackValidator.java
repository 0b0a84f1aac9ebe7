package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;

/** Validates the structure of a listpack from an untrusted source. */
final class ListpackValidator {
    private static final int HEADER = 6;

    private ListpackValidator() {}

    /** Validates a listpack and returns its entry count. */
    static int validate(byte[] bytes) {
        if (bytes.length < HEADER + 1) {
            throw new CorruptEncodingException("truncated listpack", bytes.length);
        }
        if (Bytes.intLe(bytes, 0) != bytes.length) {
            throw new CorruptEncodingException("listpack length does not match its size", 0);
        }
        int end = bytes.length - 1;
        if ((bytes[end] & 0xff) != 0xff) {
            throw new CorruptEncodingException("listpack has no terminator", end);
        }
        int count = 0;
        int at = HEADER;
        while (at < end) {
            at = validateEntry(bytes, at, end);
            count++;
        }
        int declaredCount = Bytes.shortLe(bytes, 4);
        if (declaredCount != 65535 && declaredCount != count) {
            throw new CorruptEncodingException("listpack count does not match its entries", 4);
        }
        return count;
    }

    private static int validateEntry(byte[] bytes, int at, int end) {
        int head = headBytes(bytes[at] & 0xff);
        if (head < 0) {
            throw new CorruptEncodingException("listpack entry of unknown encoding", at);
        }
        if (at + head > end) {
            throw new CorruptEncodingException("truncated listpack entry", at);
        }
        int length = ListpackEntry.encodedBytes(bytes, at);
        if (length < 0 || length > end - at) {
            throw new CorruptEncodingException("listpack entry longer than the listpack", at);
        }
        int backlen = ListpackEntry.backlenBytes(length);
        int next = at + length + backlen;
        if (next > end) {
            throw new CorruptEncodingException("listpack entry longer than the listpack", at);
        }
        for (int i = 0; i < backlen; i++) {
            int bits = length >>> 7 * (backlen - 1 - i) & 0x7f;
            if (bytes[at + length + i] != (byte) (i == 0 ? bits : bits | 0x80)) {
                throw new CorruptEncodingException(
                        "listpack entry length does not match its back length", at + length + i);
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
