package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import io.clusterjar.engine.profile.VersionedError;
import org.jspecify.annotations.Nullable;

/**
 * Blocks other clients while a script is running. Their requests are deferred at first. After
 * {@code busy-reply-threshold} they get {@code BUSY}, except for the commands that can end the script.
 */
record BusyCheck(ScriptRunner runner) implements CommandCheck {
    static Rejection rejection(ScriptRun run) {
        return Rejection.of(run.rules.profile.text(VersionedError.BUSY_SCRIPT) + " You can only call "
                + (run.isEval ? "SCRIPT" : "FUNCTION") + " KILL or SHUTDOWN NOSAVE.");
    }

    @Override
    public int flagMask() {
        return runner.isPaused() ? ALL : NONE;
    }

    @Override
    public @Nullable Rejection check(Request request) {
        ScriptRun run = runner.current();
        if (run == null) {
            return null;
        } else if (!run.isBusy) {
            return Rejection.postpone(request, rejection(run));
        }
        return request.command().has(CommandFlag.ALLOW_BUSY) ? null : rejection(run);
    }
}
