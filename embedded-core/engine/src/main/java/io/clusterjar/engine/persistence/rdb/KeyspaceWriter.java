package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.store.KeyEntry;

/** Writes a keyspace key by key in some file format. Failures are thrown as {@link java.io.UncheckedIOException}. */
public interface KeyspaceWriter {
    /** Starts a database that has not appeared before, with its key and TTL counts. */
    void database(int index, long keys, long expires);

    /** Switches back to a database that has appeared before. */
    void select(int index);

    /** Writes a key with its TTL and value. */
    void entry(KeyEntry entry);

    /** Finishes the output and flushes it. */
    void end();

    /** Returns the number of bytes written. */
    long lengthBytes();
}
