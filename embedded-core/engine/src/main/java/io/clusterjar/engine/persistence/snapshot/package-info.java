/**
 * RDB saving and loading on a running node: {@code SAVE}, {@code BGSAVE}, save points and the load at start-up.
 *
 * <p>{@link RdbPersistence} manages the RDB file. {@link SnapshotWriter} writes snapshots incrementally, and
 * {@link SnapshotLoader} loads them incrementally. This package must not depend on replication, the AOF or the cluster.
 */
@NullMarked
package io.clusterjar.engine.persistence.snapshot;

import org.jspecify.annotations.NullMarked;
