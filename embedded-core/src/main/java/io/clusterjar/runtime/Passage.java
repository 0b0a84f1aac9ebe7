package io.clusterjar.runtime;

import java.util.function.BooleanSupplier;

/**
 * The way through a piece of time: from deadline to deadline, all that is due and all that it causes being handled in
 * between, while real time stands still for the nodes. It can be left between two deadlines and gone on with later.
 * Used at safepoints.
 */
final class Passage implements Safepoint.Action {
    /** Turns at one moment, after which time moves on by a millisecond even though nodes are not quiet. */
    private static final int MAX_TURNS_PER_MOMENT = 10_000;
    /** The same where no time is to pass: who always has something to do must not hold up whoever waits for that. */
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
     * A way that has not begun.
     *
     * @param condition what ends it early, asked while all nodes stand still
     * @param pauses whether somebody else wants to do something before it goes on
     * @param timedOut whether the caller's real-time deadline has passed; checked after every event-loop iteration
     */
    Passage(World world, long durationNs, BooleanSupplier condition, BooleanSupplier pauses, BooleanSupplier timedOut) {
        this.world = world;
        this.time = world.time();
        this.durationNs = durationNs;
        this.condition = condition;
        this.pauses = pauses;
        this.timedOut = timedOut;
    }

    /** Whether it is over, and time runs as it did before. */
    boolean hasEnded() {
        return ended;
    }

    /** Whether the condition held. */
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

    /** Goes on, until it is over or others want to come in. */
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
            return; // another thread needs the safepoint; this moment continues afterwards
        }
        turns = 0;
        if (durationNs > 0 && quiet && world.awaitErrands()) {
            return; // what came back from other threads belongs to this moment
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

    /** Handles all that is due now; returns whether it came to rest. */
    private boolean settle(int maxTurns) {
        for (EventLoop loop : world.loops()) {
            loop.pollSockets();
        }
        while (turns < maxTurns) {
            int work = 0;
            for (EventLoop loop : world.loops()) {
                work += loop.turn();
                if (loop.isShortOfMemory()) {
                    Reserve.rest(); // in which others may give some back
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
