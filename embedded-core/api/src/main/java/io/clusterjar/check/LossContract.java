package io.clusterjar.check;

import io.clusterjar.engine.port.time.Durations;
import java.time.Duration;
import java.util.Objects;

/**
 * The limits on the loss of acknowledged writes that follow from a cluster's configuration. Replication is
 * asynchronous, so a failover can lose writes, but only within a bounded time window.
 *
 * <p>Each duration must be between zero and 100 days.
 *
 * @param nodeTimeout {@code cluster-node-timeout}. A master in a minority stops accepting writes after at most 1.5
 *     timeouts; a replica is promoted after at least one
 * @param validityFactor {@code cluster-replica-validity-factor}, from 0 to 1,000. It limits how stale a promoted
 *     replica can be; 0 means no limit
 * @param replicaPing {@code repl-ping-replica-period}
 * @param maxLag {@code min-replicas-max-lag} if {@code min-replicas-to-write} requires all replicas, otherwise zero. It
 *     limits the time span of the lost writes. Redis checks only when a replica last acknowledged, so the limit does
 *     not hold under a one-way partition that blocks the stream but not the acknowledgements
 * @param slack the tolerance for timers, latency, rounding and slow disks. A simulation compensates for a master's slow
 *     clock automatically; elsewhere, include clock faults in this value
 * @since 0.1.0
 */
public record LossContract(
        Duration nodeTimeout, int validityFactor, Duration replicaPing, Duration maxLag, Duration slack) {
    /**
     * Creates a contract.
     *
     * @throws IllegalArgumentException if a value is out of range
     */
    public LossContract {
        Objects.requireNonNull(maxLag, "maxLag");
        Objects.requireNonNull(nodeTimeout, "nodeTimeout");
        Objects.requireNonNull(replicaPing, "replicaPing");
        Objects.requireNonNull(slack, "slack");
        check("nodeTimeout", nodeTimeout);
        check("replicaPing", replicaPing);
        check("maxLag", maxLag);
        check("slack", slack);
        if (validityFactor < 0 || validityFactor > MAX_VALIDITY_FACTOR) {
            throw new IllegalArgumentException(
                    "validityFactor=" + validityFactor + " must be between 0 and " + MAX_VALIDITY_FACTOR);
        }
    }

    private static void check(String name, Duration time) {
        if (time.isNegative() || time.compareTo(MAX_TIME) > 0) {
            throw new IllegalArgumentException(
                    name + "=" + Durations.format(time) + " must be between 0s and " + Durations.format(MAX_TIME));
        }
    }

    /** The Redis default of {@code cluster-replica-validity-factor}. */
    public static final int DEFAULT_VALIDITY_FACTOR = 10;

    /** Limit that keeps a duration times the validity factor within a {@code long} of nanoseconds. */
    private static final Duration MAX_TIME = Duration.ofDays(100);

    private static final int MAX_VALIDITY_FACTOR = 1000;

    private static final Duration DEFAULT_REPLICA_PING = Duration.ofSeconds(10);
    private static final Duration DEFAULT_SLACK = Duration.ofSeconds(2);

    /**
     * Creates a contract with a validity factor of 10, a ping period of 10s, no maximum lag and a slack of 2s.
     *
     * @param nodeTimeout the cluster's node timeout
     * @return the contract
     */
    public static LossContract of(Duration nodeTimeout) {
        return new LossContract(
                nodeTimeout, DEFAULT_VALIDITY_FACTOR, DEFAULT_REPLICA_PING, Duration.ZERO, DEFAULT_SLACK);
    }

    /**
     * Returns a copy for masters that accept writes only while all replicas are within a maximum lag.
     *
     * <p>As in Redis, a replica that is loading its snapshot counts for {@code min-replicas-to-write}, although it
     * applies no writes yet. The lost writes can then span more than this lag, which is reported as a violation.
     *
     * @param maxLag the value of {@code min-replicas-max-lag}
     * @return the modified copy
     */
    public LossContract withMaxLag(Duration maxLag) {
        return new LossContract(nodeTimeout, validityFactor, replicaPing, maxLag, slack);
    }
}
