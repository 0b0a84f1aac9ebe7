package io.clusterjar.runtime;

import io.clusterjar.net.Address;
import io.clusterjar.time.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The base time of a runtime. It can follow real time, run faster, be frozen, or be advanced from event to event. Each
 * node's clock adds its own skew and drift. Thread-safe, but a node's callbacks must not advance it.
 *
 * <p>Monotonic time never jumps. Wall time follows steps of the system clock until a test first changes the clock.
 */
public final class ClusterTime {
    private static final long NANOS_PER_MILLI = 1_000_000;
    /**
     * A larger difference counts as a step of the system clock. Smaller ones are ignored, so that time does not jitter.
     */
    private static final long SET_NS = 1_000_000_000;
    /** Minimum interval between checks of the system clock. */
    private static final long LOOK_EVERY_NS = 1_000_000_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final World world;
    /** The system's wall clock in milliseconds. Tests replace it. */
    volatile LongSupplier machine = System::currentTimeMillis;
    /** Base time of the next check of the system clock. */
    volatile long nextLookNs;

    private volatile long epochNs;
    private volatile Anchor anchor;
    private volatile double speed;
    private volatile boolean frozen;
    /** Number of clock advances in progress. */
    private int passages;

    /** Base time equals {@code baseNs} at real time {@code realNs}, and grows by {@code speed} from there. */
    private record Anchor(long baseNs, long realNs, double speed) {
        long at(long realNowNs) {
            return speed == 0 ? baseNs : baseNs + (long) ((realNowNs - realNs) * speed);
        }
    }

    ClusterTime(World world, WallAnchor wall, double speed) {
        this.world = world;
        this.epochNs = wall.epochNs();
        this.nextLookNs = speed == 1 ? LOOK_EVERY_NS : NEVER;
        this.speed = speed;
        this.anchor = new Anchor(0, wall.realNs(), speed);
    }

    /** Returns the base time since the runtime started. */
    public long nowNs() {
        Anchor current = anchor;
        return current.speed == 0 ? current.baseNs : current.at(System.nanoTime());
    }

    /** Returns the base wall time in epoch milliseconds, without any node's skew or drift. */
    public long nowMs() {
        long nowNs = nowNs();
        follow(nowNs);
        return (epochNs + nowNs) / NANOS_PER_MILLI;
    }

    /**
     * Periodically detects steps of the system clock, such as by NTP or a suspend. Only active threads call it, so that
     * no thread wakes for this check.
     */
    void follow(long nowNs) {
        if (nowNs >= nextLookNs) {
            look();
        }
    }

    /** Allocates nothing, because loops call it even when the heap is full. */
    private synchronized void look() {
        long beforeNs = nowNs();
        long wallNs = (machine.getAsLong() + 1) * NANOS_PER_MILLI; // round up, so as never to lag behind
        long afterNs = nowNs();
        if (nextLookNs == NEVER || !isReal() || afterNs - beforeNs > NANOS_PER_MILLI) {
            return; // detached, or preempted between the reads; the next call retries
        }
        nextLookNs = afterNs + LOOK_EVERY_NS;
        if (Math.abs(wallNs - afterNs - epochNs) > SET_NS) {
            epochNs = wallNs - afterNs;
        }
    }

    /** Stops following the system's wall clock permanently. */
    private synchronized void leaveMachine() {
        nextLookNs = NEVER;
    }

    /** Returns the speed that applies when the clock is not frozen, or 0 in virtual time. */
    public double unfrozenSpeed() {
        return speed;
    }

    /** Returns the speed relative to real time, or 0 if frozen. */
    public double speed() {
        return frozen ? 0 : speed;
    }

    /**
     * Sets the speed relative to real time. A frozen clock stays frozen.
     *
     * @param factor greater than 0 and at most 1,000,000
     */
    public void speed(double factor) {
        if (!(factor > 0 && factor <= 1_000_000)) {
            throw new IllegalArgumentException("factor=" + factor + " must be greater than 0 and at most 1000000");
        }
        world.requireRealTime("speed");
        if (factor != 1) {
            requireOwn("sped up");
            leaveMachine();
        }
        world.atSafepoint(() -> {
            speed = factor;
            drop();
        });
    }

    /** Stops the clock until {@link #unfreeze}. It can still be advanced. Idempotent. */
    public void freeze() {
        world.requireRealTime("freeze");
        requireOwn("frozen");
        leaveMachine();
        freeze(true);
    }

    /** Resumes at the previous speed. */
    public void unfreeze() {
        world.requireRealTime("unfreeze");
        freeze(false);
    }

    private void freeze(boolean on) {
        world.atSafepoint(() -> {
            frozen = on;
            drop();
        });
    }

    /** Sets a new anchor at the current time. Called at a safepoint. */
    private void drop() {
        double next = frozen || passages > 0 ? 0 : limitedSpeed();
        if (next != 0 || anchor.speed != 0) { // a clock that stays stopped needs no new anchor
            anchor = new Anchor(nowNs(), System.nanoTime(), next);
        }
    }

    private double limitedSpeed() {
        return speed > 1 && world.liveHosts().stream().anyMatch(NodeHost::limitsClockSpeed) ? 1 : speed;
    }

    /** Applies a node's change of {@link io.clusterjar.time.Processor#limitClockSpeed}. */
    void speedLimitChanged() {
        if (speed > 1) {
            world.atSafepoint(this::drop);
        }
    }

    public boolean isFrozen() {
        return frozen || speed == 0;
    }

    /**
     * Advances by {@code duration} as fast as possible, running all due events in order. Real clients are served in
     * between.
     */
    public void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("duration=" + Durations.format(duration) + " must not be negative");
        }
        prepareAdvance();
        world.advance(duration.toNanos(), () -> false);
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
        return world.advance(max.toNanos(), condition);
    }

    /** Checks that the clock may be advanced, and detaches it from the machine's wall clock. */
    void prepareAdvance() {
        requireOwn("advanced");
        leaveMachine();
    }

    boolean isReal() {
        return anchor.speed == 1;
    }

    /** Runs all work that is due now, without advancing. */
    public void settle() {
        world.advance(0, () -> false);
    }

    /**
     * Rejects a clock change while external nodes are connected. They run in real time, so each side would time out the
     * other.
     */
    private void requireOwn(String what) {
        if (!world.hasOpenBus()) {
            return;
        }
        List<Address> peers = new ArrayList<>();
        world.atSafepoint(() -> peers.addAll(world.peersOutside()));
        if (!peers.isEmpty()) {
            throw new IllegalStateException("The clock cannot be " + what + " while an external node (connected from "
                    + peers.get(0) + ") is in the cluster, because that node runs in real time."
                    + " Reduce nodeTimeout for faster failovers");
        }
    }

    /** Returns the wall time at base time 0, in epoch nanoseconds. It changes when the system clock steps. */
    public long epochNs() {
        return epochNs;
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

    /** Stops the clock until {@link #release}, so that only {@link #leap} moves it. Called at a safepoint. */
    void hold() {
        passages++;
        drop();
    }

    void leap(long toNs) {
        Anchor before = anchor;
        anchor = new Anchor(Math.max(toNs, before.baseNs), before.realNs, 0);
    }

    /** Called at a safepoint. */
    void release() {
        passages--;
        drop();
    }
}
