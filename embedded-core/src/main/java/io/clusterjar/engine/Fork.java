package io.clusterjar.engine;

import io.clusterjar.command.CommandError;
import io.clusterjar.store.Keyspace;
import java.util.function.BooleanSupplier;

/**
 * A private copy of the data on which one command runs, like a forked Redis process. The command's changes are
 * invisible to the node and its clients.
 */
public final class Fork implements Continuation {
    private final Engine engine;
    private final Keyspace data;

    /**
     * Copies all data synchronously.
     *
     * @throws CommandError if there is not enough memory
     */
    public Fork(Engine engine) {
        this.engine = engine;
        long bytes = 0;
        for (int i = 0; i < engine.databases().count(); i++) {
            bytes += engine.database(i).memoryBytes();
        }
        if (!engine.memory().lends(bytes)) {
            throw CommandError.outOfMemory();
        }
        long beganNs = engine.clock().monotonicNs();
        data = engine.databases().copy();
        engine.stats().forked(engine.clock().monotonicNs() - beganNs);
    }

    /** Does nothing, because the node's own data is not affected. */
    @Override
    public void suspend() {}

    @Override
    public void goOn(Connection client, BooleanSupplier piece) {
        engine.startBatch();
        engine.time().beginUnit();
        long unsavedChanges = engine.stats().unsavedChanges;
        long expiredKeys = engine.stats().expiredKeys;
        enter(true);
        try {
            engine.dispatcher().goOn(client, piece);
        } finally {
            enter(false);
            engine.stats().unsavedChanges = unsavedChanges;
            engine.stats().expiredKeys = expiredKeys;
        }
    }

    /** Does nothing, because each step reads the clock. */
    @Override
    public void catchUp() {}

    private void enter(boolean inside) {
        engine.databases().exchange(data);
        engine.innerCalls().forked(inside);
        engine.propagation().mute(inside);
        engine.keyEvents().mute(inside);
        engine.notifications().mute(inside);
    }
}
