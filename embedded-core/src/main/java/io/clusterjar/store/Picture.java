package io.clusterjar.store;

import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * A point-in-time view of all keys that is traversed while commands continue. It replaces the copy-on-write memory of
 * Redis' forked child. A key is passed to the visitor before it changes, and the other keys follow incrementally. Each
 * key is visited once, in no particular order.
 *
 * <p>There is at most one per keyspace ({@link Keyspace#picture}). It uses two bits per entry and copies nothing. Used
 * by the node's thread only.
 */
public final class Picture {
    /** Receives the keys. It must not throw, because it may be called in the middle of a command. */
    @FunctionalInterface
    public interface Viewer {
        /**
         * Receives a key in its state at the start of the snapshot.
         *
         * @param database the index of its database at that time
         * @param entry valid only during the call
         */
        void see(int database, KeyEntry entry);
    }

    private final Keyspace keyspace;
    private final Viewer viewer;
    /** Pinned views, because the live databases may be flushed or swapped meanwhile. */
    private final List<Database> databases = new ArrayList<>();

    private final long keys;
    private long seen;
    private int at; // index of the database being scanned
    private long cursor;
    private boolean over;

    Picture(Keyspace keyspace, Viewer viewer) {
        this.keyspace = keyspace;
        this.viewer = viewer;
        this.keys = keyspace.size();
        for (Database database : keyspace.all()) {
            if (database.size() > 0) {
                databases.add(database.withSameKeys());
            }
        }
        databases.forEach(database -> database.keys().preparePicture());
        databases.forEach(database -> database.keys().begin(this, database));
    }

    /** Returns the number of keys at the start of the snapshot. */
    public long keys() {
        return keys;
    }

    /** Returns the number of keys visited so far. */
    public long seen() {
        return seen;
    }

    /**
     * Runs one scan step, which {@code shouldStop} can cut short after any key. Returns true if the snapshot has ended.
     */
    public boolean advance(BooleanSupplier enough) {
        if (over) {
            return true;
        }
        if (seen < keys) {
            long next = databases.get(at).keys().exposeSome(cursor, enough);
            if (next != Keys.AGAIN) {
                cursor = next;
                at += next == 0 ? 1 : 0;
            }
        }
        if (seen == keys || at == databases.size()) {
            end(true);
        }
        return over;
    }

    /** Aborts the snapshot. Has no effect if it has ended. */
    public void end() {
        end(false);
    }

    private void end(boolean complete) {
        if (!over) {
            over = true;
            databases.forEach(database -> database.keys().endPicture(complete));
            keyspace.pictureEnded();
        }
    }

    /** Passes a key that was not visited yet to the visitor. */
    void see(Database database, int position) {
        seen++;
        viewer.see(database.index(), database.entry(position));
    }
}
