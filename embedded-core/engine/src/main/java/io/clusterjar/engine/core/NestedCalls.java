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
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeRole role;
    private final CommandChecks checks;
    private final Connections connections;
    private final CallListeners callListeners;
    private final Dispatcher dispatcher;
    private final Clients clients;
    private final BlockedClients blockedClients;

    private long suspendedAtMs;
    private long suspendedAtUs;
    private boolean allowsNoScriptCommands;
    private boolean blocksEvents;
    private List<Runnable> deferred = new ArrayList<>(0);
    private List<Runnable> retryTasks = new ArrayList<>(0);

    NestedCalls(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeRole role,
            CommandChecks checks,
            Connections connections,
            CallListeners callListeners,
            Dispatcher dispatcher,
            Clients clients,
            BlockedClients blockedClients) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.role = role;
        this.checks = checks;
        this.connections = connections;
        this.callListeners = callListeners;
        this.dispatcher = dispatcher;
        this.clients = clients;
        this.blockedClients = blockedClients;
    }

    /** Returns true if any check currently applies to the command. */
    public boolean needsChecks(Caller caller, Command command) {
        return checks.appliesTo(command.flags | Request.ANY) || caller.isRestricted();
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
        return checks.isActive(stage) ? dispatcher.check(stage, caller, command, args) : null;
    }

    /**
     * Runs a command and writes the reply to the caller's writer.
     *
     * @throws OutOfMemoryError if the heap is exhausted but the node can continue
     */
    public void run(Caller caller, Command command, Args args) {
        dispatcher.call(caller, command, args);
    }

    /** Returns true if a request fault has written the reply to an unknown command to the caller's writer. */
    public boolean interceptUnknown(Caller caller, Args args) {
        RequestInterceptor interceptor = dispatcher.interceptor();
        return interceptor != null && interceptor.interceptNested(caller, null, args);
    }

    /** Returns true if there is enough memory to propagate further writes of this unit. */
    public boolean canPropagateMore() {
        return dataset.propagation().canBufferMore(env.memory());
    }

    // ---- suspended commands

    /** Returns a continuation that runs a command on a copy of the keys. */
    public Continuation forkKeyspace() {
        return new KeyspaceFork(env, dataset, execution, dispatcher);
    }

    /** Returns true while a script runs that is not busy yet. Redis handles no events at all during that time. */
    public boolean blocksEvents() {
        return blocksEvents;
    }

    /** Sets {@link #blocksEvents()}. The caller calls {@link #retry} after it has set false. */
    public void setBlocksEvents(boolean blocks) {
        blocksEvents = blocks;
    }

    /** Returns true if a suspended command has writes that are not propagated yet. */
    public boolean hasUnpropagatedWrites() {
        return dataset.propagation().hasSuspendedWrites();
    }

    /** Runs the action now, or when the suspended command finishes. */
    public void runWhenIdle(Runnable action) {
        if (execution.suspended) {
            deferred.add(action);
        } else {
            action.run();
        }
    }

    /** Works like {@link #runWhenIdle}, for an action outside any command that reads the time of commands. */
    public void runWithCurrentTimeWhenIdle(Runnable action) {
        runWhenIdle(() -> {
            env.time().update();
            action.run();
        });
    }

    /** Drops the deferred actions when the node is reset. */
    void clearDeferred() {
        deferred.clear();
    }

    @Override
    public void suspend() {
        execution.suspended = true;
        execution.suspendedFor = execution.running();
        freezeTime();
        dataset.propagation().suspend();
    }

    private void freezeTime() {
        suspendedAtMs = env.nowMs();
        suspendedAtUs = env.time().unitUs();
    }

    /** Resumes the command with its frozen time. The writes of all its steps form one unit. */
    @Override
    public void resume(Connection client, BooleanSupplier step) {
        execution.startBatch();
        env.time().set(suspendedAtMs, suspendedAtUs);
        dataset.propagation().resume();
        execution.suspended = !dispatcher.resume(client, step);
        if (execution.suspended) {
            dataset.propagation().suspend();
        } else {
            execution.suspendedFor = null;
        }
        env.time().update();
        if (!execution.suspended && !deferred.isEmpty()) {
            List<Runnable> due = deferred;
            deferred = new ArrayList<>(0);
            due.forEach(Runnable::run);
        }
    }

    @Override
    public void advanceTime() {
        env.time().update();
        env.time().beginUnit();
        freezeTime();
    }

    /** Lets {@code TIME} advance for the running script, as Redis does once a script is busy. Keys do not expire. */
    public void refreshTime() {
        env.time().refreshUnit();
        suspendedAtUs = env.time().unitUs();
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
        blockedClients.onPauseEnded();
        if (!role.isReplica()) {
            return;
        }
        for (Connection client : connections.all()) {
            if (client.kind() == Caller.Kind.MASTER) {
                clients.scheduleResume(client);
            }
        }
    }

    /** Notifies call listeners of an ACL denial. */
    public void notifyDenied(Connection client, Denial.Context context, Denial denial) {
        callListeners.notifyDenied(client, context, denial);
    }

    /** Reports a call of an unknown command, or one with the wrong number of arguments. */
    public void onUnsupported(Args args) {
        dispatcher.capture().onUnsupported(args);
    }

    /** Counts a rejected call. The command is null if it is unknown. */
    public void countRejection(@Nullable Command command, String error) {
        if (command != null) {
            command.rejected++;
        }
        int end = error.indexOf(' ');
        env.stats().countError(end < 0 ? error : error.substring(0, end));
    }
}
