package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.store.Keyspace;
import java.util.function.BooleanSupplier;

/**
 * A private copy of the data on which one command runs, like a forked Redis process. The command's changes are
 * invisible to the node and its clients.
 */
public final class KeyspaceFork implements Continuation {
    private final Engine engine;
    private final Keyspace data;

    /**
     * Copies all data synchronously.
     *
     * @throws CommandError if there is not enough memory
     */
    public KeyspaceFork(Engine engine) {
        this.engine = engine;
        long bytes = 0;
        for (int i = 0; i < engine.databases().count(); i++) {
            bytes += engine.database(i).memoryBytes();
        }
        if (!engine.memory().canAllocate(bytes)) {
            throw CommandError.outOfMemory();
        }
        long startNs = engine.clock().monotonicNs();
        data = engine.databases().copy();
        engine.stats().recordFork(engine.clock().monotonicNs() - startNs);
    }

    /** Does nothing, because the node's own data is not affected. */
    @Override
    public void suspend() {}

    @Override
    public void resume(Connection client, BooleanSupplier step) {
        engine.startBatch();
        engine.time().beginUnit();
        long unsavedChanges = engine.stats().unsavedChanges;
        long expiredKeys = engine.stats().expiredKeys;
        setActive(true);
        try {
            engine.dispatcher().resume(client, step);
        } finally {
            setActive(false);
            engine.stats().unsavedChanges = unsavedChanges;
            engine.stats().expiredKeys = expiredKeys;
        }
    }

    /** Does nothing, because each step reads the clock. */
    @Override
    public void advanceTime() {}

    private void setActive(boolean active) {
        engine.databases().swapWith(data);
        engine.nestedCalls().setForked(active);
        engine.propagation().setMuted(active);
        engine.keyEvents().setMuted(active);
        engine.notifications().setMuted(active);
    }
}
