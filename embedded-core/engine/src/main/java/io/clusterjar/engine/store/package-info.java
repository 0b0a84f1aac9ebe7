/**
 * The in-memory data set: databases, TTLs, the per-slot key index, and the value types with their encodings.
 *
 * <p>{@link Keyspace} holds the {@link Database}s of a node. A lookup returns a {@link KeyEntry}, which gives access to
 * the {@link Value}. {@link TypeOps} persists, digests and measures each value type. {@link KeyspaceSnapshot} takes
 * point-in-time snapshots. This package must not depend on connections, commands or I/O.
 */
@NullMarked
package io.clusterjar.engine.store;

import org.jspecify.annotations.NullMarked;
