package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.Denial;
import io.clusterjar.engine.protocol.Args;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Support for commands that call other commands, such as scripts, through a {@linkplain Caller#nested nested caller}.
 * Scripts have their own rules and therefore run {@linkplain #check individual checks}. Nested calls never block, and
 * their writes are propagated as one unit.
 */
public final class NestedCalls implements Continuation {
    private final Engine engine;

    private boolean suspended;
    private @Nullable Connection suspendedFor;
    private long suspendedAtMs;
    private long suspendedAtUs;
    private boolean forked;
    private boolean allowsNoScriptCommands;
    private boolean blocksEvents;
    private List<Runnable> deferred = new ArrayList<>(0);
    private List<Runnable> retryTasks = new ArrayList<>(0);

    NestedCalls(Engine engine) {
        this.engine = engine;
    }

    /** Returns true if any check currently applies to the command. */
    public boolean needsChecks(Caller caller, Command command) {
        return engine.checks().appliesTo(command.flags | Request.ANY) || caller.isRestricted();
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
    public @Nullable Rejection check(CommandCheck.Stage stage, Caller caller, Command command, Args args) {
        return engine.dispatcher().check(stage, caller, command, args);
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
    public boolean canPropagateMore() {
        return engine.propagation().canBufferMore(engine.memory());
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
    public void setBlocksEvents(boolean blocks) {
        blocksEvents = blocks;
    }

    /** Returns true during a suspended script or {@code MIGRATE}, when Redis would read no requests. */
    boolean blocksRequests() {
        return suspended || engine.pauses().isActive(Pauses.Purpose.MIGRATE);
    }

    boolean isSuspendedFor(Connection client) {
        return suspendedFor == client;
    }

    /** Returns true if a suspended command has writes that are not propagated yet. */
    public boolean hasUnpropagatedWrites() {
        return engine.propagation().hasSuspendedWrites();
    }

    /** Runs the action now, or when the suspended command finishes. */
    public void runWhenIdle(Runnable action) {
        if (suspended) {
            deferred.add(action);
        } else {
            action.run();
        }
    }

    /** Drops the deferred actions when the node is reset. */
    void clearDeferred() {
        deferred.clear();
    }

    /** Returns true while a command runs on a {@link KeyspaceFork}. It must then change nothing but the copied data. */
    public boolean isForked() {
        return forked;
    }

    void setForked(boolean active) {
        forked = active;
    }

    @Override
    public void suspend() {
        suspended = true;
        suspendedFor = engine.running();
        freezeTime();
        engine.propagation().suspend();
    }

    private void freezeTime() {
        suspendedAtMs = engine.nowMs();
        suspendedAtUs = engine.time().unitUs();
    }

    /** Resumes the command with its frozen time. The writes of all its steps form one unit. */
    @Override
    public void resume(Connection client, BooleanSupplier step) {
        engine.startBatch();
        engine.time().set(suspendedAtMs, suspendedAtUs);
        engine.propagation().resume();
        suspended = !engine.dispatcher().resume(client, step);
        if (suspended) {
            engine.propagation().suspend();
        } else {
            suspendedFor = null;
        }
        engine.time().update();
        if (!suspended && !deferred.isEmpty()) {
            List<Runnable> due = deferred;
            deferred = new ArrayList<>(0);
            due.forEach(Runnable::run);
        }
    }

    @Override
    public void advanceTime() {
        engine.time().update();
        engine.time().beginUnit();
        freezeTime();
    }

    /** Lets {@code TIME} advance for the running script, as Redis does once a script is busy. Keys do not expire. */
    public void refreshTime() {
        engine.time().refreshUnit();
        suspendedAtUs = engine.time().unitUs();
    }

    /** Runs the task at the next {@link #retry}, before any client. */
    public void runOnRetry(Runnable task) {
        retryTasks.add(task);
    }

    /** Resumes the clients postponed by {@link Rejection#postpone} and the master link. */
    public void retry() {
        if (!retryTasks.isEmpty()) {
            List<Runnable> due = retryTasks;
            retryTasks = new ArrayList<>(0);
            due.forEach(Runnable::run);
        }
        engine.blockedClients().onPauseEnded();
        if (!engine.isReplica()) {
            return;
        }
        for (Connection client : engine.connections()) {
            if (client.kind() == Caller.Kind.MASTER) {
                engine.clients().scheduleResume(client);
            }
        }
    }

    /** Notifies call listeners of an ACL denial. */
    public void notifyDenied(Connection client, Denial.Context context, Denial denial) {
        engine.dispatcher().notifyDenied(client, context, denial);
    }

    /** Counts a rejected call. The command is null if it is unknown. */
    public void countRejection(@Nullable Command command, String error) {
        if (command != null) {
            command.rejected++;
        }
        int end = error.indexOf(' ');
        engine.stats.countError(end < 0 ? error : error.substring(0, end));
    }
}
