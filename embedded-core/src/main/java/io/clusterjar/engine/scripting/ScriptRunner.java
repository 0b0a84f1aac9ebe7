package io.clusterjar.engine.scripting;

import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.engine.Caller;
import io.clusterjar.engine.Check;
import io.clusterjar.engine.Command;
import io.clusterjar.engine.Connection;
import io.clusterjar.engine.Continuation;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.EngineCall;
import io.clusterjar.engine.Fork;
import io.clusterjar.engine.Refusal;
import io.clusterjar.lua.Execution;
import io.clusterjar.lua.ScriptStopped;
import io.clusterjar.lua.Watch;
import io.clusterjar.lua.value.LuaCall;
import io.clusterjar.lua.value.LuaError;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.time.Processor;
import io.clusterjar.time.Timers;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * Runs scripts and functions, one at a time. A long script pauses and continues in later iterations, so that other
 * nodes on the event loop keep running. Meanwhile {@link BusyCheck} blocks this node's clients.
 */
final class ScriptRunner implements Watch, DebugSession.Script {
    /**
     * A script that was denied memory after receiving this much has probably filled the heap itself, so its end frees
     * memory.
     */
    private static final long MUCH_BYTES = 16 << 20;

    /** Time limit of {@link #hurry}. */
    private static final long HURRY_NS = 2_000_000_000;

    private static final String KILLED = "Script killed by user with SCRIPT KILL...";
    /** Time after which a debugged script is stopped if {@code busy-reply-threshold} is 0. */
    private static final long DEFAULT_THRESHOLD_MS = 5000;

    /** The caller that executes the commands of a client's scripts, attached to its connection. */
    private record Voice(Caller caller) {}

    private final Engine engine;
    private final Continuation continuation;
    private final Processor processor;
    private final ReplyWriter replies = new ReplyWriter();
    private @Nullable Run current;
    private @Nullable ScriptMachine machine;
    private boolean paused;
    private Timers.@Nullable Timer next;
    private @Nullable Command plain;

    /** Creates the node's own runner. */
    ScriptRunner(Engine engine) {
        this(engine, engine.innerCalls());
        engine.check(Check.Stage.BUSY, new BusyCheck(this));
    }

    /** Creates a runner for a forked debug session, which does not block other clients. */
    ScriptRunner(Engine engine, Continuation continuation) {
        this.engine = engine;
        this.continuation = continuation;
        processor = engine.timers().processor();
    }

    @Nullable
    Run current() {
        return current;
    }

    boolean isPaused() {
        return paused;
    }

    // ---- Execution

    /** Runs a script, whose {@code KEYS} and {@code ARGV} are already set, or a function with the given arguments. */
    CallOutcome run(
            EngineCall call,
            ScriptMachine on,
            Script script,
            boolean isEval,
            boolean readOnly,
            @Nullable Object... arguments) {
        Run run = prepare(call, on, script, isEval, readOnly, arguments);
        if (!proceed(run, on)) {
            return goOnLater(call, run);
        }
        if (run.isErrorCounted()) {
            call.errorIsCounted();
        }
        run.answer(replies, call.reply().out());
        return call.reply().done();
    }

    /** Runs a script under a debug session. */
    CallOutcome debug(EngineCall call, ScriptMachine on, Script script, boolean readOnly, DebugSession session) {
        Run run = prepare(call, on, script, true, readOnly);
        run.session = session;
        call.connection().onClosed(() -> leave(run, session));
        return goOnLater(call, run);
    }

    private Run prepare(
            EngineCall call,
            ScriptMachine on,
            Script script,
            boolean isEval,
            boolean readOnly,
            @Nullable Object... arguments) {
        check(script, readOnly);
        Caller caller = voice(call).caller;
        caller.beginAnew();
        caller.out().version(2);
        checkData(script, caller, call);
        machine = on;
        on.lua.reset(); // An earlier error may have left frames on the stack.
        ScriptRules rules = new ScriptRules(script, readOnly, caller, engine, call.command(), call.args());
        Execution execution = on.lua.start(script.function(), arguments);
        ScriptPacing pacing = new ScriptPacing(processor);
        pacing.beginSlice(); // Limits the clock speed before the start time is read.
        long nowNs = engine.clock().monotonicNs();
        Run run = new Run(script, isEval, caller, rules, execution, pacing, call.mayWait(), nowNs);
        current = run;
        return run;
    }

    private CallOutcome goOnLater(EngineCall call, Run run) {
        continuation.suspend();
        run.request = call.args().detach();
        paused = true;
        if (run.session == null) {
            engine.innerCalls().blocksEvents(true);
        }
        engine.conditionsChanged();
        proceedSoon(run);
        return call.park(0, null);
    }

    private void proceedSoon(Run run) {
        if (next != null) {
            next.cancel(); // The previous slice ran ahead of its timer.
        }
        long ageMs = ageMs(run);
        long delayMs = run.killed ? 0 : run.pacing.delayMs(ageMs);
        if (!run.isSlow && thresholdMs() > 0) {
            delayMs = Math.min(delayMs, Math.max(0, thresholdMs() - ageMs));
        }
        next = processor.nextSlice(delayMs, this::proceed);
    }

    private long ageMs(Run run) {
        return (engine.clock().monotonicNs() - run.beganNs) / 1_000_000;
    }

    private long thresholdMs() {
        return engine.config().number(ConfigKey.BUSY_REPLY_THRESHOLD);
    }

    private boolean exceeds(Run run, long thresholdMs) {
        return thresholdMs > 0 && (ageMs(run) >= thresholdMs || run.pacing.hasReallyRunFor(thresholdMs));
    }

    private void check(Script script, boolean readOnly) {
        if (script.has(ScriptFlag.SILENT)) {
            return;
        }
        if (script.has(ScriptFlag.NO_CLUSTER) && engine.clusterEnabled()) {
            throw new CommandError("ERR Can not run script on cluster, 'no-cluster' flag is set.");
        } else if (readOnly && !script.has(ScriptFlag.NO_WRITES)) {
            throw new CommandError("ERR Can not execute a script with write flag using *_ro command.");
        }
    }

    /** Rejects a script without a shebang on a stale replica, using the same check as for {@code GET}. */
    private void checkData(Script script, Caller caller, EngineCall call) {
        Command any = plain;
        if (any == null) {
            any = engine.commands().findOwn("get");
            plain = any;
        }
        if (script.has(ScriptFlag.SILENT) && any != null && engine.innerCalls().isJudged(caller, any)) {
            Refusal refusal = engine.innerCalls().judge(Check.Stage.STALENESS, caller, any, call.args());
            if (refusal != null) {
                throw new CommandError(refusal.text());
            }
        }
    }

    private static Voice voice(EngineCall call) {
        Connection client = call.connection();
        Voice voice = client.attached(Voice.class);
        if (voice != null) {
            return voice;
        }
        RespWriter out = new RespWriter(call.engine().memory());
        return client.attach(Voice.class, () -> new Voice(call.caller().within(out)));
    }

    /** Runs the script until it ends or pauses. Returns true if it ended. */
    private boolean proceed(Run run, ScriptMachine on) {
        boolean ended = true;
        try {
            if (run.killed) {
                throw new ScriptStopped(KILLED);
            }
            ended = run.execution().proceed();
            run.result = LuaCall.first(run.execution().results());
        } catch (LuaError error) {
            run.error = on.handled(error.value(), error.place());
        } catch (ScriptStopped stopped) {
            LuaError.Place place = on.lua.place();
            on.lua.reset();
            run.error = on.handled(RedisError.of(String.valueOf(stopped.getMessage())), place);
        } catch (OutOfMemoryError full) { // No Lua error could be raised, so release all of the script's memory.
            on.lua.reset();
            run.error = on.handled(RedisError.of("not enough memory"), null);
        } catch (RuntimeException unforeseen) {
            if (run.isInNode) {
                throw unforeseen; // The data may be inconsistent, or a test has killed the node.
            }
            LuaError.Place place = on.lua.place();
            on.lua.reset();
            run.error = on.handled(RedisError.of(ScriptMachine.failed(engine, run.script.name(), unforeseen)), place);
        } finally {
            if (ended) {
                current = null;
                run.pacing.release();
                if (run.lacksMemory && run.lentBytes >= MUCH_BYTES) {
                    engine.memory().released();
                }
            } else {
                run.pacing.endSlice();
            }
        }
        return ended;
    }

    // ---- Continuation in later iterations

    private void proceed() {
        Run run = current;
        ScriptMachine on = machine;
        if (run == null || on == null) {
            return;
        }
        DebugSession session = run.session;
        run.pacing.beginSlice();
        continuation.goOn(run.client(), () -> {
            refreshTimeIfBusy(run);
            return proceed(run, on);
        });
        if (current == null) {
            paused = false;
            if (session == null) {
                engine.innerCalls().blocksEvents(false);
            }
            engine.conditionsChanged();
            engine.innerCalls().retry();
            if (session != null) {
                session.end();
            }
            engine.waiters()
                    .resume(run.client(), run.isErrorCounted(), reply -> run.answerAfterPause(replies, reply.out()));
            return;
        }
        if (session != null && session.isStopped()) {
            run.pacing.release();
            session.open();
            return;
        }
        if (session == null && !run.isSlow && exceeds(run, thresholdMs())) {
            run.isSlow = true;
            engine.innerCalls().blocksEvents(false);
            engine.innerCalls().retry();
        }
        proceedSoon(run);
    }

    private void refreshTimeIfBusy(Run run) {
        if (run.session == null && exceeds(run, thresholdMs())) {
            engine.innerCalls().refreshTime();
        }
    }

    // ---- Support for in-process callers, which cannot be blocked

    /** Returns true if a paused script is deferring other clients and is not yet busy. */
    boolean keepsWaiting() {
        Run run = current;
        return paused && run != null && !run.isSlow && run.session == null && engine.running() == null;
    }

    /** Runs slices of a paused script until it ends, becomes busy or stuck, or the time limit passes. */
    void hurry() {
        Run run = current;
        if (run != null) {
            long endNs = processor.realNs() + HURRY_NS;
            while (current == run && keepsWaiting() && !run.pacing.isStuck() && processor.realNs() - endNs < 0) {
                proceed();
            }
        }
    }

    // ---- Debugging

    @Override
    public void goOn() {
        Run run = current;
        if (run != null) {
            run.beganNs = engine.clock().monotonicNs();
            run.pacing.restart();
            continuation.catchUp();
            proceedSoon(run);
        }
    }

    @Override
    public void within(Runnable task) {
        Run run = Objects.requireNonNull(current);
        run.pacing.beginSlice();
        try {
            continuation.goOn(run.client(), () -> {
                task.run();
                return false;
            });
        } finally {
            run.pacing.release();
        }
    }

    /** Handles a debugging client's disconnect. A forked script is discarded; a synchronous one runs to its end. */
    private void leave(Run run, DebugSession session) {
        if (current != run) {
            return;
        } else if (continuation instanceof Fork) {
            current = null;
            run.pacing.release();
        } else {
            session.leave();
        }
    }

    /** Returns true if a debugged script must stop here, in the middle of a line. */
    private boolean isInterrupted(Run run, DebugSession session) {
        session.goesOn();
        boolean tooLong = exceeds(run, thresholdMs() > 0 ? thresholdMs() : DEFAULT_THRESHOLD_MS);
        if (tooLong && session.isLeft()) {
            throw new ScriptStopped("timeout during Lua debugging with client closing connection");
        } else if (tooLong || session.steps()) {
            session.interrupt();
            return true;
        }
        return false;
    }

    /** Implements {@code SCRIPT KILL} and {@code FUNCTION KILL}. */
    void kill(boolean isEval) {
        Run run = current;
        if (run == null || !paused) {
            throw new CommandError("NOTBUSY No scripts in execution right now.");
        } else if (run.rules.hasWritten()) {
            throw new CommandError("UNKILLABLE Sorry the script already executed write commands against the dataset. "
                    + "You can either wait the script termination or kill the server in a hard way using the SHUTDOWN "
                    + "NOSAVE command.");
        } else if (run.isEval != isEval) {
            throw new CommandError(BusyCheck.refusal(run).text());
        }
        run.killed = true;
        proceedSoon(run);
    }

    /**
     * Runs a paused script to its end, within a time limit. A script without writes is killed, and a debugged one is
     * left stopped.
     */
    void finish() {
        long endNs = processor.realNs() + ScriptPacing.UNPAUSED_LIMIT_NS;
        for (Run run = current; paused && run != null && run.session == null; run = current) {
            run.killed |= !run.rules.hasWritten();
            proceed();
            if (!processor.isRealTime() || processor.realNs() - endNs >= 0) {
                return;
            }
        }
    }

    /** Aborts the running script, even after writes, because the node is being reset. */
    void abandon() {
        Run run = current;
        if (run != null) {
            run.killed = true;
            if (run.session != null) {
                run.client().kill();
            } else if (paused) {
                proceedSoon(run);
            }
        }
    }

    // ---- Interpreter hook

    @Override
    public boolean pauses(boolean possible) {
        Run run = current;
        if (run == null) {
            return false;
        } else if (run.killed) {
            throw new ScriptStopped(KILLED);
        }
        run.pacing.countSteps();
        refreshTimeIfBusy(run);
        DebugSession session = run.session;
        boolean canPause = possible && (session == null || !session.isStopped());
        if (session != null && canPause && isInterrupted(run, session)) {
            return true;
        }
        if (run.mayPause() && canPause) {
            return run.isPieceOver();
        }
        run.pacing.checkUnpausedLimit(run.mayPause());
        return false;
    }

    @Override
    public boolean lends(long bytes) {
        boolean isLent = engine.memory().lends(bytes);
        Run run = current;
        if (run != null) {
            run.lentBytes += isLent ? bytes : 0;
            run.lacksMemory |= !isLent;
        }
        return isLent;
    }
}
