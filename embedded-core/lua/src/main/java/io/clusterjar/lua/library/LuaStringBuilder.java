package io.clusterjar.lua.library;

import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.lua.value.LuaString;
import java.util.Arrays;

/** A growable buffer for a Lua string. Each allocation is first checked against the script's memory limit. */
final class LuaStringBuilder {
    private static final int MIN_CAPACITY = 32;
    /** The largest array size that every JVM supports. */
    private static final int MAX_CAPACITY = Integer.MAX_VALUE - 8;

    private final LuaCall call;
    private byte[] bytes;
    private int length;

    LuaStringBuilder(LuaCall call, int expected) {
        this.call = call;
        bytes = allocate(call, Math.max(expected, MIN_CAPACITY));
    }

    /**
     * Allocates an array within the script's memory limit.
     *
     * @throws LuaError {@code not enough memory}
     */
    static byte[] allocate(LuaCall call, long size) {
        if (size > MAX_CAPACITY) {
            throw LuaError.noMemory();
        }
        call.trackAllocation(size);
        return new byte[(int) size];
    }

    void add(int value) {
        if (length == bytes.length) {
            reserve(1);
        }
        bytes[length++] = (byte) value;
    }

    void add(LuaString text) {
        add(text.bytes(), 0, text.length());
    }

    void add(byte[] source, int offset, int count) {
        if (count > bytes.length - length) {
            reserve(count);
        }
        System.arraycopy(source, offset, bytes, length, count);
        length += count;
    }

    void add(byte[] source) {
        add(source, 0, source.length);
    }

    /** Appends the low {@code size} bytes, padded with zeros beyond 8. */
    void addBigEndian(long value, int size) {
        reserve(size);
        for (int i = size - 1; i >= 0; i--) {
            bytes[length++] = i < Long.BYTES ? (byte) (value >>> 8 * i) : 0;
        }
    }

    void addLittleEndian(long value, int size) {
        reserve(size);
        for (int i = 0; i < size; i++) {
            bytes[length++] = i < Long.BYTES ? (byte) (value >>> 8 * i) : 0;
        }
    }

    void fill(int value, int count) {
        if (count > 0) {
            reserve(count);
            Arrays.fill(bytes, length, length + count, (byte) value);
            length += count;
        }
    }

    /**
     * Returns the backing array with {@code count} free bytes at {@link #length()}. Call {@link #setLength} after
     * writing.
     */
    byte[] writableArray(int count) {
        reserve(count);
        return bytes;
    }

    int length() {
        return length;
    }

    void setLength(int end) {
        length = end;
    }

    private void reserve(int count) {
        long needed = (long) length + count;
        if (needed > bytes.length) {
            byte[] larger = allocate(call, Math.max(needed, Math.min(bytes.length * 2L, MAX_CAPACITY)));
            System.arraycopy(bytes, 0, larger, 0, length);
            bytes = larger;
        }
    }

    /** Returns the string, which may share the backing array. The builder must not be used afterwards. */
    LuaString build() {
        return length == bytes.length ? LuaString.of(bytes) : LuaString.copyOf(bytes, 0, length);
    }
}
