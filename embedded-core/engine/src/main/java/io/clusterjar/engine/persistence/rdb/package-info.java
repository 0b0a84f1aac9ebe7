/**
 * The RDB format, {@code DUMP} payloads and the storage of off-heap values.
 *
 * <p>{@link RdbSnapshots} and {@link IncrementalSnapshot} write a keyspace, and {@link RdbReader} with
 * {@link RdbLoader} loads one. {@link DumpPayload} encodes single values.
 * {@link io.clusterjar.engine.persistence.offheap.BlobValueStore} keeps values in a
 * {@link io.clusterjar.engine.port.disk.BlobStore}. This package must not depend on the engine, commands or the
 * network.
 */
@NullMarked
package io.clusterjar.engine.persistence.rdb;

import org.jspecify.annotations.NullMarked;
