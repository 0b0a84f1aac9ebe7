package io.clusterjar.engine;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.protocol.Args;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Calls that a command makes, as a script does: each in the name of a {@link Caller#within}. The gate is not asked as a
 * whole, for scripts have rules of their own; they ask {@link #judge single checks}. Nobody waits, and all that the
 * calls change is one unit for replicas.
 */
public final class InnerCalls implements Continuation {
    private final Engine engine;

    private boolean suspended;
    private @Nullable Connection suspendedFor;
    private long suspendedAtMs;
    private long suspendedAtUs;
    private boolean forked;
    private boolean allowsNoScriptCommands;
    private boolean blocksEvents;
    private List<Runnable> afterwards = new ArrayList<>(0);
    private List<Runnable> visits = new ArrayList<>(0);

    InnerCalls(Engine engine) {
        this.engine = engine;
    }

    /** Whether any check has something to say about {@code command} as things stand; mostly none has. */
    public boolean isJudged(Caller caller, Command command) {
        return engine.gate().concerns(command.flags | Request.ANY) || caller.isRestricted();
    }

    /** Returns whether {@code DEBUG SET-DISABLE-DENY-SCRIPTS} has lifted the {@code noscript} restriction. */
    public boolean allowsNoScriptCommands() {
        return allowsNoScriptCommands;
    }

    /** Lifts or restores the {@code noscript} restriction. */
    public void allowNoScriptCommands(boolean allowed) {
        allowsNoScriptCommands = allowed;
    }

    /** What the check at {@code stage} has against a call, or null. */
    public @Nullable Refusal judge(Check.Stage stage, Caller caller, Command command, Args args) {
        return engine.dispatcher().judge(stage, caller, command, args);
    }

    /**
     * Runs a command; the reply goes to the writer of {@code caller}. Where memory runs out and the node can go on, an
     * {@link OutOfMemoryError} says so.
     */
    public void run(Caller caller, Command command, Args args) {
        engine.dispatcher().call(caller, command, args);
    }

    /** Whether there is memory to tell replicas and the log more than the unit has changed so far. */
    public boolean canTellMore() {
        return engine.propagation().hasRoom(engine.memory());
    }

    // ---- commands that go on in another turn

    /** Whether a command is half done: what it has changed must not be saved, sent or served to those who wait. */
    public boolean isSuspended() {
        return suspended;
    }

    /** Returns true while a script runs that is not busy yet. Redis handles no events at all during that time. */
    public boolean blocksEvents() {
        return blocksEvents;
    }

    /** Sets {@link #blocksEvents()}. The caller calls {@link #retry} after it has set false. */
    public void blocksEvents(boolean blocks) {
        blocksEvents = blocks;
    }

    /** Whether a command is half done that would keep Redis from reading any request. */
    boolean keepBusy() {
        return suspended || engine.pauses().any(Pauses.Purpose.MIGRATE);
    }

    /** Whether it is a command of {@code client} that is half done. */
    boolean isSuspendedFor(Connection client) {
        return suspendedFor == client;
    }

    /** Whether a command that is half done has changed something that is in no stream yet. */
    public boolean holdsBack() {
        return engine.propagation().holdsBack();
    }

    /** Runs {@code action} as soon as no command is half done; now, if none is. */
    public void whenWhole(Runnable action) {
        if (suspended) {
            afterwards.add(action);
        } else {
            action.run();
        }
    }

    /** The node begins anew: what waited for a command to end belongs to a life that is over. */
    void forgetWhatWaits() {
        afterwards.clear();
    }

    /** Whether what runs now runs on a {@link Fork}, and so must change nothing but its data. */
    public boolean isForked() {
        return forked;
    }

    void forked(boolean inside) {
        forked = inside;
    }

    @Override
    public void suspend() {
        suspended = true;
        suspendedFor = engine.running();
        keepTime();
        engine.propagation().suspend();
    }

    private void keepTime() {
        suspendedAtMs = engine.nowMs();
        suspendedAtUs = engine.time().unitUs();
    }

    /** Time has stood still for the command, and what it changes in all its turns is one unit. */
    @Override
    public void goOn(Connection client, BooleanSupplier piece) {
        engine.startBatch();
        engine.time().set(suspendedAtMs, suspendedAtUs);
        engine.propagation().resume();
        suspended = !engine.dispatcher().goOn(client, piece);
        if (suspended) {
            engine.propagation().suspend();
        } else {
            suspendedFor = null;
        }
        engine.time().read();
        if (!suspended && !afterwards.isEmpty()) {
            List<Runnable> due = afterwards;
            afterwards = new ArrayList<>(0);
            due.forEach(Runnable::run);
        }
    }

    @Override
    public void catchUp() {
        engine.time().read();
        engine.time().beginUnit();
        keepTime();
    }

    /** Lets {@code TIME} advance for the running script, as Redis does once a script is busy. Keys do not expire. */
    public void refreshTime() {
        engine.time().refreshUnit();
        suspendedAtUs = engine.time().unitUs();
    }

    /** Runs {@code visit} at the next {@link #retry}, before clients have their turn. */
    public void atRetry(Runnable visit) {
        visits.add(visit);
    }

    /** Lets those try again whom a check has told {@link Refusal#later}, and our master's stream go on. */
    public void retry() {
        if (!visits.isEmpty()) {
            List<Runnable> due = visits;
            visits = new ArrayList<>(0);
            due.forEach(Runnable::run);
        }
        engine.waiters().pauseEnded();
        if (!engine.isReplica()) {
            return;
        }
        for (Connection client : engine.connections()) {
            if (client.kind() == Caller.Kind.MASTER) {
                engine.clients().resumable(client);
            }
        }
    }

    /** Tells those who hear of calls that {@code client} was not allowed something. */
    public void denied(Connection client, Denial.Context context, Denial denial) {
        engine.dispatcher().denied(client, context, denial);
    }

    /** Counts a call that was refused with {@code error}; {@code command} is null when there is none of that name. */
    public void refused(@Nullable Command command, String error) {
        if (command != null) {
            command.rejected++;
        }
        int end = error.indexOf(' ');
        engine.stats.error(end < 0 ? error : error.substring(0, end));
    }
}
