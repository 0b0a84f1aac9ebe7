package io.clusterjar.junit5;

import io.clusterjar.simulation.Simulation;

/**
 * A callback for simulation options that {@link SimulatedCluster} has no attribute for, such as invariants with
 * constructor arguments.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface SimulationSetup {
    /** Returns the simulation to run instead of {@code simulation}. */
    Simulation apply(Simulation simulation);
}
