package io.clusterjar.engine.scripting;

import io.clusterjar.engine.port.time.Processor;
import io.clusterjar.lua.ScriptAbortedException;

/**
 * Measures the work of one script, and decides how long its slices are and how much cluster time may pass between them.
 *
 * <p>Work is real time spent in the script. In virtual time it is estimated from instructions and calls, so that it is
 * deterministic. For the first {@link #STUCK_NS} of work, cluster time passes no faster than real time (in virtual
 * time, not at all): a test that advances the clock does not make an ordinary script look slow. After that the script
 * counts as stuck, and the clock is free to run ahead of it.
 */
final class ScriptPacing {
    /** Estimated duration of the 10,000 jumps and calls between two checks of the interpreter. */
    private static final long STEPS_NS = 100_000;

    private static final long CALL_NS = 1_000;
    private static final long REPLY_BYTE_NS = 10;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private static final long STUCK_NS = 2_000_000_000;
    private static final long SLICE_NS = 20_000_000;
    private static final long STUCK_SLICE_NS = 1_000_000;
    /** The most work that one slice counts for in real time, because a stall of the JVM can stretch it. */
    private static final long MAX_SLICE_WORK_NS = 400_000_000;
    /** The most work where a script cannot pause: in a transaction, an in-process call, a coroutine or a callback. */
    static final long UNPAUSED_LIMIT_NS = 5_000_000_000L;

    /** The same for a script that has written on a production node. */
    private static final long WRITTEN_LIMIT_NS = 300_000_000_000L;

    /** The time between two checks that always counts as work. More counts only if the previous interval was as long. */
    private static final long MAX_CHECK_WORK_NS = 50_000_000;

    private static final long MIN_STUCK_DELAY_MS = 10;
    /** The delay between slices of a stuck script is its age divided by this, so an hour takes some 200 slices. */
    private static final int AGE_PER_DELAY = 20;

    private final Processor processor;
    private long estimatedNs;
    private long workNs;
    private long allSlicesNs;
    private long sliceStartNs;
    private long sliceBudgetNs;
    private long lastSliceNs;
    private long unpausedWorkNs;
    private long checkedNs;
    private long lastIntervalNs;

    ScriptPacing(Processor processor) {
        this.processor = processor;
    }

    /** Resets the measured work when the debugger resumes the script. */
    void restart() {
        workNs = 0;
        allSlicesNs = 0;
    }

    void beginSlice() {
        processor.limitClockSpeed(!isStuck());
        sliceBudgetNs = isStuck() ? STUCK_SLICE_NS : processor.isRealTime() ? SLICE_NS : STUCK_NS;
        sliceStartNs = nowNs();
        checkedNs = sliceStartNs;
        unpausedWorkNs = 0;
        lastIntervalNs = 0;
    }

    /** Ends a slice after which the script pauses. */
    void endSlice() {
        lastSliceNs = sliceNs();
        allSlicesNs += lastSliceNs;
        workNs += processor.isRealTime() ? Math.min(lastSliceNs, MAX_SLICE_WORK_NS) : lastSliceNs;
    }

    /** Releases the clock, because the script has ended or is stopped in the debugger. */
    void release() {
        processor.limitClockSpeed(false);
    }

    void countSteps() {
        estimatedNs += STEPS_NS;
    }

    void countCall(int replyBytes) {
        estimatedNs += CALL_NS + replyBytes * REPLY_BYTE_NS;
    }

    boolean isSliceOver() {
        return sliceNs() >= sliceBudgetNs;
    }

    boolean isStuck() {
        return workNs >= STUCK_NS;
    }

    /** Returns true if the script is stuck and has run for {@code thresholdMs} of real time. */
    boolean hasRunInRealTimeFor(long thresholdMs) {
        return processor.isRealTime() && isStuck() && allSlicesNs / NANOS_PER_MILLI >= thresholdMs;
    }

    /** Returns how much cluster time may pass before the next slice of a script that started {@code ageMs} ago. */
    long delayMs(long ageMs) {
        return isStuck() ? Math.max(MIN_STUCK_DELAY_MS, ageMs / AGE_PER_DELAY) : lastSliceNs / NANOS_PER_MILLI;
    }

    /**
     * Stops a script that has blocked its event loop for too long. A debugger or a frozen process adds little work.
     *
     * @param canPause whether the script can pause once it has left its coroutine or callback
     * @param mustFinish true if only a restart of the node can undo the script's writes
     */
    void checkUnpausedLimit(boolean canPause, boolean mustFinish) {
        if (processor.isRealTime()) {
            long intervalNs = nowNs() - checkedNs;
            checkedNs += intervalNs;
            unpausedWorkNs += Math.min(intervalNs, Math.max(MAX_CHECK_WORK_NS, lastIntervalNs));
            lastIntervalNs = intervalNs;
            if (unpausedWorkNs >= (mustFinish ? WRITTEN_LIMIT_NS : UNPAUSED_LIMIT_NS)) {
                throw new ScriptAbortedException(
                        "Script stopped: it exceeded the time limit in a context where it can't be paused.");
            }
        } else if (sliceNs() > (canPause ? 2 * STUCK_NS : STUCK_NS)) {
            throw new ScriptAbortedException("Script stopped: it exceeded the execution limit of virtual time.");
        }
    }

    private long sliceNs() {
        return nowNs() - sliceStartNs;
    }

    private long nowNs() {
        return processor.isRealTime() ? processor.realNs() : estimatedNs;
    }
}
