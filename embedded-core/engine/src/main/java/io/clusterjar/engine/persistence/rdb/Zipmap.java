package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.store.CorruptEncodingException;
import io.clusterjar.engine.store.Listpack;
import io.clusterjar.engine.util.Bytes;

/**
 * Converts a zipmap, the compact hash of Redis before 2.6, to a {@link Listpack}. The format is: count (1 byte), pairs,
 * 0xFF. A pair consists of length, field, length, padding length (1 byte), value and padding.
 */
final class Zipmap {
    private static final int END = 0xff;
    private static final int LONG_LENGTH = 0xfe;

    private final byte[] bytes;
    private int at = 1;

    private Zipmap(byte[] bytes) {
        this.bytes = bytes;
    }

    /** Returns alternating fields and values, or throws {@link CorruptEncodingException}. */
    static Listpack read(byte[] bytes) {
        return new Zipmap(bytes).read();
    }

    private Listpack read() {
        int last = bytes.length - 1;
        if (last < 1 || (bytes[last] & 0xff) != END) {
            throw new CorruptEncodingException("zipmap has no terminator", Math.max(last, 0));
        }
        Listpack list = new Listpack();
        while (at < last) {
            int field = readLength();
            list.append(bytes, at, field);
            at += field;
            int value = readLength();
            checkRemaining(1);
            int unused = bytes[at++] & 0xff;
            checkRemaining(value + unused);
            list.append(bytes, at, value);
            at += value + unused;
        }
        return list;
    }

    private int readLength() {
        checkRemaining(1);
        int length = bytes[at++] & 0xff;
        if (length == LONG_LENGTH) {
            checkRemaining(4);
            length = Bytes.intLe(bytes, at);
            at += 4;
        } else if (length == END) {
            throw new CorruptEncodingException("truncated zipmap entry", at - 1);
        }
        checkRemaining(length);
        return length;
    }

    private void checkRemaining(int count) {
        if (count < 0 || count > bytes.length - 1 - at) {
            throw new CorruptEncodingException("zipmap entry longer than the zipmap", at);
        }
    }
}
