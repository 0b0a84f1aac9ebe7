package io.clusterjar.engine;

import io.clusterjar.command.CommandFlag;
import org.jspecify.annotations.Nullable;

/** The check for client pauses. It runs last, so that a request that would be rejected does not wait. */
final class PauseCheck implements Check {
    private static final Refusal CANNOT_WAIT =
            Refusal.of("ERR clients are paused, and a call without a client connection cannot wait");

    private final Pauses pauses;

    PauseCheck(Pauses pauses) {
        this.pauses = pauses;
    }

    @Override
    public int concerns() {
        return pauses.none() ? NONE : ALL;
    }

    @Override
    public @Nullable Refusal judge(Request request) {
        boolean mayReplicate = request.hasAny(CommandFlag.WRITE | CommandFlag.MAY_REPLICATE);
        Caller caller = request.caller();
        if (caller.looksOn() || !pauses.holds(mayReplicate)) {
            return null;
        }
        if (caller.canWait()) {
            return Refusal.LATER;
        }
        return mayReplicate ? CANNOT_WAIT : null; // a read is harmless
    }
}
