package io.clusterjar.runtime;

import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * One advance of the clock. It jumps from deadline to deadline, and runs all due work before each jump. Real time has
 * no effect meanwhile. It runs at safepoints, and can yield to other requests and continue later.
 */
final class ClockAdvance implements Safepoint.Interruptible {
    /** Iterations at one instant after which the clock moves by a millisecond, even if nodes are still busy. */
    private static final int MAX_ITERATIONS_PER_INSTANT = 10_000;
    /** The limit for a zero-length advance, so that a node that is always busy cannot block the caller. */
    private static final int MAX_SETTLE_ITERATIONS = 100;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NOT_STARTED = Long.MIN_VALUE;

    private final NodeRuntime runtime;
    private final ClusterTime time;
    private final long durationNs;
    private final BooleanSupplier condition;
    private final BooleanSupplier shouldYield;
    private final BooleanSupplier timedOut;
    private long targetNs = NOT_STARTED;
    /** Event-loop iterations since the nodes were last quiet or the clock last moved. */
    private int iterations;

    private boolean maySkip;
    private @Nullable IdleSkipper skipper;
    private @Nullable ClientPacer pacer;
    private boolean pacesClients;
    private boolean pausing;
    private @Nullable RuntimeException clientFailure;
    private boolean done;
    private boolean conditionMet;
    private boolean ended;
    private volatile boolean interrupted;

    /**
     * Prepares an advance.
     *
     * @param condition ends the advance early; evaluated at a safepoint
     * @param shouldYield true if another thread is waiting for the safepoint
     * @param timedOut true once the caller's real-time deadline has passed; checked after every iteration
     */
    ClockAdvance(
            NodeRuntime runtime,
            long durationNs,
            BooleanSupplier condition,
            BooleanSupplier shouldYield,
            BooleanSupplier timedOut) {
        this.runtime = runtime;
        this.time = runtime.time();
        this.durationNs = durationNs;
        this.condition = condition;
        this.shouldYield = shouldYield;
        this.timedOut = timedOut;
        this.pacesClients = durationNs > 0; // a client's own thread may settle the nodes
    }

    /** Lets this advance skip idle time if the runtime does, and wait for clients even if its duration is zero. The condition must not depend on cluster time. */
    ClockAdvance skipping() {
        pacesClients = true;
        maySkip = time.skipsIdleTime() && IdleSkipper.isWorthwhile(durationNs);
        return this;
    }

    /** Lets the real clients that follow the clock catch up, if the advance has yielded for them. Not at a safepoint. */
    void awaitClients() {
        if (pausing && pacer != null) {
            pausing = false;
            try {
                pacer.pause();
            } catch (InterruptedException _) {
                Thread.currentThread().interrupt();
                interrupted = true;
            } catch (RuntimeException e) {
                clientFailure = e; // thrown once the advance has ended, which restarts the clock
                done = true;
            }
        }
        if (ended && clientFailure != null) {
            throw clientFailure;
        }
    }

    boolean reachedTarget() {
        return time.nowNs() >= targetNs;
    }

    boolean hasEnded() {
        return ended;
    }

    boolean conditionMet() {
        return conditionMet;
    }

    boolean wasInterrupted() {
        return interrupted;
    }

    @Override
    public void onInterrupt() {
        interrupted = true;
    }

    /** Continues until the advance ends or has to yield. */
    @Override
    public void run() {
        if (targetNs == NOT_STARTED) {
            if (maySkip) {
                ClockRange.check(runtime, durationNs);
            }
            time.beginAdvance();
            targetNs = saturatedAdd(time.nowNs(), durationNs);
            skipper = maySkip ? new IdleSkipper(new IdleState(runtime), time.nowNs(), targetNs) : null;
        } else if (skipper != null) {
            skipper.onYield();
        }
        boolean yielded = false;
        try {
            while (!done && !interrupted && !yielded) {
                step();
                yielded = !done && (pausing || shouldYield.getAsBoolean());
            }
        } finally {
            if (!yielded) {
                ended = true;
                time.endAdvance();
            }
        }
    }

    private void step() {
        int maxIterations = durationNs == 0 ? MAX_SETTLE_ITERATIONS : MAX_ITERATIONS_PER_INSTANT;
        boolean idle = settle(maxIterations);
        if (timedOut.getAsBoolean()) {
            conditionMet = condition.getAsBoolean();
            done = true;
            return;
        }
        if (!idle && iterations < maxIterations) {
            return; // another thread needs the safepoint; this instant continues afterwards
        }
        iterations = 0;
        if (durationNs > 0 && idle && runtime.awaitBackgroundTasks()) {
            return; // handle the results of background tasks at this instant
        }
        if (mustPauseForClients()) {
            pausing = true;
            return;
        }
        if (condition.getAsBoolean()) {
            conditionMet = true;
            done = true;
            return;
        }
        long nowNs = time.nowNs();
        if (idle && skipper != null && skipper.trySkip(nowNs)) {
            return;
        }
        long nextNs = idle ? nextDeadlineNs() : nowNs + NANOS_PER_MILLI;
        if (nextNs <= targetNs && nextNs != TimerHeap.NONE) {
            time.jumpTo(nextNs);
        } else if (nowNs >= targetNs) {
            done = true;
        } else {
            time.jumpTo(targetNs);
        }
    }

    private boolean mustPauseForClients() {
        PacedClients clients = time.clients;
        if (pacer == null && clients != null && pacesClients) {
            pacer = new ClientPacer(runtime, clients, () -> timedOut.getAsBoolean() || runtime.isClosed());
        }
        return pacer != null && pacer.mustPause(time.nowNs());
    }

    /** Runs all work that is due now. Returns true if the loops became idle. */
    private boolean settle(int maxIterations) {
        for (EventLoop loop : runtime.loops()) {
            loop.pollSockets();
        }
        while (iterations < maxIterations) {
            int work = 0;
            for (EventLoop loop : runtime.loops()) {
                work += loop.runIteration();
                if (loop.isLowOnMemory()) {
                    MemoryReserve.backOff(); // other threads may free memory meanwhile
                }
            }
            if (work == 0) {
                return true;
            }
            runtime.onIteration();
            iterations++;
            if (interrupted || timedOut.getAsBoolean() || shouldYield.getAsBoolean()) {
                break;
            }
        }
        return false;
    }

    private long nextDeadlineNs() {
        long nextNs = pacer == null ? TimerHeap.NONE : pacer.nextDeadlineNs();
        for (EventLoop loop : runtime.loops()) {
            nextNs = Math.min(nextNs, loop.nextDeadlineNs());
        }
        return nextNs;
    }

    private static long saturatedAdd(long a, long b) {
        long sum = a + b;
        return sum < 0 ? Long.MAX_VALUE - 1 : sum;
    }
}
