package io.clusterjar.runtime;

import io.clusterjar.net.Address;
import io.clusterjar.time.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/**
 * The time of a world: it runs with real time, faster, or not at all, and can be advanced from event to event. Every
 * node's clock follows it, with its own skew and drift. Any thread may read and change it, but nodes' own callbacks may
 * not advance it.
 *
 * <p>Monotonic time never jumps. Wall time is set when the machine's is, for as long as this runs as real time does and
 * nobody has ever changed that.
 */
public final class ClusterTime {
    private static final long NANOS_PER_MILLI = 1_000_000;
    /** The machine's clock was set when it differs by more. What is less must not make time go back and forth. */
    private static final long SET_NS = 1_000_000_000;
    /** How often the machine's clock is looked at, when anything happens at all. */
    private static final long LOOK_EVERY_NS = 1_000_000_000;

    private static final long NEVER = Long.MAX_VALUE;

    private final World world;
    /** The machine's wall clock in milliseconds. Tests put one here that they can set. */
    volatile LongSupplier machine = System::currentTimeMillis;
    /** When the machine's clock is looked at next, in base time. */
    volatile long nextLookNs;

    private volatile long epochNs;
    private volatile Anchor anchor;
    private volatile double speed;
    private volatile boolean frozen;
    /** Passages through time that have begun and not ended. */
    private int passages;

    /**
     * Base time is {@code baseNs} at real time {@code realNs} and grows with {@code speed} from there.
     */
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

    /** Base time in nanoseconds since the world began. */
    public long nowNs() {
        Anchor current = anchor;
        return current.speed == 0 ? current.baseNs : current.at(System.nanoTime());
    }

    /** Base wall time in milliseconds since the epoch: what a node's clock shows that is neither skewed nor drifts. */
    public long nowMs() {
        long nowNs = nowNs();
        follow(nowNs);
        return (epochNs + nowNs) / NANOS_PER_MILLI;
    }

    /**
     * Looks now and then whether somebody has set the machine's wall clock, as NTP does, or whether the machine slept.
     * Called by whoever has something to do, so that nobody wakes for it.
     */
    void follow(long nowNs) {
        if (nowNs >= nextLookNs) {
            look();
        }
    }

    /** Needs no memory: loops come here in whatever state the JVM is. */
    private synchronized void look() {
        long beforeNs = nowNs();
        long wallNs = (machine.getAsLong() + 1) * NANOS_PER_MILLI; // never behind it
        long afterNs = nowNs();
        if (nextLookNs == NEVER || !isReal() || afterNs - beforeNs > NANOS_PER_MILLI) {
            return; // or others had the processor in between: the next one looks again
        }
        nextLookNs = afterNs + LOOK_EVERY_NS;
        if (Math.abs(wallNs - afterNs - epochNs) > SET_NS) {
            epochNs = wallNs - afterNs;
        }
    }

    /** Time is a test's own from now on: the machine's clock has no part in it any more. */
    private synchronized void leaveMachine() {
        nextLookNs = NEVER;
    }

    /** How many times faster than real time it runs when it is not frozen; 0 in a world that is stepped. */
    public double unfrozenSpeed() {
        return speed;
    }

    /** How many times faster than real time it runs; 0 when frozen. */
    public double speed() {
        return frozen ? 0 : speed;
    }

    /**
     * Runs from now on {@code factor} times as fast as real time, or, when it is frozen, from the moment at which it
     * runs again.
     *
     * @param factor more than 0, at most 1,000,000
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

    /** Stands still until {@link #unfreeze} or {@link #advance}. Freezing twice is fine. */
    public void freeze() {
        world.requireRealTime("freeze");
        requireOwn("frozen");
        leaveMachine();
        freeze(true);
    }

    /** Goes on, as fast as before it was frozen. */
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

    /** Drops the anchor here and now. At a safepoint. */
    private void drop() {
        double next = frozen || passages > 0 ? 0 : limitedSpeed();
        if (next != 0 || anchor.speed != 0) { // else it lies still, and goes on so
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

    /** Whether it stands still. */
    public boolean isFrozen() {
        return frozen || speed == 0;
    }

    /**
     * Passes through {@code duration} as fast as the machine can: everything that is due in it happens, in order,
     * before this returns. Real clients are served in between.
     */
    public void advance(Duration duration) {
        if (duration.isNegative()) {
            throw new IllegalArgumentException("duration=" + Durations.format(duration) + " must not be negative");
        }
        prepareAdvance();
        world.advance(duration.toNanos(), () -> false);
    }

    /**
     * Advances until {@code condition} holds, which is asked after each event while all nodes stand still.
     *
     * @return whether it held within {@code max}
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

    /** Whether it runs as real time does. */
    boolean isReal() {
        return anchor.speed == 1;
    }

    /** Lets everybody do what there is to do at this moment. */
    public void settle() {
        world.advance(0, () -> false);
    }

    /**
     * Nodes outside live by their own clocks: they would seem to be silent to those inside, or those inside to them.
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

    /** Base wall time at base time 0, in nanoseconds since 1970: another one once the machine's clock was set. */
    public long epochNs() {
        return epochNs;
    }

    /**
     * Real milliseconds until base time reaches {@code atNs}, rounded up; {@link Long#MAX_VALUE} when it never does.
     */
    long realMsUntil(long atNs) {
        Anchor current = anchor;
        if (current.speed == 0 || atNs == TimerHeap.NONE) {
            return Long.MAX_VALUE;
        }
        long remainingNs = atNs - nowNs();
        return remainingNs <= 0 ? 0 : (long) Math.ceil(remainingNs / current.speed / NANOS_PER_MILLI);
    }

    /**
     * Real time has no effect until {@link #release}: a passage begins, and moves it by {@link #leap}. At a safepoint.
     */
    void hold() {
        passages++;
        drop();
    }

    void leap(long toNs) {
        Anchor before = anchor;
        anchor = new Anchor(Math.max(toNs, before.baseNs), before.realNs, 0);
    }

    /** A passage has ended. At a safepoint. */
    void release() {
        passages--;
        drop();
    }
}
