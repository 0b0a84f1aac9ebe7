package io.clusterjar.engine.store;

/** The RDB primitives that {@link TypeOps#writeRdb} uses. */
public interface RdbEncoder {
    /** Writes an unsigned length in its shortest form. */
    void length(long value);

    void longLe(long value);

    /** Writes one byte. */
    void raw(int value);

    /** Writes bytes without a length. */
    void raw(byte[] bytes, int offset, int count);

    /** Writes a string, as an integer or compressed where that is shorter. */
    void string(byte[] bytes, int offset, int count);

    default void string(byte[] bytes) {
        string(bytes, 0, bytes.length);
    }

    default void listpack(Listpack pack) {
        string(pack.array(), pack.offset(), pack.lengthBytes());
    }

    /** Returns true if there is enough memory for a temporary array of this size. */
    boolean canAllocate(long bytes);
}
