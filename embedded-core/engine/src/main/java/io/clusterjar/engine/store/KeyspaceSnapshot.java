package io.clusterjar.engine.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A point-in-time view of all keys that is traversed while commands continue. It replaces the copy-on-write memory of
 * Redis' forked child. A key is passed to the visitor before it changes, and the other keys follow incrementally. Each
 * key is visited once, in no particular order.
 *
 * <p>There is at most one per keyspace ({@link Keyspace#snapshot}). It uses two bits per entry and copies nothing. Used
 * by the node's thread only.
 */
public final class KeyspaceSnapshot {
    /** Receives the keys. It must not throw, because it may be called in the middle of a command. */
    @FunctionalInterface
    public interface Visitor {
        /**
         * Receives a key in its state at the start of the snapshot.
         *
         * @param database the index of its database at that time
         * @param entry valid only during the call
         */
        void visit(int database, KeyEntry entry);
    }

    private final Keyspace keyspace;
    private final Visitor visitor;
    /** Pinned views, because the live databases may be flushed or swapped meanwhile. */
    private final List<Database> databases = new ArrayList<>();

    private final long keys;
    private long visited;
    private int databaseIndex; // index of the database being scanned
    private long cursor;
    private boolean ended;

    /** Reused, because the garbage of a large snapshot would cause a collection, which stops the node's clients. */
    private @Nullable KeyEntry spare;

    KeyspaceSnapshot(Keyspace keyspace, Visitor visitor) {
        this.keyspace = keyspace;
        this.visitor = visitor;
        this.keys = keyspace.size();
        for (Database database : keyspace.all()) {
            if (database.size() > 0) {
                databases.add(database.pinnedView());
            }
        }
        for (Database database : databases) {
            database.keys().prepareSnapshot();
        }
        for (Database database : databases) {
            database.keys().beginSnapshot(this, database);
        }
    }

    /** Returns the number of keys at the start of the snapshot. */
    public long keys() {
        return keys;
    }

    /** Returns the number of keys visited so far. */
    public long visited() {
        return visited;
    }

    /**
     * Runs one scan step, which {@code shouldStop} can cut short after any key. Returns true if the snapshot has ended.
     */
    public boolean advance(BooleanSupplier shouldStop) {
        if (ended) {
            return true;
        }
        if (visited < keys) {
            long next = databases.get(databaseIndex).keys().snapshotStep(cursor, shouldStop);
            if (next != KeyTable.REPEAT) {
                cursor = next;
                databaseIndex += next == 0 ? 1 : 0;
            }
        }
        if (visited == keys || databaseIndex == databases.size()) {
            end(true);
        }
        return ended;
    }

    /** Aborts the snapshot. Has no effect if it has ended. */
    public void abort() {
        end(false);
    }

    private void end(boolean complete) {
        if (!ended) {
            ended = true;
            for (Database database : databases) {
                database.keys().endSnapshot(complete);
            }
            keyspace.onSnapshotEnded();
        }
    }

    /** Passes a key that was not visited yet to the visitor. */
    void visit(Database database, int position) {
        visited++;
        KeyEntry entry = spare == null ? new KeyEntry(database).markScanned() : spare;
        spare = null; // the visitor can cause another visit
        visitor.visit(database.index(), database.bindCopy(entry, position));
        spare = entry;
    }
}
