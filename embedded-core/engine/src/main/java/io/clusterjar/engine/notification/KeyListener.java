package io.clusterjar.engine.notification;

import io.clusterjar.engine.store.Database;
import org.jspecify.annotations.Nullable;

/**
 * A listener for key changes, such as {@code WATCH}, blocked clients or client-side caching. It is called only while
 * its {@link KeyEvents.ListenerHandle} is enabled.
 */
public interface KeyListener {
    /** Called after a key was added, modified or deleted. */
    void onChanged(Database db, byte[] key);

    /** Called after a key expired or was evicted. */
    default void onExpiredOrEvicted(Database db, byte[] key) {
        onChanged(db, key);
    }

    /** Called when a key was renamed, before {@link #onChanged} for both names. */
    default void onRenamed(Database db, byte[] from, byte[] to) {}

    /** Called before keys may be loaded without {@link #onChanged}, and after any flush that precedes the load. */
    default void beforeLoad() {}

    /** Called before a database is emptied or, if {@code replacement} is not null, replaced. */
    default void beforeReplace(Database db, @Nullable Database replacement) {}

    /**
     * Called once per flush, before keys are removed and after {@link #beforeReplace} for each affected database, if
     * any.
     */
    default void beforeFlush() {}

    /** Called after each command of an AOF or of initial data, because those bypass the dispatcher. */
    default void afterReplayedCommand() {}

    /** Called at the end of an iteration, after propagation and before replies are sent. */
    default void endIteration() {}
}
