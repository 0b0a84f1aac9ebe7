package io.clusterjar.simulation;

import io.clusterjar.check.History;
import io.clusterjar.check.Scene;
import io.clusterjar.simulation.client.SimulatedClient;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import java.util.random.RandomGenerator;

/**
 * The workload's view of one simulation run.
 *
 * <p>All code runs sequentially in virtual time. A task ({@link #schedule}) runs between event-loop iterations and must
 * not block. A simulated thread ({@link #thread}) may block.
 *
 * <p>Virtual time advances only while all threads wait, and a command on a healthy network takes almost none. A loop
 * that runs until {@link #isOver} should {@link #sleep} between commands; otherwise it sends millions of them per
 * simulated second.
 *
 * @since 0.1.0
 */
public interface Run extends Scene {
    /** Returns the seed. */
    long seed();

    /** Returns the fault plan of this run. */
    FaultPlan plan();

    /** Returns the length of the fault phase, measured from the start of the run. */
    Duration duration();

    /** Returns the number of clients that the workload should use; see {@link Simulation#load}. */
    int clients();

    /** Returns the number of operations that each client should perform. */
    int operations();

    /**
     * Returns a random generator that depends only on the seed and {@code purpose}, so adding a client does not change
     * the numbers that other clients get. Each call restarts the sequence: call it once and keep the result.
     */
    RandomGenerator random(String purpose);

    /**
     * Runs a task after a delay in virtual time. An exception from the task fails the run as a violation of
     * {@code workload}, or of the invariant named by an {@link io.clusterjar.check.InvariantViolation}.
     *
     * <p>The task must not block. Use {@link SimulatedClient#executeAsync} for commands, or start a {@link #thread}.
     *
     * @param delay zero to 50 years
     */
    void schedule(Duration delay, Runnable task);

    /**
     * Returns the client with this name, creating it on first use. Each client has its own network endpoint.
     *
     * @param name letters, digits, {@code -} and {@code _}; must not be a node name
     */
    SimulatedClient client(String name);

    /**
     * Starts a simulated thread for blocking code. An exception from the body fails the run. Once {@link #isOver}
     * returns true, the body must finish within the convergence limit.
     */
    SimulatedThread thread(String name, SimulatedThread.Body body);

    /** Blocks the calling simulated thread for the given virtual time. */
    void sleep(Duration length);

    /**
     * Blocks the calling simulated thread until a condition holds. The condition is evaluated after every event and
     * must not block: it may inspect nodes, but not send commands through a client.
     *
     * @return true if the condition held within {@code limit}
     */
    boolean await(BooleanSupplier condition, Duration limit);

    /**
     * Returns the history, timed in nanoseconds since the start of the run. Clients add to it after
     * {@link SimulatedClient#recordIn}. Invariants read it from their {@link Scene}.
     */
    @Override
    History history();

    /** Returns true once the fault phase has ended. The workload should then stop, so that the nodes can converge. */
    boolean isOver();

    /** Records that the run reached a {@link Probe}. */
    void reached(String probe);

    /**
     * Fails the run.
     *
     * @param invariant the name of the violated invariant; not blank
     * @param message a description of the violation
     */
    void fail(String invariant, String message);
}
