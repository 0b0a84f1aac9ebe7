/**
 * Slot migration and changes of cluster membership. {@link io.clusterjar.internal.reshard.SlotMigration} defines the
 * protocol steps. {@link io.clusterjar.internal.reshard.SlotMover} drives them from a blocking call, and
 * {@link io.clusterjar.internal.reshard.SlotMigrationFault} drives them from a timer during a simulation.
 */
@NullMarked
package io.clusterjar.internal.reshard;

import org.jspecify.annotations.NullMarked;
