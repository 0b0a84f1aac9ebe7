package io.clusterjar.agent.internal.process;

/**
 * Counts what a task does without blocking. A task that polls sleeps for increasing periods, so that virtual time
 * passes. A task that only loops fails the run. Neither class loading nor a loaded machine adds to the counts.
 */
public final class Pacing {
    private static final int FREE_POLLS = 64;
    /** High enough that ordinary code, such as the start of a framework, does not reach it. */
    private static final int FREE_CLOCK_READS = 100_000;

    private static final int CLOCK_READS_PER_YIELD = 100;
    private static final long MIN_YIELD_NS = 1_000;
    private static final long MAX_YIELD_NS = 1_000_000;

    /** The round trip of a fast network, which each write costs once a process has used up its free writes. */
    private static final long WRITE_NS = 250_000;

    private static final int FREE_WRITES = 4_000;

    /** The time until which the writes of all threads keep a process busy. */
    private static final class Writes {
        long busyUntilNs = Long.MIN_VALUE;
    }

    private final Task task;
    private int loopIterationsLeft;
    private int emptyPolls;
    private int clockReads;
    private long yieldNs = MIN_YIELD_NS;

    Pacing(Task task) {
        this.task = task;
    }

    void onResume(boolean yielded) {
        loopIterationsLeft = task.process().scheduler().limits().loopIterations();
        if (!yielded) {
            emptyPolls = 0;
            clockReads = 0;
            yieldNs = MIN_YIELD_NS;
        }
    }

    /**
     * Returns true if loops should be counted. That would slow down tight loops, so it begins only when some task has
     * kept control for one poll of the watchdog. Any thread may call this method.
     */
    public static boolean countsLoops() {
        return TaskLookup.hasSuspects();
    }

    /**
     * Counts a write to a socket. Many concurrent requests that retry without a delay would otherwise make a virtual
     * second take minutes.
     */
    public void onWrite() {
        long nowNs = task.process().scheduler().nowNs();
        writes().busyUntilNs = Math.max(busyUntilNs(), nowNs - FREE_WRITES * WRITE_NS) + WRITE_NS;
    }

    /** Returns the earliest time at which the task learns of input. */
    long busyUntilNs() {
        return writes().busyUntilNs;
    }

    private Writes writes() {
        return task.process().attachment(Writes.class, _ -> new Writes());
    }

    /** Counts one backward jump in application code. */
    public void onLoopIteration() {
        if (--loopIterationsLeft < 0) {
            throw task.fail("is spinning: it ran more than "
                    + task.process().scheduler().limits().loopIterations()
                    + " loop iterations without blocking, so no other thread can run. Block in the loop, or call"
                    + " Thread.onSpinWait()");
        }
    }

    void onEmptyPoll() {
        if (emptyPolls < FREE_POLLS) {
            emptyPolls++;
        } else {
            letTimePass();
        }
    }

    /** Counts one read of a clock. */
    public void onClockRead() {
        if (++clockReads > FREE_CLOCK_READS) {
            clockReads -= CLOCK_READS_PER_YIELD;
            letTimePass();
        }
    }

    /** Lets the other threads run. Each call since the last real wait takes twice as long, up to a millisecond. */
    public void letTimePass() {
        long delayNs = yieldNs;
        yieldNs = Math.min(2 * yieldNs, MAX_YIELD_NS);
        task.yieldUntil(task.process().scheduler().deadlineNs(delayNs));
    }
}
