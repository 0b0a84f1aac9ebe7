package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.store.Keyspace;
import java.util.function.BooleanSupplier;

/**
 * A private copy of the data on which one command runs, like a forked Redis process. The command's changes are
 * invisible to the node and its clients.
 */
public final class KeyspaceFork implements Continuation {
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final Dispatcher dispatcher;
    private final Keyspace data;

    /**
     * Copies all data synchronously.
     *
     * @throws CommandError if there is not enough memory
     */
    KeyspaceFork(NodeEnvironment env, Dataset dataset, ExecutionState execution, Dispatcher dispatcher) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.dispatcher = dispatcher;
        long bytes = 0;
        for (int i = 0; i < dataset.databases().count(); i++) {
            bytes += dataset.database(i).memoryBytes();
        }
        if (!env.memory().canAllocate(bytes)) {
            throw CommandError.outOfMemory();
        }
        long startNs = env.clock().monotonicNs();
        data = dataset.databases().copy();
        env.stats().recordFork(env.clock().monotonicNs() - startNs);
    }

    /** Does nothing, because the node's own data is not affected. */
    @Override
    public void suspend() {}

    @Override
    public void resume(Connection client, BooleanSupplier step) {
        execution.startBatch();
        env.time().beginUnit();
        long unsavedChanges = env.stats().unsavedChanges;
        long expiredKeys = env.stats().expiredKeys;
        long expiredFields = env.stats().expiredFields;
        setActive(true);
        try {
            dispatcher.resume(client, step);
        } finally {
            setActive(false);
            env.stats().unsavedChanges = unsavedChanges;
            env.stats().expiredKeys = expiredKeys;
            env.stats().expiredFields = expiredFields;
        }
    }

    /** Does nothing, because each step reads the clock. */
    @Override
    public void advanceTime() {}

    private void setActive(boolean active) {
        dataset.databases().swapWith(data);
        execution.setForked(active);
        dataset.propagation().setMuted(active);
        dataset.keyEvents().setMuted(active);
        dataset.notifications().setMuted(active);
    }
}
