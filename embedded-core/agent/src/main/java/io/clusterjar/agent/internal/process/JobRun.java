package io.clusterjar.agent.internal.process;

import io.clusterjar.internal.simulation.app.AppCall;
import org.jspecify.annotations.Nullable;

/** One run of a job, as {@link JobDelays} has planned it. Used only by the thread that has control. */
final class JobRun {
    /** A longer wait is taken as idleness, and not as a call. */
    private static final long MAX_CALL_NS = 50_000_000;

    /** Computation takes no time, except in a thread that polls or reads the clock in a loop. */
    private static final long MAX_COMPUTATION_NS = 50_000;

    final String pool;
    final long startNs;
    final long resumeNs;
    private final long heldWait;
    private long waits;
    private long calls;
    private long activeNs;
    private @Nullable AppCall lastCall;

    /** After its wait number {@code heldWait}, if any, the job is held until {@code resumeNs}. */
    JobRun(String pool, long startNs, long heldWait, long resumeNs) {
        this.pool = pool;
        this.startNs = startNs;
        this.heldWait = heldWait;
        this.resumeNs = resumeNs;
        this.activeNs = startNs;
    }

    /** Returns how often the job has blocked for a reply, which includes handshakes. */
    long waits() {
        return waits;
    }

    long calls() {
        return calls;
    }

    boolean isOver(long nowNs) {
        return nowNs - activeNs >= MAX_CALL_NS && (lastCall == null || nowNs - lastCall.lastActiveNs() >= MAX_CALL_NS);
    }

    /** Counts a wait that ends now, if it can have been for a reply. Returns true if the job must be held. */
    boolean countWait(long sinceNs, long nowNs) {
        if (sinceNs < startNs || nowNs == sinceNs || nowNs - sinceNs >= MAX_CALL_NS) {
            return false;
        }
        activeNs = nowNs;
        return ++waits == heldWait && resumeNs > nowNs;
    }

    /**
     * Counts a call of the instance, and returns true, if it directly follows the job's last step. The thread is no
     * evidence, because Lettuce and Redisson send from their own. During a request, only a first call is counted.
     */
    boolean countCall(AppCall call, long nowNs, boolean inRequest) {
        long idleNs = nowNs - activeNs;
        boolean follows = calls == 0 ? idleNs < MAX_COMPUTATION_NS : !isOver(nowNs) && !inRequest;
        if (idleNs < 0 || !follows) {
            return false;
        }
        lastCall = call;
        calls++;
        return true;
    }
}
