package io.clusterjar.election;

import org.jspecify.annotations.Nullable;

/**
 * The state of a {@code CLUSTER FAILOVER} on either side. The replica asks its master to pause writes, the master
 * reports its offset, and the replica starts an election when it has reached that offset. No write is lost.
 */
public final class ManualFailover {
    public static final long TIMEOUT_MS = 5000;

    private static final int PAUSE_FACTOR = 2;
    private static final long UNKNOWN = -1;

    private final ElectionFacts facts;
    private final ElectionActions actions;
    private final ElectionTrace trace;
    private long endMs;
    private @Nullable String replica;
    private long masterOffset = UNKNOWN;
    private boolean ready;

    public ManualFailover(ElectionFacts facts, ElectionActions actions, ElectionTrace trace) {
        this.facts = facts;
        this.actions = actions;
        this.trace = trace;
    }

    /** Returns true if a manual failover is in progress, as master or replica. */
    public boolean active() {
        return endMs != 0;
    }

    /** Returns true if this replica may start the election. */
    public boolean ready() {
        return endMs != 0 && ready;
    }

    /** Returns the ID of the replica that asked this master to pause, or null. */
    public @Nullable String replica() {
        return replica;
    }

    /** Starts a failover on a replica. With {@code force}, the master is not contacted. */
    public void onCommand(boolean force, long nowMs) {
        reset();
        endMs = nowMs + TIMEOUT_MS;
        trace.onManualFailover(force ? "forced" : "requested");
        if (force) {
            ready = true;
            actions.lookAgain();
        } else {
            actions.requestPause();
        }
    }

    /** Handles {@code CLUSTER FAILOVER TAKEOVER}, which cancels any failover in progress. */
    public void onTakeOver() {
        reset();
        trace.onTakenOver();
    }

    /** Handles a replica's request that this master pause. */
    public void onRequest(String from, long nowMs) {
        reset();
        endMs = nowMs + TIMEOUT_MS;
        replica = from;
        actions.pauseWriters(nowMs + TIMEOUT_MS * PAUSE_FACTOR);
        trace.onManualFailover("paused for " + from);
    }

    /** Records the offset that the paused master reported to this replica. */
    public void onMasterOffset(long offset) {
        if (endMs != 0 && masterOffset == UNKNOWN && !ready) {
            masterOffset = offset;
            trace.onManualFailover("master paused at offset " + offset);
            actions.lookAgain();
        }
    }

    /** Marks this replica as ready if it has reached the master's offset. */
    public void check() {
        if (endMs == 0 || ready || masterOffset == UNKNOWN) {
            return;
        }
        if (masterOffset == facts.offset()) {
            ready = true;
            trace.onManualFailover("in sync");
            actions.lookAgain();
        }
    }

    /** Aborts the failover if it has timed out. */
    public void onCron(long nowMs) {
        if (endMs != 0 && endMs < nowMs) {
            trace.onManualFailover("timed out");
            reset();
        }
    }

    /** Clears the state and resumes writes on a paused master. */
    public void reset() {
        if (replica != null) {
            actions.resumeWriters();
        }
        endMs = 0;
        ready = false;
        replica = null;
        masterOffset = UNKNOWN;
    }
}
