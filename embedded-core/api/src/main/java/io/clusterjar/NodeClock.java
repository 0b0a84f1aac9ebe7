package io.clusterjar;

import java.time.Duration;
import java.time.Instant;

/**
 * The clock of one node, which can be skewed or made to drift relative to the {@link ClusterClock}. Thread-safe.
 *
 * @since 0.1.0
 */
public interface NodeClock {
    /** Returns the node's wall-clock time. */
    Instant now();

    /**
     * Offsets the node's wall clock from the cluster clock, replacing any earlier skew. The node's monotonic clock and
     * timers are unaffected.
     *
     * @param difference positive to set the node ahead, zero to remove the skew; at most 50 years in either direction
     * @return a fault that removes the skew when closed
     */
    Fault skew(Duration difference);

    /** Returns the current skew, excluding drift. It is negative if the node is behind. */
    Duration skew();

    /**
     * Sets the rate of the node's clocks relative to the cluster clock, replacing any earlier rate. The accumulated
     * offset remains, even across restarts, until {@link RedisDeployment#reset}.
     *
     * @param rate greater than 0 and at most 100; 1.001 gains one millisecond per second
     * @return a fault that restores the rate to 1 when closed
     */
    Fault drift(double rate);

    /** Returns the rate of the node's clocks, which is 1 without drift. */
    double drift();
}
