package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import org.jspecify.annotations.Nullable;

/** The check for client pauses. It runs late, so that a request that would be rejected does not wait. */
final class PauseCheck implements CommandCheck {
    private static final Rejection CANNOT_WAIT =
            Rejection.of("ERR clients are paused, and a call without a client connection cannot wait");

    private final Pauses pauses;
    private final boolean readsUseStream;

    PauseCheck(Pauses pauses, boolean readsUseStream) {
        this.readsUseStream = readsUseStream;
        this.pauses = pauses;
    }

    @Override
    public int flagMask() {
        return pauses.isIdle() ? NONE : ALL;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        boolean mayReplicate = request.hasAny(CommandFlag.WRITE | CommandFlag.MAY_REPLICATE);
        Caller caller = request.caller();
        if (caller.isReplicaOrMonitor() || !pauses.blocks(mayReplicate || needsStream(request))) {
            return null;
        }
        if (caller.canBlock()) {
            return Rejection.POSTPONED;
        }
        return mayReplicate ? CANNOT_WAIT : null; // a read is harmless
    }

    /** A confirmed read waits like a write. After a handover it then gets a redirect instead of a closed connection. */
    private boolean needsStream(Request request) {
        return readsUseStream && pauses.stopsStream() && HeldReplies.usesData(request.command());
    }
}
