package io.clusterjar.engine.scripting;

import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.engine.Connection;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.EngineCall;
import io.clusterjar.engine.Fork;
import io.clusterjar.lua.library.MathLibrary;
import io.clusterjar.protocol.Args;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * {@code SCRIPT DEBUG}: which clients want their next script to be debugged, and the sessions that this leads to. As a
 * rule a session has the data for itself ({@link Fork}) and nothing of what it does stays; in a synchronous one it is the
 * node's own script, for whose end all others wait.
 */
final class Debugger {
    /** What a client has asked for. */
    private static final class Wish {
        private boolean debugs;
        private boolean synchronous;
    }

    private final Engine engine;
    private final ScriptRunner runner;
    private final MathLibrary math;
    /** Those that have data of their own. */
    private final Set<ScriptRunner> forks = new LinkedHashSet<>();

    /**
     * None is debugged yet.
     *
     * @param runner runs the node's own scripts
     * @param math has the node's chance
     */
    Debugger(Engine engine, ScriptRunner runner, MathLibrary math) {
        this.engine = engine;
        this.runner = runner;
        this.math = math;
    }

    /** {@code SCRIPT DEBUG}. */
    CallOutcome choose(EngineCall call) {
        Connection client = call.connection();
        if (client.pendingOutput()) {
            throw new CommandError("ERR SCRIPT DEBUG must be called outside a pipeline");
        }
        Args args = call.args();
        boolean synchronous = args.is(2, "sync");
        if (!synchronous && !args.is(2, "yes") && !args.is(2, "no")) {
            throw new CommandError("ERR Use SCRIPT DEBUG YES/SYNC/NO");
        }
        Wish wish = client.attach(Wish.class, Wish::new);
        wish.debugs = !args.is(2, "no");
        wish.synchronous = synchronous;
        return call.reply().ok();
    }

    /** Whether {@code client} wants its scripts to be debugged. */
    boolean isWantedBy(Connection client) {
        Wish wish = client.attached(Wish.class);
        return wish != null && wish.debugs;
    }

    /** Begins a session for the script that {@code call} has sent. */
    CallOutcome begin(EngineCall call, boolean readOnly) {
        if (!call.mayWait()) {
            throw new CommandError("ERR a script can't be debugged within a transaction");
        }
        Wish wish = call.connection().attach(Wish.class, Wish::new);
        ScriptRunner on = wish.synchronous ? runner : new ScriptRunner(engine, fork(wish));
        ScriptMachine machine =
                new ScriptMachine(engine, wish.synchronous ? math : new MathLibrary(math), on::current, false);
        DebugSession session =
                new DebugSession(call.connection(), machine, call.args().copy(1), on);
        machine.lua.watch(on);
        machine.lua.listen(session);
        try {
            Script script = Scripts.compile(engine, machine, call.args().copy(1));
            Scripts.passWords(machine, call.args());
            CallOutcome outcome = on.debug(call, machine, script, readOnly, session);
            if (!wish.synchronous) {
                forks.add(on);
                call.connection().onClosed(() -> forks.remove(on));
            }
            return outcome;
        } catch (CommandError refused) {
            session.end();
            return call.reply().error(refused.text());
        }
    }

    private Fork fork(Wish wish) {
        try {
            return new Fork(engine);
        } catch (CommandError noMemory) {
            wish.debugs = false;
            throw new CommandError("ERR Fork() failed: can't run EVAL in debugging mode: Cannot allocate memory");
        }
    }

    /** Ends all sessions that have data of their own, for the node begins anew. */
    void beginAnew() {
        List.copyOf(forks).forEach(ScriptRunner::abandon);
    }
}
