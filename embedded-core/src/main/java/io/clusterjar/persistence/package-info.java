/**
 * The RDB format, {@code DUMP} payloads and the storage of off-heap values.
 *
 * <p>{@link Snapshot} and {@link GradualSnapshot} write a keyspace, and {@link RdbReader} with {@link RdbLoader} loads
 * one. {@link DumpPayload} encodes single values. {@link ValueCellar} keeps values in a {@link BlobStore}. This package
 * must not depend on the engine, commands or the network.
 */
@NullMarked
package io.clusterjar.persistence;

import org.jspecify.annotations.NullMarked;
