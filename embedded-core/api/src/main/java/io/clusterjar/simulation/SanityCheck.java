package io.clusterjar.simulation;

/**
 * A check that a passing simulation has tested something. Each is on unless {@link Simulation#waive}, or the attribute
 * {@code waive} of an annotation, names it.
 *
 * <p>{@link #ERRORS} and {@link #DATABASE} fail the seed in which they occur. The others are judged after all seeds of
 * a test have passed, and not in a replay or if {@value Seeds#PROPERTY} selects the seeds.
 *
 * @since 0.1.0
 */
public enum SanityCheck {
    /** If there are faults, one takes effect while the workload or an invariant can observe it. */
    FAULTS,

    /** Each step of a fault plan that names commands, keys, arguments or calls hits one. */
    STEPS,

    /** No command or script of a client is rejected as invalid every time. The probes of libraries do not count. */
    COMMANDS,

    /** No executor or scheduler of an application swallows an {@link Error}, such as a failed assertion. */
    ERRORS,

    /** No scheduled job of an application throws whenever it has work, also without a fault. */
    JOBS,

    /** Each call of {@link Run#schedule} in the code runs its task at least once. */
    SCHEDULED_TASKS,

    /** An application's database and statements are simulated, with the results of the database that H2 replaces. */
    DATABASE,

    /** Each checker of {@link Run#history} sees an operation. {@link Simulation#runSeed} judges this too. */
    HISTORY,

    /** A test without invariants that reads the nodes' addresses also sends a request, as no ordinary client can. */
    CLIENTS
}
