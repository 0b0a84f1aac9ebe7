package io.clusterjar.engine.replication;

import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** Preserves what a full resync would remove from an edge machine without peers. The methods are in calling order. */
public interface ResyncGuard {
    /** Returns the observer for the keys of a received RDB, which is read before it is loaded. */
    SnapshotLoader.KeyObserver startComparison();

    /**
     * Saves the data if the compared RDB would remove what may exist nowhere else.
     *
     * @param continuesHistory true if the master has the history of this data, and has thus removed keys on purpose
     * @param whenSaved receives null if the load can start at once, or else the reason why it must not start. It may
     *     run before this method returns.
     */
    void save(boolean continuesHistory, Consumer<@Nullable String> whenSaved);

    boolean isSaving();

    /** Ends {@link #save}, if it runs, without calling its listener. */
    void cancel();

    /** Called when a load is about to replace the data. */
    void beforeLoad();

    /** Called when the load has succeeded, before the AOF is rewritten. */
    void onLoaded();
}
