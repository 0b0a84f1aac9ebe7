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
 * {@code SCRIPT DEBUG}: the debug mode of each client, and the sessions. By default a session runs on a {@link Fork} of
 * the data and its changes are discarded. A synchronous session runs on the node's data and blocks other clients.
 */
final class Debugger {
    /** A client's debug mode. */
    private static final class Wish {
        private boolean debugs;
        private boolean synchronous;
    }

    private final Engine engine;
    private final ScriptRunner runner;
    private final MathLibrary math;
    /** Runners of the forked sessions. */
    private final Set<ScriptRunner> forks = new LinkedHashSet<>();

    /**
     * Creates a debugger.
     *
     * @param runner the node's own script runner
     * @param math holds the node's random state
     */
    Debugger(Engine engine, ScriptRunner runner, MathLibrary math) {
        this.engine = engine;
        this.runner = runner;
        this.math = math;
    }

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

    boolean isWantedBy(Connection client) {
        Wish wish = client.attached(Wish.class);
        return wish != null && wish.debugs;
    }

    /** Starts a session for the script in {@code call}. */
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

    /** Aborts all forked sessions when the node is reset. */
    void beginAnew() {
        List.copyOf(forks).forEach(ScriptRunner::abandon);
    }
}
