package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Continuation;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.KeyspaceFork;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.lua.library.MathLibrary;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * {@code SCRIPT DEBUG}: the debug mode of each client, and the sessions. By default a session runs on a
 * {@link KeyspaceFork} of the data and its changes are discarded. A synchronous session runs on the node's data and
 * blocks other clients.
 */
final class ScriptDebugger {
    /** A client's debug mode. */
    private static final class DebugMode {
        private boolean enabled;
        private boolean synchronous;
    }

    private final NodeEnvironment env;
    private final CommandTable commands;
    private final NestedCalls nestedCalls;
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
    ScriptDebugger(
            NodeEnvironment env,
            CommandTable commands,
            NestedCalls nestedCalls,
            ScriptRunner runner,
            MathLibrary math) {
        this.env = env;
        this.commands = commands;
        this.nestedCalls = nestedCalls;
        this.runner = runner;
        this.math = math;
    }

    CallOutcome setMode(EngineCall call) {
        Connection client = call.connection();
        if (client.hasPendingOutput()) {
            throw new CommandError("ERR SCRIPT DEBUG must be called outside a pipeline");
        }
        Args args = call.args();
        boolean synchronous = args.is(2, "sync");
        if (!synchronous && !args.is(2, "yes") && !args.is(2, "no")) {
            throw new CommandError("ERR Use SCRIPT DEBUG YES/SYNC/NO");
        }
        DebugMode mode = client.attach(DebugMode.class, DebugMode::new);
        mode.enabled = !args.is(2, "no");
        mode.synchronous = synchronous;
        return call.reply().ok();
    }

    boolean isEnabledFor(Connection client) {
        DebugMode mode = client.attached(DebugMode.class);
        return mode != null && mode.enabled;
    }

    /** Starts a session for the script in {@code call}. */
    CallOutcome startSession(EngineCall call, boolean readOnly) {
        if (!call.mayBlock()) {
            throw new CommandError("ERR a script can't be debugged within a transaction");
        }
        DebugMode mode = call.connection().attach(DebugMode.class, DebugMode::new);
        ScriptRunner sessionRunner = mode.synchronous ? runner : runner.forkedOn(fork(mode));
        LuaSandbox sandbox = new LuaSandbox(
                env,
                commands,
                nestedCalls,
                mode.synchronous ? math : new MathLibrary(math),
                sessionRunner::current,
                false);
        DebugSession session =
                new DebugSession(call.connection(), sandbox, call.args().copy(1), sessionRunner);
        sandbox.lua.setSupervisor(sessionRunner);
        sandbox.lua.setLineListener(session);
        try {
            CompiledScript script =
                    ScriptRuntime.compile(env, sandbox, call.args().copy(1));
            ScriptRuntime.setKeysAndArgv(sandbox, call.args());
            CallOutcome outcome = sessionRunner.debug(call, sandbox, script, readOnly, session);
            if (!mode.synchronous) {
                forks.add(sessionRunner);
                call.connection().onClosed(() -> forks.remove(sessionRunner));
            }
            return outcome;
        } catch (CommandError error) {
            session.end();
            return call.reply().error(error.text());
        }
    }

    private Continuation fork(DebugMode mode) {
        try {
            return nestedCalls.forkKeyspace();
        } catch (CommandError noMemory) {
            mode.enabled = false;
            throw new CommandError("ERR Fork() failed: can't run EVAL in debugging mode: Cannot allocate memory");
        }
    }

    /** Aborts all forked sessions when the node is reset. */
    void reset() {
        List.copyOf(forks).forEach(ScriptRunner::abort);
    }
}
