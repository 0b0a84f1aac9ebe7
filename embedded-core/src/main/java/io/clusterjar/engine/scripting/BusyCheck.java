package io.clusterjar.engine.scripting;

import io.clusterjar.command.CommandFlag;
import io.clusterjar.engine.Check;
import io.clusterjar.engine.Refusal;
import io.clusterjar.engine.Request;
import org.jspecify.annotations.Nullable;

/**
 * Blocks other clients while a script is running. Their requests are deferred at first. After
 * {@code busy-reply-threshold} they get {@code BUSY}, except for the commands that can end the script.
 */
record BusyCheck(ScriptRunner runner) implements Check {
    private static final Refusal BY_SCRIPT =
            Refusal.of("BUSY Redis is busy running a script. You can only call SCRIPT KILL or SHUTDOWN NOSAVE.");
    private static final Refusal BY_FUNCTION =
            Refusal.of("BUSY Redis is busy running a script. You can only call FUNCTION KILL or SHUTDOWN NOSAVE.");

    static Refusal refusal(Run run) {
        return run.isEval ? BY_SCRIPT : BY_FUNCTION;
    }

    @Override
    public int concerns() {
        return runner.isPaused() ? ALL : NONE;
    }

    @Override
    public @Nullable Refusal judge(Request request) {
        Run run = runner.current();
        if (run == null) {
            return null;
        } else if (!run.isSlow) {
            return Refusal.later(request, refusal(run));
        }
        return request.command().has(CommandFlag.ALLOW_BUSY) ? null : refusal(run);
    }
}
