package io.clusterjar.engine.core;

import io.clusterjar.engine.port.time.Clock;
import org.jspecify.annotations.Nullable;

/**
 * What one node is executing: the current batch of requests, the running or suspended command, and the pauses. It calls
 * no other component, so components that the {@link Dispatcher} depends on can read it. Confined to the node's thread.
 */
public final class ExecutionState {
    private final Clock clock;
    private final NodeTime time;
    private final Stats stats;
    private final Pauses pauses;

    /** Written by the {@link Dispatcher} only. */
    @Nullable
    Connection running;

    /** End of the last call, or start of the batch. Reusing it needs only one clock read per call. */
    long lastCallNs;

    /** Written by {@link NestedCalls} only, as is {@link #suspendedFor}. */
    boolean suspended;

    @Nullable
    Connection suspendedFor;

    private boolean forked;
    private boolean cronPaused;
    private boolean inIteration;
    private long iterationStartNs;

    ExecutionState(NodeEnvironment env, Pauses pauses) {
        clock = env.clock();
        time = env.time();
        stats = env.stats();
        this.pauses = pauses;
    }

    /** Reads the clocks before a batch of requests. */
    void startBatch() {
        time.update();
        lastCallNs = clock.monotonicNs();
        if (!inIteration) {
            inIteration = true;
            iterationStartNs = lastCallNs;
        }
    }

    void endIteration() {
        if (inIteration) {
            inIteration = false;
            stats.iterations++;
            stats.iterationNanos += lastCallNs - iterationStartNs;
        }
    }

    long iterationNs() {
        return clock.monotonicNs() - iterationStartNs;
    }

    /** Returns the client whose command is running, or null. */
    public @Nullable Connection running() {
        return running;
    }

    /**
     * Returns true if a command is suspended. Its changes must not be saved, replicated or served to blocked clients.
     */
    public boolean isSuspended() {
        return suspended;
    }

    boolean isSuspendedFor(Connection client) {
        return suspendedFor == client;
    }

    /** Returns true during a suspended script or {@code MIGRATE}, when Redis would read no requests. */
    boolean blocksRequests() {
        return suspended || pauses.isActive(Pauses.Purpose.MIGRATE);
    }

    /** Returns true while a command runs on a {@link KeyspaceFork}. It must then change nothing but the copied data. */
    public boolean isForked() {
        return forked;
    }

    void setForked(boolean active) {
        forked = active;
    }

    public Pauses pauses() {
        return pauses;
    }

    /** Implements {@code DEBUG PAUSE-CRON}. */
    public void pauseCron(boolean paused) {
        cronPaused = paused;
    }

    public boolean isCronPaused() {
        return cronPaused;
    }
}
