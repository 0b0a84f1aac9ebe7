package io.clusterjar.protocol;

import io.clusterjar.base.Bytes;
import java.util.Arrays;

/**
 * Locates the first argument after the command name in pipelined requests that have not been parsed yet. It is usually
 * a key, which can then be prefetched. The result is only a hint: scanning stops at the first request that is not a
 * small, complete multibulk.
 */
public final class SecondWords {
    /** Maximum requests per scan. */
    public static final int MAX = 16;

    private static final int HEAD_BYTES = 4; // a header with a one-digit length
    private static final int LONGEST_WORD = 1 << 20;
    private static final int LONGEST_KEY = 1 << 10;

    private final int[] offsets = new int[MAX];
    private final int[] lengths = new int[MAX];
    private byte[] buffer = Bytes.EMPTY;
    private int count;

    /**
     * Scans the requests from offset {@code from}. If the first two have the same key, the rest probably do too, and
     * only one is reported.
     */
    void look(byte[] buffer, int from, int end) {
        this.buffer = buffer;
        count = 0;
        int at = from;
        while (at >= 0 && count < MAX) {
            at = request(at, end);
            if (count == 2 && isSame()) {
                count = 1;
                return;
            }
        }
    }

    private boolean isSame() {
        int one = offsets[0];
        int other = offsets[1];
        return Arrays.equals(buffer, one, one + lengths[0], buffer, other, other + lengths[1]);
    }

    /** Scans one request. Returns the start of the next, or -1 if this one is incomplete or not a small multibulk. */
    private int request(int from, int end) {
        if (end - from < HEAD_BYTES || buffer[from] != '*' || buffer[from + 2] != '\r') {
            return -1;
        }
        int words = buffer[from + 1] - '0';
        if (words < 2 || words > 9) {
            return -1;
        }
        int at = from + HEAD_BYTES;
        for (int word = 0; word < words; word++) {
            if (end - at < HEAD_BYTES || buffer[at] != '$') {
                return -1;
            }
            int length = 0;
            for (at++; at < end && buffer[at] != '\r' && length < LONGEST_WORD; at++) {
                length = length * 10 + (buffer[at] - '0');
            }
            at += 2;
            if (length < 0 || length >= LONGEST_WORD || length > end - at - 2) {
                return -1;
            }
            if (word == 1) {
                if (length > LONGEST_KEY) {
                    return -1;
                }
                offsets[count] = at;
                lengths[count] = length;
            }
            at += length + 2;
        }
        count++;
        return at;
    }

    /** Clears the result and releases the buffer. */
    public void letGo() {
        buffer = Bytes.EMPTY;
        count = 0;
    }

    public int count() {
        return count;
    }

    public byte[] buffer() {
        return buffer;
    }

    /** Returns the key offsets in {@link #buffer()}. Only the first {@link #count()} are valid. */
    public int[] offsets() {
        return offsets;
    }

    public int[] lengths() {
        return lengths;
    }
}
