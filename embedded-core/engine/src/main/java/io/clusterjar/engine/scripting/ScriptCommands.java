package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandDefinition;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Help;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.protocol.Args;

/** Dispatches the {@code EVAL} family and {@code SCRIPT}. */
final class ScriptCommands {
    private final ScriptRuntime scripts;

    ScriptCommands(ScriptRuntime scripts) {
        this.scripts = scripts;
    }

    private static boolean isEvalSha(CommandDefinition definition) {
        return definition == ScriptCommand.EVALSHA || definition == ScriptCommand.EVALSHA_RO;
    }

    int flags(CommandDefinition definition, Args args, int commandFlags) {
        return scripts.flags(args, isEvalSha(definition), commandFlags);
    }

    CallOutcome run(CommandDefinition definition, Call call) {
        return switch ((ScriptCommand) definition) {
            case EVAL, EVALSHA -> scripts.eval(EngineCall.of(call), isEvalSha(definition), false);
            case EVAL_RO, EVALSHA_RO -> scripts.eval(EngineCall.of(call), isEvalSha(definition), true);
            case SCRIPT, SCRIPT_HELP -> Help.reply(call, "SCRIPT");
            case SCRIPT_LOAD ->
                call.reply().bulk(scripts.load(call.args(), 2, false).name());
            case SCRIPT_SHOW -> scripts.show(call);
            case SCRIPT_EXISTS -> exists(call);
            case SCRIPT_FLUSH -> flush(call);
            case SCRIPT_KILL -> kill(call);
            case SCRIPT_DEBUG -> scripts.debugger().setMode(EngineCall.of(call));
        };
    }

    private CallOutcome exists(Call call) {
        call.reply().array(call.args().count() - 2L);
        for (int i = 2; i < call.args().count(); i++) {
            call.reply().integer(scripts.cache().findBySha(call.args(), i) != null);
        }
        return call.reply().done();
    }

    private CallOutcome flush(Call call) {
        Args args = call.args();
        if (args.count() > 3 || args.count() == 3 && !args.is(2, "sync") && !args.is(2, "async")) {
            throw new CommandError("ERR SCRIPT FLUSH only support SYNC|ASYNC option");
        }
        scripts.flush();
        return call.reply().ok();
    }

    private CallOutcome kill(Call call) {
        scripts.runner().kill(true);
        return call.reply().ok();
    }
}
