package io.clusterjar.engine.port.disk;

import java.util.Objects;

/** A sequential byte source of known length, such as a file or a received RDB. Not thread-safe. */
public interface ByteSource extends AutoCloseable {
    /**
     * Reads at least one byte, unless {@code length} is 0.
     *
     * @return the number of bytes read, or -1 at the end
     * @throws java.io.UncheckedIOException if reading fails
     */
    int read(byte[] into, int offset, int length);

    /** Skips {@code bytes}, or to the end. */
    default void skip(long bytes) {
        byte[] skipped = new byte[(int) Math.min(bytes, 64 * 1024)];
        long left = bytes;
        for (int count = 0; left > 0 && count >= 0; left -= count) {
            count = read(skipped, 0, (int) Math.min(left, skipped.length));
        }
    }

    /** Returns the total length, including bytes already read. */
    long lengthBytes();

    /** Releases the underlying resource. Idempotent. */
    @Override
    void close();

    /** Wraps an array without copying it. */
    static ByteSource of(byte[] bytes) {
        return new ByteSource() {
            private int at;

            @Override
            public int read(byte[] into, int offset, int length) {
                Objects.checkFromIndexSize(offset, length, into.length);
                int count = Math.min(length, bytes.length - at);
                System.arraycopy(bytes, at, into, offset, count);
                at += count;
                return count == 0 && length > 0 ? -1 : count;
            }

            @Override
            public long lengthBytes() {
                return bytes.length;
            }

            @Override
            public void close() {
                // no resources to release
            }
        };
    }
}
