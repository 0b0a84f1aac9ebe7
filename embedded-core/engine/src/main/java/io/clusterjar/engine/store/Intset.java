package io.clusterjar.engine.store;

import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;

/**
 * A sorted set of 2-, 4- or 8-byte integers in the format of Redis' {@code intset.c}: width (4, LE), count (4, LE),
 * integers (LE, ascending). The width grows as needed and never shrinks. Not thread-safe.
 */
public final class Intset {
    private static final int HEADER = 8;

    private byte[] bytes;
    private int start; // 0, except in a read-only view of a page
    private int width;
    private int size;

    int memoryBytes() {
        return 2 * HEADER + 24 + bytes.length;
    }

    public Intset() {
        bytes = new byte[HEADER + 16];
        width = 2;
        writeHeader();
    }

    private Intset(byte[] bytes, int width, int size) {
        this.bytes = bytes;
        this.width = width;
        this.size = size;
    }

    /**
     * Validates and wraps an encoded intset without copying it.
     *
     * @throws CorruptEncodingException if the bytes are malformed
     */
    public static Intset wrap(byte[] bytes) {
        if (bytes.length < HEADER) {
            throw new CorruptEncodingException("truncated intset", bytes.length);
        }
        int width = Bytes.intLe(bytes, 0);
        if (width != 2 && width != 4 && width != 8) {
            throw new CorruptEncodingException("intset of unknown width", 0);
        }
        long size = Bytes.intLe(bytes, 4) & 0xffffffffL;
        if (HEADER + size * width != bytes.length) {
            throw new CorruptEncodingException("intset count does not match its size", 4);
        }
        Intset set = new Intset(bytes, width, (int) size);
        for (int i = 1; i < set.size; i++) {
            if (set.get(i) <= set.get(i - 1)) {
                throw new CorruptEncodingException("intset is not sorted", HEADER + i * width);
            }
        }
        return set;
    }

    /** Returns a read-only view of an intset in a page, valid until the page changes. */
    static Intset view(byte[] page, int start) {
        Intset view = new Intset(page, Bytes.intLe(page, start), Bytes.intLe(page, start + 4));
        view.start = start;
        return view;
    }

    public Intset copy() {
        return new Intset(bytes(), width, size);
    }

    public int size() {
        return size;
    }

    public long get(int index) {
        int at = start + HEADER + index * width;
        return switch (width) {
            case 2 -> (short) Bytes.shortLe(bytes, at);
            case 4 -> Bytes.intLe(bytes, at);
            default -> Bytes.longLe(bytes, at);
        };
    }

    public boolean contains(long value) {
        return indexOf(value) >= 0;
    }

    /** Returns the index of {@code value}, or {@code -(insertion point) - 1} if it is absent. */
    public int indexOf(long value) {
        int low = 0;
        int high = size - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            long at = get(middle);
            if (at < value) {
                low = middle + 1;
            } else if (at > value) {
                high = middle - 1;
            } else {
                return middle;
            }
        }
        return -low - 1;
    }

    /** Adds an integer. Returns true if it is new. */
    public boolean add(long value) {
        int index = indexOf(value);
        if (index >= 0) {
            return false;
        }
        int needed = widthOf(value);
        if (needed > width) {
            widen(needed);
        }
        int at = -index - 1;
        reserve(size + 1);
        int offset = HEADER + at * width;
        System.arraycopy(bytes, offset, bytes, offset + width, (size - at) * width);
        put(at, value);
        size++;
        writeHeader();
        return true;
    }

    /** Removes an integer. Returns true if it was present. */
    public boolean remove(long value) {
        int index = indexOf(value);
        if (index < 0) {
            return false;
        }
        removeAt(index);
        return true;
    }

    public void removeAt(int index) {
        int offset = HEADER + index * width;
        System.arraycopy(bytes, offset + width, bytes, offset, (size - index - 1) * width);
        size--;
        writeHeader();
    }

    /** Returns the length of the encoded form. */
    public int lengthBytes() {
        return HEADER + size * width;
    }

    /** Returns a copy of the encoded form. */
    public byte[] bytes() {
        return Arrays.copyOfRange(bytes, start, start + lengthBytes());
    }

    private static int widthOf(long value) {
        return value == (short) value ? 2 : value == (int) value ? 4 : 8;
    }

    private void widen(int newWidth) {
        long[] values = new long[size];
        for (int i = 0; i < size; i++) {
            values[i] = get(i);
        }
        width = newWidth;
        reserve(size + 1);
        for (int i = 0; i < size; i++) {
            put(i, values[i]);
        }
    }

    private void reserve(int count) {
        int needed = HEADER + count * width;
        if (needed > bytes.length) {
            bytes = Arrays.copyOf(bytes, needed + (needed >> 1));
        }
    }

    private void put(int index, long value) {
        int at = HEADER + index * width;
        switch (width) {
            case 2 -> Bytes.putShortLe(bytes, at, (int) value);
            case 4 -> Bytes.putIntLe(bytes, at, (int) value);
            default -> Bytes.putLongLe(bytes, at, value);
        }
    }

    private void writeHeader() {
        Bytes.putIntLe(bytes, 0, width);
        Bytes.putIntLe(bytes, 4, size);
    }
}
