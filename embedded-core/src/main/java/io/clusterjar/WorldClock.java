package io.clusterjar;

import io.clusterjar.runtime.ClusterTime;
import io.clusterjar.time.Durations;
import io.clusterjar.time.TimeLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** The {@link ClusterClock} of a deployment, backed by the time of its runtime. */
final class WorldClock implements ClusterClock {
    private static final double MAX_SPEED = 10_000;
    /** The longest advance with real servers, where the call has to wait in real time. */
    private static final Duration LONGEST_WAIT = Duration.ofMinutes(5);

    private final RedisDeployment deployment;
    private final ClusterTime time;

    WorldClock(RedisDeployment deployment, ClusterTime time) {
        this.deployment = deployment;
        this.time = time;
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(time.nowMs());
    }

    @Override
    public void advance(Duration duration) {
        deployment.checkOpen();
        TimeLimits.check("duration", Objects.requireNonNull(duration, "duration"));
        deployment.launcher().noteAdvance(duration);
        if (deployment.isReal()) {
            pass(() -> false, duration);
        } else {
            Behind.run(() -> time.advance(duration));
        }
    }

    @Override
    public boolean advanceUntil(BooleanSupplier condition, Duration atMost) {
        deployment.checkOpen();
        Objects.requireNonNull(condition, "condition");
        TimeLimits.check("atMost", Objects.requireNonNull(atMost, "atMost"));
        return deployment.isReal() ? pass(condition, atMost) : Behind.ask(() -> time.advanceUntil(condition, atMost));
    }

    /** Waits in real time, because the clocks of real servers cannot be advanced. */
    private boolean pass(BooleanSupplier condition, Duration atMost) {
        if (atMost.compareTo(LONGEST_WAIT) > 0) {
            throw EngineLimitException.embeddedOnly(
                    "Advancing the clock by " + Durations.format(atMost) + " (more than "
                            + Durations.format(LONGEST_WAIT) + ")",
                    deployment.engine());
        }
        return Behind.ask(() -> deployment.launcher().world().await(condition, atMost, Duration.ZERO));
    }

    @Override
    public Fault speed(double factor) {
        deployment.checkOpen();
        if (!(factor > 0 && factor <= MAX_SPEED)) {
            throw new IllegalArgumentException("factor=" + factor + " must be greater than 0 and at most " + MAX_SPEED);
        }
        deployment.requireOurs("speed(..)");
        String description = "cluster time at " + factor + " times real time";
        NodeFaults faults = deployment.nodeFaults();
        return factor == 1
                ? faults.end(NodeFault.Kind.SPEED, null, description, () -> time.speed(1))
                : faults.begin(NodeFault.Kind.SPEED, null, description, () -> time.speed(factor), () -> time.speed(1));
    }

    @Override
    public double speed() {
        return time.unfrozenSpeed();
    }

    @Override
    public Fault freeze() {
        deployment.checkOpen();
        deployment.requireOurs("freeze()");
        return deployment
                .nodeFaults()
                .begin(NodeFault.Kind.FREEZE, null, "frozen cluster time", time::freeze, time::unfreeze);
    }

    @Override
    public void unfreeze() {
        deployment.checkOpen();
        deployment.nodeFaults().end(NodeFault.Kind.FREEZE, null, "frozen cluster time", time::unfreeze);
    }

    @Override
    public boolean isFrozen() {
        return deployment.nodeFaults().find(NodeFault.Kind.FREEZE, null) != null;
    }
}
