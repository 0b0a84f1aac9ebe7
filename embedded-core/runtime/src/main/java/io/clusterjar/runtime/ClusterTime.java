package io.clusterjar.runtime;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * The base time of a runtime. It can follow real time, run faster, be frozen, or be advanced from event to event. Each
 * node's clock adds its own skew and drift. Thread-safe, but a node's callbacks must not advance it.
 *
 * <p>Monotonic time never jumps. Wall time follows steps of the system clock, except from the time that a test changes
 * the clock until {@link #rejoinSystemClock}.
 */
public final class ClusterTime {
    private static final long NANOS_PER_MILLI = 1_000_000;
    /**
     * A larger difference counts as a step of the system clock. Smaller ones are ignored, so that time does not jitter.
     */
    private static final long STEP_THRESHOLD_NS = 1_000_000_000;
    /** Minimum interval between checks of the system clock. */
    private static final long SYNC_INTERVAL_NS = 1_000_000_000;

    private static final long NEVER = Long.MAX_VALUE;
    private static final int MAX_EARLIER_EPOCHS = 1000;

    private final NodeRuntime runtime;
    /** The system's wall clock in milliseconds. Tests replace it. */
    volatile LongSupplier systemClock = new LongSupplier() {
        @Override
        public long getAsLong() {
            return System.currentTimeMillis();
        }
    };
    /** Base time of the next check of the system clock. */
    volatile long nextSyncNs;

    final StallDetector stalls;

    private final long initialEpochNs;
    /** The values of {@link #epochNs} that {@link #rejoinSystemClock} has replaced, by the base time of the change. */
    private final TreeMap<Long, Long> earlierEpochsNs = new TreeMap<>();

    private volatile long epochNs;
    private volatile Anchor anchor;
    private volatile double speed;
    private volatile boolean frozen;
    private volatile boolean skipsIdleTime;
    private volatile boolean keepsOffset;
    private volatile long skippedNs;
    /** Null until a test asks for it. Written at a safepoint. */
    volatile @Nullable PacedClients clients;
    /** Number of clock advances in progress. */
    private int activeAdvances;

    /** Base time equals {@code baseNs} at real time {@code realNs}, and grows by {@code speed} from there. */
    private record Anchor(long baseNs, long realNs, double speed) {
        long at(long realNowNs) {
            return speed == 0 ? baseNs : baseNs + (long) ((realNowNs - realNs) * speed);
        }
    }

    ClusterTime(NodeRuntime runtime, WallAnchor wall, double speed) {
        this.runtime = runtime;
        this.epochNs = wall.epochNs();
        this.initialEpochNs = wall.epochNs();
        this.stalls = new StallDetector(runtime, speed);
        this.nextSyncNs = speed == 1 ? SYNC_INTERVAL_NS : NEVER;
        this.speed = speed;
        this.anchor = new Anchor(0, wall.realNs(), speed);
    }

    /** Returns the base time since the runtime started. */
    public long nowNs() {
        Anchor current = anchor;
        return current.speed == 0 ? current.baseNs : current.at(System.nanoTime());
    }

    /** Returns {@link #nowNs} as a function. */
    public LongSupplier nowNsSupplier() {
        return new LongSupplier() {
            @Override
            public long getAsLong() {
                return nowNs();
            }
        };
    }

    /** Returns the idle time that advances have skipped. */
    public long skippedNs() {
        return skippedNs;
    }

    /** Returns base time without the skipped time. It is the time of the network and its rules. */
    public long heartbeatNs() {
        return nowNs() - skippedNs;
    }

    /** Sets whether {@link #advance} skips idle time instead of running every heartbeat. */
    public void skipIdleTime(boolean enabled) {
        skipsIdleTime = enabled;
    }

    /** Sets whether {@link #rejoinSystemClock} leaves the clock as it is. */
    public void keepOffset(boolean enabled) {
        keepsOffset = enabled;
    }

    /** Returns true if {@link #advance} skips idle time. */
    public boolean skipsIdleTime() {
        return skipsIdleTime;
    }

    /** Returns the base wall time in epoch milliseconds, without any node's skew or drift. */
    public long nowMs() {
        long nowNs = nowNs();
        syncIfDue(nowNs);
        return (epochNs + nowNs) / NANOS_PER_MILLI;
    }

    /**
     * Periodically detects steps of the system clock, such as by NTP or a suspend. Only active threads call it, so that
     * no thread wakes for this check.
     */
    void syncIfDue(long nowNs) {
        if (nowNs >= nextSyncNs) {
            syncWithSystemClock();
        }
    }

    /** Allocates nothing, because loops call it even when the heap is full. */
    private synchronized void syncWithSystemClock() {
        long beforeNs = nowNs();
        long wallNs = (systemClock.getAsLong() + 1) * NANOS_PER_MILLI; // round up, so as never to lag behind
        long afterNs = nowNs();
        if (nextSyncNs == NEVER || !runsAtRealSpeed() || afterNs - beforeNs > NANOS_PER_MILLI) {
            return; // detached, or preempted between the reads; the next call retries
        }
        nextSyncNs = afterNs + SYNC_INTERVAL_NS;
        if (Math.abs(wallNs - afterNs - epochNs) > STEP_THRESHOLD_NS) {
            epochNs = wallNs - afterNs;
        }
    }

    /**
     * Sets wall time to the system's again, and follows its steps from now on. Monotonic time, timers and the nodes'
     * timeouts are unaffected. Does nothing in virtual time, or if the offset is {@linkplain #keepOffset kept}.
     */
    public void rejoinSystemClock() {
        runtime.atSafepoint(() -> {
            if (isDetached() && !keepsOffset) {
                attachToSystemClock();
                runtime.loops().forEach(EventLoop::updateTime);
            }
        });
    }

    private synchronized void attachToSystemClock() {
        earlierEpochsNs.putIfAbsent(nowNs(), epochNs);
        if (earlierEpochsNs.size() > MAX_EARLIER_EPOCHS) {
            earlierEpochsNs.pollFirstEntry();
        }
        WallAnchor wall = WallAnchor.now();
        epochNs = wall.epochNs() - anchor.at(wall.realNs());
        nextSyncNs = runsAtRealSpeed() ? nowNs() + SYNC_INTERVAL_NS : NEVER;
    }

    /** Returns how far wall time is ahead of the system's because of a test's changes. It is zero in virtual time. */
    public Duration offsetFromSystemClock() {
        return isDetached() ? Duration.ofMillis(nowMs() - systemClock.getAsLong()) : Duration.ZERO;
    }

    private boolean isDetached() {
        return runtime.followsRealTime() && nextSyncNs == NEVER;
    }

    /** Returns the wall time, in epoch milliseconds, that the clock showed at a base time. */
    public synchronized long wallMsAt(long baseNs) {
        Map.Entry<Long, Long> earlier = earlierEpochsNs.ceilingEntry(baseNs);
        return ((earlier == null ? epochNs : earlier.getValue()) + baseNs) / NANOS_PER_MILLI;
    }

    /**
     * Lets the nodes notice stalls of the JVM and steps of the system clock once they have run for this long. This suits a node whose peers are
     * other processes, which keep running meanwhile.
     */
    public void exposeStallsAfter(Duration runningTime) {
        stalls.disableAfter(nowNs(), runningTime.toNanos());
    }

    /** Stops following the system's wall clock. */
    private synchronized void detachFromSystemClock() {
        nextSyncNs = NEVER;
    }

    /** Returns the speed that applies when the clock is not frozen, or 0 in virtual time. */
    public double unfrozenSpeed() {
        return speed;
    }

    /**
     * Sets the speed relative to real time. A frozen clock stays frozen.
     *
     * @param factor greater than 0 and at most 1,000,000
     */
    public void setSpeed(double factor) {
        if (!(factor > 0 && factor <= 1_000_000)) {
            throw new IllegalArgumentException("factor=" + factor + " must be greater than 0 and at most 1000000");
        }
        runtime.requireRealTime("speed");
        if (factor != 1) {
            requireNoExternalPeers("sped up");
            detachFromSystemClock();
        }
        runtime.atSafepoint(() -> {
            speed = factor;
            reanchor();
        });
    }

    /** Stops the clock until {@link #unfreeze}. It can still be advanced. Idempotent. */
    public void freeze() {
        runtime.requireRealTime("freeze");
        requireNoExternalPeers("frozen");
        detachFromSystemClock();
        setFrozen(true);
    }

    /** Resumes at the previous speed. */
    public void unfreeze() {
        runtime.requireRealTime("unfreeze");
        setFrozen(false);
    }

    private void setFrozen(boolean on) {
        runtime.atSafepoint(() -> {
            frozen = on;
            reanchor();
        });
    }

    /** Sets a new anchor at the current time. Called at a safepoint. */
    private void reanchor() {
        double next = frozen || activeAdvances > 0 ? 0 : limitedSpeed();
        if (next != 0 || anchor.speed != 0) { // a clock that stays stopped needs no new anchor
            long nowNs = nowNs();
            stalls.onSpeedChange(nowNs, next);
            anchor = new Anchor(nowNs, System.nanoTime(), next);
        }
        PacedClients paced = clients;
        if (paced != null) {
            paced.timers().onClockChange(activeAdvances > 0);
        }
    }

    /** Returns the real clients that follow this clock. Not available in virtual time. */
    public PacedClients clients() {
        if (!runtime.followsRealTime()) {
            throw new UnsupportedOperationException("Real clients and threads cannot follow the clock in virtual time."
                    + " Use the clients and threads of the simulation's Run");
        }
        return runtime.callAtSafepoint(() -> {
            PacedClients paced = clients;
            if (paced == null) {
                paced = new PacedClients(this, runtime.name());
                clients = paced;
                reanchor();
            }
            return paced;
        });
    }

    /** Waits until the {@link #clients} have nothing to do at this instant. */
    public void settleClients() {
        runtime.advanceSkipping(0, () -> false);
    }

    /** Interrupts the {@linkplain BackgroundCall background calls} that are not done. */
    public void cancelCalls(String reason) {
        PacedClients paced = clients;
        if (paced != null) {
            paced.cancelCalls(reason);
        }
    }

    private double limitedSpeed() {
        return speed > 1 && runtime.liveHosts().stream().anyMatch(NodeHost::limitsClockSpeed) ? 1 : speed;
    }

    /** Applies a node's change of {@link io.clusterjar.engine.port.time.Processor#limitClockSpeed}. */
    void speedLimitChanged() {
        if (speed > 1) {
            runtime.atSafepoint(this::reanchor);
        }
    }

    public boolean isFrozen() {
        return frozen || speed == 0;
    }

    /** Returns true if a wait lets at least as much cluster time pass as its timeout. Called at a safepoint. */
    public boolean keepsUpWithWaits() {
        return !runtime.followsRealTime() || activeAdvances > 0 || anchor.speed >= 1;
    }

    /**
     * Advances by {@code duration} as fast as possible, running all due events in order. Real clients are served in
     * between.
     */
    public void advance(Duration duration) {
        advance(duration, () -> false);
    }

    /**
     * Like {@link #advance(Duration)}, but gives up once {@code timedOut} is true.
     *
     * @param timedOut must not depend on cluster time, because it is not evaluated during a skip
     * @return true if the whole duration has passed
     */
    public boolean advance(Duration duration, BooleanSupplier timedOut) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("duration=" + Durations.format(duration) + " must not be negative");
        }
        prepareAdvance();
        return runtime.advanceSkipping(duration.toNanos(), timedOut);
    }

    /**
     * Advances until {@code condition} holds. It is evaluated at a safepoint after each event.
     *
     * @return true if the condition held within {@code max}
     */
    public boolean advanceUntil(BooleanSupplier condition, Duration max) {
        if (max.isNegative()) {
            throw new IllegalArgumentException("max=" + Durations.format(max) + " must not be negative");
        }
        prepareAdvance();
        return runtime.advance(max.toNanos(), condition);
    }

    /** Checks that the clock may be advanced, and detaches it from the machine's wall clock. */
    void prepareAdvance() {
        requireNoExternalPeers("advanced");
        detachFromSystemClock();
    }

    boolean isTicking() {
        return anchor.speed != 0;
    }

    boolean runsAtRealSpeed() {
        return anchor.speed == 1;
    }

    /** Runs all work that is due now, without advancing. */
    public void settle() {
        runtime.advance(0, () -> false);
    }

    /**
     * Rejects a clock change while external nodes are connected. They run in real time, so each side would time out the
     * other.
     */
    private void requireNoExternalPeers(String operation) {
        if (!runtime.hasOpenBus()) {
            return;
        }
        List<Address> peers = new ArrayList<>();
        runtime.atSafepoint(() -> peers.addAll(runtime.externalPeers()));
        if (!peers.isEmpty()) {
            throw new IllegalStateException(
                    "The clock cannot be " + operation + " while an external node (connected from "
                            + peers.getFirst() + ") is in the cluster, because that node runs in real time."
                            + " Reduce nodeTimeout for faster failovers");
        }
    }

    /** Returns the wall time at base time 0, in epoch nanoseconds. It changes when the system clock steps. */
    public long epochNs() {
        return epochNs;
    }

    /** Returns {@link #epochNs} as a function. */
    public LongSupplier epochNsSupplier() {
        return new LongSupplier() {
            @Override
            public long getAsLong() {
                return epochNs;
            }
        };
    }

    long initialEpochNs() {
        return initialEpochNs;
    }

    /** Returns the real milliseconds until base time {@code atNs}, rounded up, or {@link Long#MAX_VALUE} for never. */
    long realMsUntil(long atNs) {
        Anchor current = anchor;
        if (current.speed == 0 || atNs == TimerHeap.NONE) {
            return Long.MAX_VALUE;
        }
        long remainingNs = atNs - nowNs();
        return remainingNs <= 0 ? 0 : (long) Math.ceil(remainingNs / current.speed / NANOS_PER_MILLI);
    }

    /** Stops the clock until {@link #endAdvance}, so that only {@link #jumpTo} moves it. Called at a safepoint. */
    void beginAdvance() {
        activeAdvances++;
        reanchor();
    }

    void jumpTo(long toNs) {
        Anchor before = anchor;
        anchor = new Anchor(Math.max(toNs, before.baseNs), before.realNs, 0);
    }

    /** Moves base time ahead without moving heartbeat time. Called at a safepoint, during an advance. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // written only at safepoints
    void skip(long durationNs) {
        jumpTo(nowNs() + durationNs);
        skippedNs += durationNs;
    }

    int activeAdvances() {
        return activeAdvances;
    }

    /** Called at a safepoint. */
    void endAdvance() {
        activeAdvances--;
        reanchor();
    }
}
