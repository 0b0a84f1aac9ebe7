package io.clusterjar.engine;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.protocol.Args;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Support for commands that call other commands, such as scripts, through a {@linkplain Caller#within nested caller}.
 * Scripts have their own rules and therefore run {@linkplain #judge individual checks}. Nested calls never block, and
 * their writes are propagated as one unit.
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

    /** Returns true if any check currently applies to the command. */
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

    /** Runs one check. Returns the rejection or null. */
    public @Nullable Refusal judge(Check.Stage stage, Caller caller, Command command, Args args) {
        return engine.dispatcher().judge(stage, caller, command, args);
    }

    /**
     * Runs a command and writes the reply to the caller's writer.
     *
     * @throws OutOfMemoryError if the heap is exhausted but the node can continue
     */
    public void run(Caller caller, Command command, Args args) {
        engine.dispatcher().call(caller, command, args);
    }

    /** Returns true if there is enough memory to propagate further writes of this unit. */
    public boolean canTellMore() {
        return engine.propagation().hasRoom(engine.memory());
    }

    // ---- suspended commands

    /**
     * Returns true if a command is suspended. Its changes must not be saved, replicated or served to blocked clients.
     */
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

    /** Returns true during a suspended script or {@code MIGRATE}, when Redis would read no requests. */
    boolean keepBusy() {
        return suspended || engine.pauses().any(Pauses.Purpose.MIGRATE);
    }

    boolean isSuspendedFor(Connection client) {
        return suspendedFor == client;
    }

    /** Returns true if a suspended command has writes that are not propagated yet. */
    public boolean holdsBack() {
        return engine.propagation().holdsBack();
    }

    /** Runs the action now, or when the suspended command finishes. */
    public void whenWhole(Runnable action) {
        if (suspended) {
            afterwards.add(action);
        } else {
            action.run();
        }
    }

    /** Drops the deferred actions when the node is reset. */
    void forgetWhatWaits() {
        afterwards.clear();
    }

    /** Returns true while a command runs on a {@link Fork}. It must then change nothing but the copied data. */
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

    /** Resumes the command with its frozen time. The writes of all its steps form one unit. */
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

    /** Runs the task at the next {@link #retry}, before any client. */
    public void atRetry(Runnable visit) {
        visits.add(visit);
    }

    /** Resumes the clients postponed by {@link Refusal#later} and the master link. */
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

    /** Notifies call listeners of an ACL denial. */
    public void denied(Connection client, Denial.Context context, Denial denial) {
        engine.dispatcher().denied(client, context, denial);
    }

    /** Counts a rejected call. The command is null if it is unknown. */
    public void refused(@Nullable Command command, String error) {
        if (command != null) {
            command.rejected++;
        }
        int end = error.indexOf(' ');
        engine.stats.error(end < 0 ? error : error.substring(0, end));
    }
}
