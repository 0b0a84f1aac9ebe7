package io.clusterjar.engine.module;

import io.clusterjar.engine.store.Database;

/**
 * Receives every change of a node's keys, whether a client, the master, expiry, eviction or slot migration caused it.
 * Changes are delivered in order, after the command that made them and before the next command of a module. A listener
 * must not change keys.
 */
public interface KeyspaceListener {
    /** Called after a key was added, modified or removed. {@link Database#find(byte[])} returns its current state. */
    default void onChanged(Database db, byte[] key) {}

    /** Called after {@code RENAME}, which may have replaced another key. */
    default void onRenamed(Database db, byte[] from, byte[] to) {
        onChanged(db, from);
        onChanged(db, to);
    }

    /** Called just before a database is emptied, by a command or to load other data. */
    default void onFlushed(Database db) {}

    /** Called after {@code SWAPDB}. */
    default void onSwapped(Database first, Database second) {}

    /**
     * Called after keys and auxiliary data arrived without {@link #onChanged}: at start-up, after a full
     * resynchronization, a reload or a reset. The listener rebuilds what it derives from them.
     */
    default void onLoaded() {}
}
