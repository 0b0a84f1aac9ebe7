package io.clusterjar.engine.store;

import java.util.Arrays;

/** A read-only view of a byte range, valid until the underlying data changes. */
public record Slice(byte[] buffer, int offset, int length) {
    public Slice(byte[] bytes) {
        this(bytes, 0, bytes.length);
    }

    /** Returns a copy of the bytes. */
    public byte[] toBytes() {
        return Arrays.copyOfRange(buffer, offset, offset + length);
    }
}
