package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Rejection;
import io.clusterjar.engine.core.Request;
import org.jspecify.annotations.Nullable;

/**
 * Blocks other clients while a script is running. Their requests are deferred at first. After
 * {@code busy-reply-threshold} they get {@code BUSY}, except for the commands that can end the script.
 */
record BusyCheck(ScriptRunner runner) implements CommandCheck {
    private static final Rejection BY_SCRIPT =
            Rejection.of("BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.");
    private static final Rejection BY_FUNCTION =
            Rejection.of("BUSY Redis is busy running a script. You can only call FUNCTION KILL or SHUTDOWN NOSAVE.");

    static Rejection rejection(ScriptRun run) {
        return run.isEval ? BY_SCRIPT : BY_FUNCTION;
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
