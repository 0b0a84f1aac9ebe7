package io.clusterjar.simulation;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.runtime.simthread.SimThread;
import io.clusterjar.runtime.simthread.SimThreads;
import java.time.Duration;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/**
 * A thread that runs blocking code in virtual time. Only one simulated thread runs at a time, and it yields when it
 * waits for a reply, a simulated sleep or a condition. Threads can therefore share state without locks, and the same
 * seed produces the same interleaving.
 *
 * <p>Blocking on anything else ({@code Thread.sleep}, a contended lock, a future or a queue) stalls the simulation.
 * After ten seconds of real time, it fails with an error that shows where the thread is blocked.
 *
 * @since 0.1.0
 */
public final class SimulatedThread {
    private final SimThread thread;

    SimulatedThread(SimThread thread) {
        this.thread = thread;
    }

    /** The code that a simulated thread runs. */
    @FunctionalInterface
    public interface Body {
        /** Runs the code. An exception fails the run. */
        void run() throws Exception;
    }

    /**
     * Starts a thread outside a simulation run; inside one, use {@link Run#thread}. The thread begins at the next call
     * that advances the clock or waits. An exception from the body propagates to such a call.
     *
     * @throws IllegalArgumentException if the deployment runs in real time
     */
    public static SimulatedThread start(RedisDeployment deployment, String name, Body body) {
        Objects.requireNonNull(body, "body");
        Objects.requireNonNull(deployment, "deployment");
        return new SimulatedThread(scheduler(deployment).start(name, body::run));
    }

    /** Sleeps in virtual time. Call it from a simulated thread or the thread that owns the deployment. */
    public static void sleep(RedisDeployment deployment, Duration duration) {
        Objects.requireNonNull(deployment, "deployment");
        Objects.requireNonNull(duration, "duration");
        scheduler(deployment).sleep(TimeLimits.check("duration", duration));
    }

    /**
     * Waits until a condition holds. The condition is evaluated after every event.
     *
     * @return true if the condition held within {@code max} of virtual time
     */
    public static boolean await(RedisDeployment deployment, BooleanSupplier condition, Duration max) {
        Objects.requireNonNull(condition, "condition");
        Objects.requireNonNull(deployment, "deployment");
        Objects.requireNonNull(max, "max");
        return scheduler(deployment).await(condition, TimeLimits.check("max", max));
    }

    private static SimThreads scheduler(RedisDeployment deployment) {
        return VirtualTimeRuntime.of(Handles.deployment(deployment).launcher().runtime())
                .threads();
    }

    /** Returns the thread's name. */
    public String name() {
        return thread.name();
    }

    /** Returns true if the thread has finished. */
    public boolean isDone() {
        return thread.isDone();
    }

    /** Waits up to {@code max} of virtual time for the thread to finish, and returns true if it did. */
    public boolean join(Duration max) {
        return thread.join(TimeLimits.check("max", max));
    }

    @Override
    public String toString() {
        return "thread " + name();
    }
}
