package io.clusterjar;

import java.time.Duration;
import java.time.Instant;
import java.util.function.BooleanSupplier;

/**
 * The clock of a deployment. It drives everything that takes time in its nodes: times to live, blocking time-outs,
 * failure detection, elections, replication's time-outs, latencies of the virtual network.
 *
 * <p>By itself it runs with real time. Clients outside keep their own clocks: a Jedis socket time-out passes in real
 * time. May be used by any thread.
 *
 * <p>During the first two seconds of a script, cluster time passes no faster than real time. Advancing or speeding up
 * the clock therefore does not make an ordinary script busy.
 *
 * @since 0.1.0
 */
public interface ClusterClock {
    /**
     * Cluster time. It begins at the machine's wall time when the deployment starts, and is never behind it then.
     * Afterwards it goes by the machine's monotonic clock. When the machine's wall clock is set by more than a second,
     * as by NTP after the start or when the machine has slept, it follows within a second, as Redis does: dates that
     * clients name, and times to live that are saved, stay right.
     *
     * <p>Once it was advanced, fast-forwarded, frozen or sped up it is the test's own: nothing in the cluster jumps any
     * more, whatever becomes of the machine's clock. Nor does it ever in virtual time.
     */
    Instant now();

    /**
     * Lets {@code duration} of cluster time pass as fast as it can: the clock jumps from event to event, and everything
     * that is due in between happens in its order, with real clients served. Returns when the time has passed.
     *
     * <p>It costs what is due in it: an hour of an idle six-node cluster some 0.2 seconds of a core, and up to two for
     * the first hour in a JVM. Other threads can use the deployment meanwhile, also close it: they come in between two
     * events.
     *
     * @param duration zero to 50 years
     * @throws IllegalStateException when the thread is interrupted, or the deployment closed, before the time has
     *     passed
     */
    void advance(Duration duration);

    /**
     * As {@link #advance}, but stops as soon as {@code condition} holds.
     *
     * @param condition looked at after each event; must not wait
     * @param atMost most cluster time that may pass; zero to 50 years
     * @return whether the condition held
     */
    boolean advanceUntil(BooleanSupplier condition, Duration atMost);

    /**
     * Cluster seconds per real second from now on; of a frozen clock, once it runs again.
     *
     * @param factor more than 0, at most 10,000; 1 is real time
     * @return closing it gives real time; another speed takes its place
     * @throws UnsupportedOperationException in virtual time
     */
    Fault speed(double factor);

    /** Cluster seconds per real second, when it is not frozen; 0 in virtual time. */
    double speed();

    /**
     * Stops cluster time; clients are served on, but nothing expires and nobody is suspected. It can be advanced all
     * the same.
     *
     * @return closing it lets the clock run on from where it stood
     * @throws UnsupportedOperationException in virtual time
     */
    Fault freeze();

    /** Lets a frozen clock run on from where it stood. */
    void unfreeze();

    /** Whether it is frozen. */
    boolean isFrozen();
}
