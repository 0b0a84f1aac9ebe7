package io.clusterjar.runtime;

import java.util.function.BooleanSupplier;

/**
 * One advance of the clock. It jumps from deadline to deadline, and runs all due work before each jump. Real time has
 * no effect meanwhile. It runs at safepoints, and can yield to other requests and continue later.
 */
final class Passage implements Safepoint.Action {
    /** Iterations at one instant after which the clock moves by a millisecond, even if nodes are still busy. */
    private static final int MAX_TURNS_PER_MOMENT = 10_000;
    /** The limit for a zero-length advance, so that a node that is always busy cannot block the caller. */
    private static final int MAX_TURNS_OF_NO_TIME = 100;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NOT_BEGUN = Long.MIN_VALUE;

    private final World world;
    private final ClusterTime time;
    private final long durationNs;
    private final BooleanSupplier condition;
    private final BooleanSupplier pauses;
    private final BooleanSupplier timedOut;
    private long targetNs = NOT_BEGUN;
    /** Event-loop iterations since the nodes were last quiet or the clock last moved. */
    private int turns;

    private boolean over;
    private boolean held;
    private boolean ended;
    private volatile boolean interrupted;

    /**
     * Prepares an advance.
     *
     * @param condition ends the advance early; evaluated at a safepoint
     * @param pauses true if another thread is waiting for the safepoint
     * @param timedOut true once the caller's real-time deadline has passed; checked after every iteration
     */
    Passage(World world, long durationNs, BooleanSupplier condition, BooleanSupplier pauses, BooleanSupplier timedOut) {
        this.world = world;
        this.time = world.time();
        this.durationNs = durationNs;
        this.condition = condition;
        this.pauses = pauses;
        this.timedOut = timedOut;
    }

    boolean hasEnded() {
        return ended;
    }

    boolean held() {
        return held;
    }

    boolean wasInterrupted() {
        return interrupted;
    }

    @Override
    public void interrupted() {
        interrupted = true;
    }

    /** Continues until the advance ends or has to yield. */
    @Override
    public void run() {
        if (targetNs == NOT_BEGUN) {
            time.hold();
            targetNs = saturatedAdd(time.nowNs(), durationNs);
        }
        boolean goesOn = false;
        try {
            while (!over && !interrupted && !goesOn) {
                step();
                goesOn = !over && pauses.getAsBoolean();
            }
        } finally {
            if (!goesOn) {
                ended = true;
                time.release();
            }
        }
    }

    private void step() {
        int maxTurns = durationNs == 0 ? MAX_TURNS_OF_NO_TIME : MAX_TURNS_PER_MOMENT;
        boolean quiet = settle(maxTurns);
        if (timedOut.getAsBoolean()) {
            held = condition.getAsBoolean();
            over = true;
            return;
        }
        if (!quiet && turns < maxTurns) {
            return; // another thread needs the safepoint; this instant continues afterwards
        }
        turns = 0;
        if (durationNs > 0 && quiet && world.awaitErrands()) {
            return; // handle the results of background tasks at this instant
        }
        if (condition.getAsBoolean()) {
            held = true;
            over = true;
            return;
        }
        long nowNs = time.nowNs();
        long nextNs = quiet ? nextDeadlineNs() : nowNs + NANOS_PER_MILLI;
        if (nextNs <= targetNs && nextNs != TimerHeap.NONE) {
            time.leap(nextNs);
        } else if (nowNs >= targetNs) {
            over = true;
        } else {
            time.leap(targetNs);
        }
    }

    /** Runs all work that is due now. Returns true if the loops became idle. */
    private boolean settle(int maxTurns) {
        for (EventLoop loop : world.loops()) {
            loop.pollSockets();
        }
        while (turns < maxTurns) {
            int work = 0;
            for (EventLoop loop : world.loops()) {
                work += loop.turn();
                if (loop.isShortOfMemory()) {
                    Reserve.rest(); // other threads may free memory meanwhile
                }
            }
            if (work == 0) {
                return true;
            }
            world.turned();
            turns++;
            if (interrupted || timedOut.getAsBoolean() || pauses.getAsBoolean()) {
                break;
            }
        }
        return false;
    }

    private long nextDeadlineNs() {
        long nextNs = TimerHeap.NONE;
        for (EventLoop loop : world.loops()) {
            nextNs = Math.min(nextNs, loop.nextDeadlineNs());
        }
        return nextNs;
    }

    private static long saturatedAdd(long a, long b) {
        long sum = a + b;
        return sum < 0 ? Long.MAX_VALUE - 1 : sum;
    }
}
