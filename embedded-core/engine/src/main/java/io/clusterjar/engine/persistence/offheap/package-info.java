/**
 * Off-heap value storage for a node, and the checkpoints from which such a node restarts in milliseconds.
 *
 * <p>{@link Checkpoints} is the entry point. This package must not depend on replication, the cluster or Chronicle Map.
 */
@NullMarked
package io.clusterjar.engine.persistence.offheap;

import org.jspecify.annotations.NullMarked;
