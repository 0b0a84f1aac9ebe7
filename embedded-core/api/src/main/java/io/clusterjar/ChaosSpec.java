package io.clusterjar;

import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.deployment.DefaultClusterClock;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSource;
import java.time.Duration;
import java.util.Objects;

/**
 * The faults, seed, duration and clock speed for {@link RedisDeployment#chaos(ChaosSpec)}. Immutable.
 *
 * @since 0.1.0
 */
public final class ChaosSpec {
    private static final Duration MIX_DURATION = Duration.ofMinutes(1);

    private final FaultSource faults;
    private final long seed;
    private final Duration duration;
    private final double speed;

    private ChaosSpec(FaultSource faults, long seed, Duration duration, double speed) {
        this.faults = faults;
        this.seed = seed;
        this.duration = duration;
        this.speed = speed;
    }

    /** Returns the default settings for a plan or a mix. */
    public static ChaosSpec of(FaultSource faults) {
        Objects.requireNonNull(faults, "faults");
        return new ChaosSpec(faults, 1, faults instanceof FaultPlan plan ? lengthOf(plan) : MIX_DURATION, 1);
    }

    /**
     * Returns the default settings for the text form of a plan or a mix.
     *
     * @throws IllegalArgumentException if the text is malformed
     */
    public static ChaosSpec of(String faults) {
        return of(FaultSource.parse(Objects.requireNonNull(faults, "faults")));
    }

    private static Duration lengthOf(FaultPlan plan) {
        long endMs = plan.steps().stream()
                .mapToLong(step ->
                        step.at().toMillis() + Math.max(1, step.lasting().toMillis()))
                .max()
                .orElse(1);
        return TimeLimits.check("duration", Duration.ofMillis(endMs));
    }

    /** Returns a copy with the seed from which a mix generates its plan. The default is 1. */
    public ChaosSpec seed(long seed) {
        return new ChaosSpec(faults, seed, duration, speed);
    }

    /** Returns the seed. */
    public long seed() {
        return seed;
    }

    /**
     * Returns a copy with the cluster time after which all faults are healed. The default is one minute for a mix, and
     * the end of the last step for a plan.
     *
     * @param duration 1 ms to 50 years; truncated to milliseconds
     */
    public ChaosSpec duration(Duration duration) {
        return new ChaosSpec(faults, seed, TimeLimits.wholeMillis("duration", duration), speed);
    }

    /** Returns the duration in cluster time. */
    public Duration duration() {
        return duration;
    }

    /**
     * Returns a copy with the {@linkplain ClusterClock#speed(double) clock speed} during the plan. Normal speed returns
     * afterwards. The default of 1 leaves the clock unchanged.
     *
     * @param speed greater than 0 and at most 10,000; only 1 in virtual time
     */
    public ChaosSpec speed(double speed) {
        DefaultClusterClock.checkSpeed("speed", speed);
        return new ChaosSpec(faults, seed, duration, speed);
    }

    /** Returns the clock speed. */
    public double speed() {
        return speed;
    }

    /** Returns the plan or mix. */
    public FaultSource faults() {
        return faults;
    }
}
