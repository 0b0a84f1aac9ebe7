package io.clusterjar.check;

/**
 * A property that must hold throughout every simulation run. An invariant is stateless and creates one {@link Watch}
 * per run. {@link Invariants} has the built-in ones.
 *
 * @since 0.1.0
 */
public interface Invariant {
    /**
     * {@return a short, lower-case, hyphenated name} Failure reports and plan shrinking identify the invariant by it.
     */
    String name();

    /**
     * Starts checking a run. Called before the workload and the faults start.
     *
     * @param scene the run to observe
     * @return the watch for this run
     */
    Watch begin(Scene scene);

    /**
     * The checks of one invariant in one run. A watch reports a violation by throwing {@link InvariantViolation} or
     * {@link AssertionError}, which ends the run. Nodes do not run during a call.
     */
    interface Watch {
        /**
         * Called after each event-loop iteration that may have changed a node's role, epochs, slots, votes, flags or
         * lifecycle state. Ordinary commands and replication traffic do not trigger it.
         */
        default void onChange() {}

        /**
         * Called about ten times per second of cluster time, after an iteration in which a node was active. Use it for
         * data and replication streams, which change too often to check at every change.
         */
        default void onSample() {}

        /**
         * Called once at the end of the run, when all faults are healed, all nodes run and the cluster has converged.
         */
        default void atEnd() {}
    }
}
