/**
 * Atomic slot migration, in the dialects of Redis and Valkey. The source copies the keys to the target, copies those
 * that changed in the meantime, pauses writes, and lets the target claim the slots.
 * {@link io.clusterjar.engine.cluster.migration.AtomicMigrations} owns the tasks, and {@code SyncSlots} describes the
 * protocol between nodes. The package must not depend on its parent.
 */
@NullMarked
package io.clusterjar.engine.cluster.migration;

import org.jspecify.annotations.NullMarked;
