package io.clusterjar.engine.core;

import io.clusterjar.engine.port.time.Timers;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Client pauses. Each purpose has its own deadline, and the strictest active mode applies. Keys do not expire during a
 * pause.
 */
public final class Pauses {
    public enum Purpose {
        /** {@code CLIENT PAUSE}. */
        CLIENT_COMMAND,
        /** A manual failover, which needs a stable replication offset. */
        FAILOVER,
        /** {@code MIGRATE}, whose keys must not change until the target replies. */
        MIGRATE,
        /** {@code SHUTDOWN}, while the replicas catch up. */
        SHUTDOWN,
        /** The handoff of an atomic slot migration. */
        SLOT_HANDOFF,
        /** The master of an edge site, until it is known to have every confirmed write. */
        SITE,
        /** A master of an edge site, until all masters are ready for the snapshots of a backup. */
        BACKUP,
        /** An edge node whose data a restore replaces. */
        RESTORE,
        /** An edge master whose running AOF rewrite needs all the space that is left. */
        DISK_SPACE
    }

    public enum Mode {
        /** Commands that write or are propagated. */
        WRITE,
        ALL
    }

    private final long[] untilMs = new long[Purpose.values().length];
    private final long[] sinceMs = new long[Purpose.values().length];
    private final Mode[] modes = new Mode[Purpose.values().length];

    interface Listener {
        /** Resumes the paused clients. */
        void onPauseEnded();
    }

    private final NodeTime time;
    private final Timers timers;
    private final CommandChecks checks;
    private final Listener listener;
    private boolean idle = true;
    private boolean deletionsSuspended;
    private long clientPauses;
    private Timers.@Nullable Timer timer;

    /**
     * Creates an instance without active pauses.
     *
     * @param checks refreshed when a pause starts or ends
     */
    Pauses(NodeTime time, Timers timers, CommandChecks checks, Listener listener) {
        this.time = time;
        this.timers = timers;
        this.checks = checks;
        this.listener = listener;
        Arrays.fill(modes, Mode.WRITE);
    }

    /**
     * Pauses clients for the duration or until {@link #end}. If a pause of this purpose is active, the later deadline
     * and the stricter mode apply.
     */
    public void begin(Purpose purpose, long durationMs, Mode mode) {
        long nowMs = time.monotonicMs();
        long passedMs = time.passedMs();
        long startMs = durationMs > 0 ? nowMs : passedMs; // an empty pause is over at once
        long until = durationMs > Long.MAX_VALUE - 1 - startMs ? Long.MAX_VALUE : startMs + durationMs;
        int i = purpose.ordinal();
        boolean active = untilMs[i] > passedMs;
        modes[i] = active && modes[i] == Mode.ALL ? Mode.ALL : mode;
        sinceMs[i] = active ? sinceMs[i] : nowMs;
        untilMs[i] = active ? Math.max(untilMs[i], until) : until;
        clientPauses += purpose == Purpose.CLIENT_COMMAND ? 1 : 0;
        schedule();
    }

    /** Returns the number of {@code CLIENT PAUSE} commands so far. */
    public long clientPauses() {
        return clientPauses;
    }

    public void end(Purpose purpose) {
        untilMs[purpose.ordinal()] = 0;
        listener.onPauseEnded();
        schedule();
    }

    /** Ends all pauses when the node is reset. */
    public void endAll() {
        Arrays.fill(untilMs, 0);
        listener.onPauseEnded();
        schedule();
    }

    private void schedule() {
        stop();
        long next = nextEndMs();
        idle = next == 0;
        checks.refresh();
        if (next > 0 && next < Long.MAX_VALUE) {
            timer = timers.after(time.delayUntilMs(next), () -> {
                listener.onPauseEnded();
                schedule();
            });
        }
    }

    /** Cancels the expiry timer. */
    void stop() {
        Timers.cancel(timer);
        timer = null;
    }

    /** Returns true if no pause is scheduled, without reading the clock. */
    boolean isIdle() {
        return idle;
    }

    public boolean isActive() {
        if (idle) {
            return false;
        }
        long passedMs = time.passedMs();
        for (long until : untilMs) {
            if (until > passedMs) {
                return true;
            }
        }
        return false;
    }

    /** Stops or continues expiry and eviction, without pausing any client. */
    public void suspendDeletions(boolean suspended) {
        deletionsSuspended = suspended;
    }

    /** Returns true while keys are not evicted, and expired ones are only hidden. */
    boolean stopsDeletions() {
        return deletionsSuspended || isActive();
    }

    public boolean isActive(Purpose purpose) {
        return !idle && untilMs[purpose.ordinal()] > time.passedMs();
    }

    /** Returns true during a pause in which the replication offset must not advance, so that replicas can catch up. */
    public boolean stopsStream() {
        return isActive(Purpose.FAILOVER) || isActive(Purpose.SHUTDOWN) || isActive(Purpose.CLIENT_COMMAND);
    }

    /** Returns the time for which the pause of a purpose has lasted, or -1 if it is not active. */
    public long elapsedMs(Purpose purpose) {
        return isActive(purpose) ? time.monotonicMs() - sinceMs[purpose.ordinal()] : -1;
    }

    /** Returns true if an active pause applies to such a command. */
    public boolean blocks(boolean mayReplicate) {
        if (idle) {
            return false;
        }
        long passedMs = time.passedMs();
        for (int i = 0; i < untilMs.length; i++) {
            if (untilMs[i] > passedMs && (mayReplicate || modes[i] == Mode.ALL)) {
                return true;
            }
        }
        return false;
    }

    /**
     * Returns the earliest deadline, or 0 if no pause is active. Clears those that have passed, which would otherwise
     * apply again if the clock resumed ticking within their millisecond.
     */
    private long nextEndMs() {
        long passedMs = time.passedMs();
        long next = 0;
        for (int i = 0; i < untilMs.length; i++) {
            if (untilMs[i] <= passedMs) {
                untilMs[i] = 0;
            } else if (next == 0 || untilMs[i] < next) {
                next = untilMs[i];
            }
        }
        return next;
    }
}
