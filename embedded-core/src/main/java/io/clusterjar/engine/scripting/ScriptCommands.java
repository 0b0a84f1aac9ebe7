package io.clusterjar.engine.scripting;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.command.CommandRow;
import io.clusterjar.command.Help;
import io.clusterjar.engine.EngineCall;
import io.clusterjar.protocol.Args;

/** Dispatches the {@code EVAL} family and {@code SCRIPT}. */
final class ScriptCommands implements CommandGroup {
    private final Scripts scripts;

    ScriptCommands(Scripts scripts) {
        this.scripts = scripts;
    }

    @Override
    public CommandRow[] rows() {
        return ScriptCommand.values();
    }

    private static boolean isNamed(CommandRow row) {
        return row == ScriptCommand.EVALSHA || row == ScriptCommand.EVALSHA_RO;
    }

    @Override
    public int flags(CommandRow row, Args args, int own) {
        return scripts.flags(args, isNamed(row), own);
    }

    @Override
    public CallOutcome run(CommandRow row, Call call) {
        return switch ((ScriptCommand) row) {
            case EVAL, EVALSHA -> scripts.eval(EngineCall.of(call), isNamed(row), false);
            case EVAL_RO, EVALSHA_RO -> scripts.eval(EngineCall.of(call), isNamed(row), true);
            case SCRIPT, SCRIPT_HELP -> Help.reply(call, "SCRIPT");
            case SCRIPT_LOAD -> call.reply().bulk(scripts.load(call.args(), 2).name());
            case SCRIPT_EXISTS -> exist(call);
            case SCRIPT_FLUSH -> flush(call);
            case SCRIPT_KILL -> kill(call);
            case SCRIPT_DEBUG -> scripts.debugger().choose(EngineCall.of(call));
        };
    }

    private CallOutcome exist(Call call) {
        call.reply().array(call.args().count() - 2L);
        for (int i = 2; i < call.args().count(); i++) {
            call.reply().integer(scripts.cache().named(call.args(), i) != null);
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
