package io.clusterjar.internal.deployment;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.ClusterClock;
import io.clusterjar.Fault;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.client.lettuce.LettuceResources;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.runtime.ClusterTime;
import io.clusterjar.runtime.RealTimeLimit;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;
import java.util.function.BooleanSupplier;

/** The {@link ClusterClock} of a deployment, backed by the time of its runtime. */
public final class DefaultClusterClock implements ClusterClock {
    private static final double MAX_SPEED = 10_000;
    /** The longest advance with real servers, where the call has to wait in real time. */
    private static final Duration MAX_REAL_WAIT = Duration.ofMinutes(5);

    /** Shorter advances are not recorded, because they would flood the timeline. */
    private static final long MIN_RECORDED_ADVANCE_MS = 1000;

    private final Deployment deployment;
    private final ClusterTime time;

    DefaultClusterClock(Deployment deployment, ClusterTime time) {
        this.deployment = deployment;
        this.time = time;
    }

    @Override
    public Instant now() {
        return Instant.ofEpochMilli(time.nowMs());
    }

    @Override
    @SuppressWarnings("unchecked") // R is the interface that the view implements
    public <R> R lettuceResources(R resources) {
        deployment.checkOpen();
        Objects.requireNonNull(resources, "resources");
        return (R) LettuceResources.wrap(resources, InternalCalls.call(time::clients));
    }

    @Override
    public void advance(Duration duration) {
        deployment.checkOpen();
        TimeLimits.check("duration", Objects.requireNonNull(duration, "duration"));
        recordAdvance(duration);
        if (deployment.usesRedisServer()) {
            waitInRealTime(() -> false, duration);
        } else {
            InternalCalls.run(() -> time.advance(duration));
        }
    }

    @Override
    public boolean tryAdvance(Duration duration, Duration realTimeLimit) {
        deployment.checkOpen();
        TimeLimits.check("duration", Objects.requireNonNull(duration, "duration"));
        BooleanSupplier late = RealTimeLimit.startingNow(realTimeLimit);
        long startNs = time.nowNs();
        boolean completed = deployment.usesRedisServer()
                ? !waitInRealTime(late, duration)
                : InternalCalls.call(() -> time.advance(duration, late));
        recordAdvance(completed ? duration : Duration.ofNanos(time.nowNs() - startNs));
        return completed;
    }

    @Override
    public boolean advanceUntil(BooleanSupplier condition, Duration atMost) {
        deployment.checkOpen();
        Objects.requireNonNull(condition, "condition");
        TimeLimits.check("atMost", Objects.requireNonNull(atMost, "atMost"));
        return deployment.usesRedisServer()
                ? waitInRealTime(condition, atMost)
                : InternalCalls.call(() -> time.advanceUntil(condition, atMost));
    }

    private void recordAdvance(Duration duration) {
        if (duration.toMillis() >= MIN_RECORDED_ADVANCE_MS) {
            deployment.launcher().recorder().record(EventKind.CLOCK_ADVANCED, null, null, duration.toMillis(), 0, 0);
        }
    }

    /** Waits in real time, because the clocks of real servers cannot be advanced. */
    private boolean waitInRealTime(BooleanSupplier condition, Duration atMost) {
        if (atMost.compareTo(MAX_REAL_WAIT) > 0) {
            throw EngineLimits.embeddedOnly(
                    "Advancing the clock by " + Durations.format(atMost) + " (more than "
                            + Durations.format(MAX_REAL_WAIT) + ")",
                    deployment.engine());
        }
        return deployment.await().atMost(atMost).tryUntil(condition);
    }

    @Override
    public Fault speed(double factor) {
        deployment.checkOpen();
        checkSpeed("factor", factor);
        deployment.requireEmbedded("speed(..)");
        FaultValue value = FaultValue.of(Kind.SPEED, "factor", factor);
        FaultRegistry faults = deployment.faultRegistry();
        return factor == 1
                ? faults.clear(value, null, () -> time.setSpeed(1))
                : faults.inject(value, null, () -> time.setSpeed(factor), () -> time.setSpeed(1));
    }

    /** Throws {@link IllegalArgumentException} if the clock cannot run at this speed. */
    public static void checkSpeed(String name, double factor) {
        if (!(factor > 0 && factor <= MAX_SPEED)) {
            throw new IllegalArgumentException(
                    name + "=" + factor + " must be greater than 0 and at most " + MAX_SPEED);
        }
    }

    @Override
    public double speed() {
        return time.unfrozenSpeed();
    }

    @Override
    public Fault freeze() {
        deployment.checkOpen();
        deployment.requireEmbedded("freeze()");
        return deployment.faultRegistry().inject(FaultValue.of(Kind.FREEZE), null, time::freeze, time::unfreeze);
    }

    @Override
    public void unfreeze() {
        deployment.checkOpen();
        deployment.faultRegistry().clear(FaultValue.of(Kind.FREEZE), null, time::unfreeze);
    }

    @Override
    public boolean isFrozen() {
        return deployment.faultRegistry().find(Kind.FREEZE, null) != null;
    }
}
