package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Command;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.Rejection;
import org.jspecify.annotations.Nullable;

/** The conditions that a script must meet before it starts. {@link ScriptRules} checks the commands that it calls. */
final class ScriptChecks {
    private final NodeEnvironment env;
    private final CommandTable commands;
    private final NestedCalls nestedCalls;
    private @Nullable Command getCommand;

    ScriptChecks(NodeEnvironment env, CommandTable commands, NestedCalls nestedCalls) {
        this.env = env;
        this.commands = commands;
        this.nestedCalls = nestedCalls;
    }

    void checkFlags(CompiledScript script, boolean readOnly) {
        if (script.has(ScriptFlag.EVAL_COMPAT_MODE)) {
            return;
        }
        if (script.has(ScriptFlag.NO_CLUSTER) && env.clusterEnabled()) {
            throw new CommandError("ERR Can not run script on cluster, 'no-cluster' flag is set.");
        } else if (readOnly && !script.has(ScriptFlag.NO_WRITES)) {
            throw new CommandError("ERR Can not execute a script with write flag using *_ro command.");
        }
    }

    /** Rejects a script without a shebang on a stale replica, using the same check as for {@code GET}. */
    void checkStaleness(CompiledScript script, Caller caller, EngineCall call) {
        Command get = getCommand;
        if (get == null) {
            get = commands.findOriginal("get");
            getCommand = get;
        }
        if (script.has(ScriptFlag.EVAL_COMPAT_MODE) && get != null && nestedCalls.needsChecks(caller, get)) {
            Rejection rejection = nestedCalls.check(CommandCheck.Stage.STALENESS, caller, get, call.args());
            if (rejection != null) {
                throw new CommandError(rejection.text());
            }
        }
    }
}
