package io.clusterjar.simulation;

import io.clusterjar.Backstage;
import io.clusterjar.RedisDeployment;
import io.clusterjar.launch.Launcher;
import io.clusterjar.runtime.SteppedWorld;
import io.clusterjar.runtime.strand.Strand;
import io.clusterjar.runtime.strand.Strands;
import io.clusterjar.time.TimeLimits;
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
    private final Strand strand;

    private SimulatedThread(Strand strand) {
        this.strand = strand;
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
        return start(strands(deployment), name, body);
    }

    static SimulatedThread start(Strands strands, String name, Body body) {
        return new SimulatedThread(strands.start(name, body::run));
    }

    /** Sleeps in virtual time. Call it from a simulated thread or the thread that owns the deployment. */
    public static void sleep(RedisDeployment deployment, Duration duration) {
        Objects.requireNonNull(deployment, "deployment");
        Objects.requireNonNull(duration, "duration");
        strands(deployment).sleep(TimeLimits.check("duration", duration));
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
        return strands(deployment).await(condition, TimeLimits.check("max", max));
    }

    private static Strands strands(RedisDeployment deployment) {
        return SteppedWorld.of(Backstage.of(deployment, Launcher.class).world()).strands();
    }

    /** Returns the thread's name. */
    public String name() {
        return strand.name();
    }

    /** Returns true if the thread has finished. */
    public boolean isDone() {
        return strand.isDone();
    }

    /** Waits up to {@code max} of virtual time for the thread to finish, and returns true if it did. */
    public boolean join(Duration max) {
        return strand.join(TimeLimits.check("max", max));
    }

    /** Describes where the thread is blocked. */
    String place() {
        return strand.place();
    }

    @Override
    public String toString() {
        return "thread " + name();
    }
}
