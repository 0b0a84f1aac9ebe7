package io.clusterjar.engine.persistence.rdb;

/** Receives the bytes of an RDB in chunks as they are produced. */
@FunctionalInterface
public interface RdbSink {
    /** Writes bytes. The caller reuses the array afterwards. */
    void write(byte[] bytes, int offset, int length);
}
