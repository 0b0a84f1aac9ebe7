package io.clusterjar.engine.cluster.election;

import org.jspecify.annotations.Nullable;

/**
 * The state of a {@code CLUSTER FAILOVER} on either side. The replica asks its master to pause writes, the master
 * reports its offset, and the replica starts an election when it has reached that offset. No write is lost.
 */
public final class ManualFailover {
    public static final long TIMEOUT_MS = 5000;

    private static final int PAUSE_FACTOR = 2;
    private static final long UNKNOWN = -1;

    private final ElectionContext context;
    private final ElectionActions actions;
    private final ElectionTrace trace;
    private long deadlineMs;
    private @Nullable String replica;
    private long masterOffset = UNKNOWN;
    private boolean ready;

    public ManualFailover(ElectionContext context, ElectionActions actions, ElectionTrace trace) {
        this.context = context;
        this.actions = actions;
        this.trace = trace;
    }

    /** Returns true if a manual failover is in progress, as master or replica. */
    public boolean isActive() {
        return deadlineMs != 0;
    }

    /** Returns true if this replica may start the election. */
    public boolean isReady() {
        return deadlineMs != 0 && ready;
    }

    /** Returns the ID of the replica that asked this master to pause, or null. */
    public @Nullable String replica() {
        return replica;
    }

    /** Starts a failover on a replica. With {@code force}, the master is not contacted. */
    public void onCommand(boolean force, long nowMs) {
        reset();
        deadlineMs = nowMs + context.manualTimeoutMs();
        trace.onManualFailover(force ? "forced" : "requested");
        if (force) {
            ready = true;
            actions.scheduleAdvance();
        } else {
            actions.requestPause();
        }
    }

    /** Handles {@code CLUSTER FAILOVER TAKEOVER}, which cancels any failover in progress. */
    public void onTakeover() {
        reset();
        trace.onTakeover();
    }

    /** Handles a replica's request that this master pause. */
    public void onPauseRequest(String from, long nowMs) {
        reset();
        deadlineMs = nowMs + context.manualTimeoutMs();
        replica = from;
        actions.pauseWrites(nowMs + context.manualTimeoutMs() * PAUSE_FACTOR);
        trace.onManualFailover("paused for " + from);
    }

    /** Records the offset that the paused master reported to this replica. */
    public void onMasterOffset(long offset) {
        if (deadlineMs != 0 && masterOffset == UNKNOWN && !ready) {
            masterOffset = offset;
            trace.onManualFailover("master paused at offset " + offset);
            actions.scheduleAdvance();
        }
    }

    /** Marks this replica as ready if it has reached the master's offset. */
    public void checkOffset() {
        if (deadlineMs == 0 || ready || masterOffset == UNKNOWN) {
            return;
        }
        if (masterOffset == context.offset()) {
            ready = true;
            trace.onManualFailover("in sync");
            actions.scheduleAdvance();
        }
    }

    /** Aborts the failover if it has timed out. */
    public void onCron(long nowMs) {
        if (deadlineMs != 0 && deadlineMs < nowMs) {
            trace.onManualFailover(ElectionTrace.MANUAL_FAILOVER_TIMED_OUT);
            reset();
        }
    }

    /** Clears the state and resumes writes on a paused master. */
    public void reset() {
        if (replica != null) {
            actions.resumeWrites();
        }
        deadlineMs = 0;
        ready = false;
        replica = null;
        masterOffset = UNKNOWN;
    }

    /** Follows a clock that was set back. A stall must not extend the deadline beyond the master's write pause. */
    public void onClockShifted(long deltaMs) {
        deadlineMs += deadlineMs == 0 ? 0 : Math.min(0, deltaMs);
    }
}
