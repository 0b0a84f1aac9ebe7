package io.clusterjar.simulation;

/**
 * The client activity in a simulation run.
 *
 * @since 0.1.0
 */
@FunctionalInterface
public interface Workload {
    /** A workload that does nothing. */
    Workload NONE = _ -> {};

    /**
     * Starts the workload's threads ({@link Run#thread}) and tasks ({@link Run#schedule}), then returns without
     * blocking. Called once at the start of each run.
     */
    void start(Run run);
}
