/**
 * The execution of simulations. {@link io.clusterjar.internal.simulation.SeedRun} executes one seed,
 * {@link io.clusterjar.internal.simulation.SeedSweep} distributes seeds to threads, and
 * {@link io.clusterjar.internal.simulation.Shrinker} minimises a failure.
 */
@NullMarked
package io.clusterjar.internal.simulation;

import org.jspecify.annotations.NullMarked;
