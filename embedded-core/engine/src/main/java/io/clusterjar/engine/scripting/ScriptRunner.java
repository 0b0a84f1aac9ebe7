package io.clusterjar.engine.scripting;

import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Continuation;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.KeyspaceFork;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.PropagationPanicException;
import io.clusterjar.engine.port.time.Processor;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.lua.LuaExecution;
import io.clusterjar.lua.ScriptAbortedException;
import io.clusterjar.lua.ScriptSupervisor;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs scripts and functions, one at a time. A long script pauses and continues in later iterations, so that other
 * nodes on the event loop keep running. Meanwhile {@link BusyCheck} blocks this node's clients.
 */
final class ScriptRunner implements ScriptSupervisor, DebugSession.Debuggee {
    /**
     * A script that was denied memory after receiving this much has probably filled the heap itself, so its end frees
     * memory.
     */
    private static final long LARGE_SCRIPT_BYTES = 16 << 20;

    /** Time after which a debugged script is stopped if {@code busy-reply-threshold} is 0. */
    private static final long DEFAULT_THRESHOLD_MS = 5000;

    /** The caller that executes the commands of a client's scripts, attached to its connection. */
    private record ScriptCaller(Caller caller) {}

    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final NodeConditions conditions;
    private final BlockedClients blockedClients;
    private final NestedCalls nestedCalls;
    private final ScriptChecks checks;
    private final Continuation continuation;
    private final Processor processor;
    private final LuaToResp replies = new LuaToResp();
    private @Nullable ScriptRun current;
    private @Nullable LuaSandbox sandbox;
    private boolean paused;
    private Timers.@Nullable Timer nextSlice;

    /** Creates a runner whose paused scripts continue through {@code continuation}. */
    ScriptRunner(
            NodeEnvironment env,
            ExecutionState execution,
            NodeConditions conditions,
            BlockedClients blockedClients,
            NestedCalls nestedCalls,
            ScriptChecks checks,
            Continuation continuation) {
        this.env = env;
        this.execution = execution;
        this.conditions = conditions;
        this.blockedClients = blockedClients;
        this.nestedCalls = nestedCalls;
        this.checks = checks;
        this.continuation = continuation;
        processor = env.timers().processor();
    }

    /** Creates a runner for a forked debug session, which does not block other clients. */
    ScriptRunner forkedOn(Continuation fork) {
        return new ScriptRunner(env, execution, conditions, blockedClients, nestedCalls, checks, fork);
    }

    @Nullable
    ScriptRun current() {
        return current;
    }

    boolean isPaused() {
        return paused;
    }

    // ---- Execution

    /** Runs a script, whose {@code KEYS} and {@code ARGV} are already set, or a function with the given arguments. */
    CallOutcome run(
            EngineCall call,
            LuaSandbox vm,
            CompiledScript script,
            boolean isEval,
            boolean readOnly,
            @Nullable Object... arguments) {
        ScriptRun run = prepare(call, vm, script, isEval, readOnly, arguments);
        if (!runSlice(run, vm)) {
            return suspend(call, run);
        }
        if (run.isErrorCounted()) {
            call.markErrorCounted();
        }
        run.writeReply(replies, call.reply().out());
        return call.reply().done();
    }

    /** Runs a script under a debug session. */
    CallOutcome debug(EngineCall call, LuaSandbox vm, CompiledScript script, boolean readOnly, DebugSession session) {
        ScriptRun run = prepare(call, vm, script, true, readOnly);
        run.session = session;
        call.connection().onClosed(() -> onDebuggerDisconnect(run, session));
        return suspend(call, run);
    }

    private ScriptRun prepare(
            EngineCall call,
            LuaSandbox vm,
            CompiledScript script,
            boolean isEval,
            boolean readOnly,
            @Nullable Object... arguments) {
        checks.checkFlags(script, readOnly);
        Caller caller = scriptCaller(call).caller;
        caller.reset();
        caller.out().version(2);
        checks.checkStaleness(script, caller, call);
        sandbox = vm;
        vm.lua.reset(); // An earlier error may have left frames on the stack.
        ScriptRules rules =
                new ScriptRules(script, readOnly, caller, env, execution, nestedCalls, call.command(), call.args());
        LuaExecution started = vm.lua.start(script.function(), arguments);
        ScriptPacing pacing = new ScriptPacing(processor);
        pacing.beginSlice(); // Limits the clock speed before the start time is read.
        long nowNs = env.clock().monotonicNs();
        ScriptRun run = new ScriptRun(script, isEval, caller, rules, started, pacing, call.mayBlock(), nowNs);
        current = run;
        return run;
    }

    private CallOutcome suspend(EngineCall call, ScriptRun run) {
        continuation.suspend();
        if (!run.isEval) {
            run.request = call.args().detach();
        }
        paused = true;
        if (run.session == null) {
            nestedCalls.setBlocksEvents(true);
        }
        conditions.refresh();
        scheduleSlice(run);
        return call.park(0, null);
    }

    private void scheduleSlice(ScriptRun run) {
        if (nextSlice != null) {
            nextSlice.cancel(); // The previous slice ran ahead of its timer.
        }
        long ageMs = ageMs(run);
        long delayMs = run.killed ? 0 : run.pacing.delayMs(ageMs);
        if (!run.isBusy && thresholdMs() > 0) {
            delayMs = Math.min(delayMs, Math.max(0, thresholdMs() - ageMs));
        }
        nextSlice = processor.nextSlice(delayMs, this::runSlice);
    }

    private long ageMs(ScriptRun run) {
        return (env.clock().monotonicNs() - run.startNs) / 1_000_000;
    }

    private long thresholdMs() {
        return env.config().number(ConfigKey.BUSY_REPLY_THRESHOLD);
    }

    private boolean exceeds(ScriptRun run, long thresholdMs) {
        return thresholdMs > 0 && (ageMs(run) >= thresholdMs || run.pacing.hasRunInRealTimeFor(thresholdMs));
    }

    private ScriptCaller scriptCaller(EngineCall call) {
        Connection client = call.connection();
        ScriptCaller existing = client.attached(ScriptCaller.class);
        if (existing != null) {
            return existing;
        }
        RespWriter out = new RespWriter(env.memory());
        return client.attach(
                ScriptCaller.class, () -> new ScriptCaller(call.caller().nested(out)));
    }

    /** Runs the script until it ends or pauses. Returns true if it ended. */
    private boolean runSlice(ScriptRun run, LuaSandbox vm) {
        boolean ended = true;
        try {
            if (run.killed) {
                throw run.killedError();
            }
            ended = run.execution().resume();
            run.result = LuaCall.first(run.execution().results());
        } catch (LuaError error) {
            run.error = vm.toErrorTable(error.value(), error.position());
        } catch (ScriptAbortedException stopped) {
            if (mustFinish(run)) {
                throw new PropagationPanicException("The script " + run.script.name()
                        + " has written and does not end. The node stops, which discards its writes");
            }
            LuaError.SourcePosition position = vm.lua.position();
            vm.lua.reset();
            run.error = vm.toErrorTable(ErrorTables.of(String.valueOf(stopped.getMessage())), position);
        } catch (OutOfMemoryError oom) { // No Lua error could be raised, so release all of the script's memory.
            vm.lua.reset();
            run.error = vm.toErrorTable(ErrorTables.of("not enough memory"), null);
        } catch (RuntimeException unexpected) {
            if (run.isInCommand) {
                throw unexpected; // The data may be inconsistent, or a test has killed the node.
            }
            LuaError.SourcePosition position = vm.lua.position();
            vm.lua.reset();
            run.error = vm.toErrorTable(
                    ErrorTables.of(LuaSandbox.logInternalError(env.log(), run.script.name(), unexpected)), position);
        } finally {
            if (ended) {
                current = null;
                run.pacing.release();
                if (run.memoryDenied && run.grantedBytes >= LARGE_SCRIPT_BYTES) {
                    env.memory().onReleased();
                }
            } else {
                run.pacing.endSlice();
            }
        }
        return ended;
    }

    // ---- Continuation in later iterations

    private void runSlice() {
        ScriptRun run = current;
        LuaSandbox vm = sandbox;
        if (run == null || vm == null) {
            return;
        }
        DebugSession session = run.session;
        run.pacing.beginSlice();
        continuation.resume(run.client(), () -> {
            refreshTimeIfBusy(run);
            return runSlice(run, vm);
        });
        if (current == null) {
            paused = false;
            if (session == null) {
                nestedCalls.setBlocksEvents(false);
            }
            conditions.refresh();
            nestedCalls.retry();
            if (session != null) {
                session.end();
            }
            blockedClients.resume(
                    run.client(), run.isErrorCounted(), reply -> run.writeReplyAfterPause(replies, reply.out()));
            return;
        }
        if (session != null && session.isStopped()) {
            run.pacing.release();
            session.open();
            return;
        }
        if (session == null && !run.isBusy && exceeds(run, thresholdMs())) {
            run.isBusy = true;
            nestedCalls.setBlocksEvents(false);
            nestedCalls.retry();
        }
        scheduleSlice(run);
    }

    private void refreshTimeIfBusy(ScriptRun run) {
        if (run.session == null && exceeds(run, thresholdMs())) {
            nestedCalls.refreshTime();
        }
    }

    // ---- Support for in-process callers, which cannot be blocked

    /** Returns true if a paused script is deferring other clients and is not yet busy. */
    boolean isDeferringClients() {
        ScriptRun run = current;
        return paused && run != null && !run.isBusy && run.session == null && execution.running() == null;
    }

    /** Runs slices of a paused script until it ends, becomes busy or stuck, or the time limit passes. */
    void drain() {
        ScriptRun run = current;
        if (run != null) {
            long endNs = processor.realNs() + ScriptPacing.UNPAUSED_LIMIT_NS;
            while (current == run && isDeferringClients() && !run.pacing.isStuck() && processor.realNs() - endNs < 0) {
                runSlice();
            }
        }
    }

    // ---- Debugging

    @Override
    public void resume() {
        ScriptRun run = current;
        if (run != null) {
            run.startNs = env.clock().monotonicNs();
            run.pacing.restart();
            continuation.advanceTime();
            scheduleSlice(run);
        }
    }

    @Override
    public void runInContext(Runnable task) {
        ScriptRun run = Objects.requireNonNull(current);
        run.pacing.beginSlice();
        try {
            continuation.resume(run.client(), () -> {
                task.run();
                return false;
            });
        } finally {
            run.pacing.release();
        }
    }

    /** Handles a debugging client's disconnect. A forked script is discarded; a synchronous one runs to its end. */
    private void onDebuggerDisconnect(ScriptRun run, DebugSession session) {
        if (current != run) {
            return;
        } else if (continuation instanceof KeyspaceFork) {
            current = null;
            run.pacing.release();
        } else {
            session.detach();
        }
    }

    /** Returns true if a debugged script must stop here, in the middle of a line. */
    private boolean isInterrupted(ScriptRun run, DebugSession session) {
        session.onResume();
        boolean tooLong = exceeds(run, thresholdMs() > 0 ? thresholdMs() : DEFAULT_THRESHOLD_MS);
        if (tooLong && session.isDetached()) {
            throw new ScriptAbortedException("timeout during Lua debugging with client closing connection");
        } else if (tooLong || session.isStepping()) {
            session.interrupt();
            return true;
        }
        return false;
    }

    /** Implements {@code SCRIPT KILL} and {@code FUNCTION KILL}. */
    void kill(boolean isEval) {
        ScriptRun run = current;
        if (run == null || !paused) {
            throw new CommandError("NOTBUSY No scripts in execution right now.");
        } else if (run.rules.hasWritten()) {
            throw new CommandError("UNKILLABLE Sorry the script already executed write commands against the dataset. "
                    + "You can either wait the script termination or kill the server in a hard way using the SHUTDOWN "
                    + "NOSAVE command.");
        } else if (run.isEval != isEval) {
            throw new CommandError(BusyCheck.rejection(run).text());
        }
        run.killed = true;
        scheduleSlice(run);
    }

    /**
     * Runs a paused script to its end, within a time limit. A script without writes is killed, and a debugged one is
     * left stopped.
     */
    void finish() {
        long endNs = processor.realNs() + ScriptPacing.UNPAUSED_LIMIT_NS;
        for (ScriptRun run = current; paused && run != null && run.session == null; run = current) {
            run.killed |= !run.rules.hasWritten();
            runSlice();
            if (!processor.isRealTime() || processor.realNs() - endNs >= 0) {
                return;
            }
        }
    }

    /** Aborts the running script, even after writes, because the node is being reset. */
    void abort() {
        ScriptRun run = current;
        if (run != null) {
            run.killed = true;
            if (run.session != null) {
                run.client().kill();
            } else if (paused) {
                scheduleSlice(run);
            }
        }
    }

    // ---- Interpreter hook

    @Override
    public boolean shouldPause(boolean possible) {
        ScriptRun run = current;
        if (run == null) {
            return false;
        } else if (run.killed) {
            throw run.killedError();
        }
        run.pacing.countSteps();
        refreshTimeIfBusy(run);
        DebugSession session = run.session;
        boolean canPause = possible && (session == null || !session.isStopped());
        if (session != null && canPause && isInterrupted(run, session)) {
            return true;
        }
        if (run.canPause() && canPause) {
            return run.shouldYield();
        }
        run.pacing.checkUnpausedLimit(run.canPause(), mustFinish(run));
        return false;
    }

    /** Returns true if the script has written on an edge machine or the standalone server, which keep no part of it. */
    private boolean mustFinish(ScriptRun run) {
        return run.rules.hasWritten()
                && run.session == null
                && !run.killed
                && (env.config().edge().protectsData() || env.config().hasOwnProcess());
    }

    @Override
    public boolean canAllocate(long bytes) {
        boolean granted = env.memory().canAllocate(bytes);
        ScriptRun run = current;
        if (run != null) {
            run.grantedBytes += granted ? bytes : 0;
            run.memoryDenied |= !granted;
        }
        return granted;
    }
}
