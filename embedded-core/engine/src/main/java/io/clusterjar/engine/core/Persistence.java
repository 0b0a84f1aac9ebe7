package io.clusterjar.engine.core;

/** The engine's callbacks into persistence. */
public interface Persistence {
    Persistence NONE = new Persistence() {};

    /**
     * Called after {@code FLUSHALL}.
     *
     * @return true if the empty data set has been saved
     */
    default boolean onFlushAll() {
        return false;
    }

    /** Called after the master's snapshot has replaced the data, which makes the persisted files obsolete. */
    default void onFullSync() {}

    /**
     * Called on a master that has written a snapshot for a replica without diskless transfer.
     *
     * @param isSmall true if saving the same data would block the node only briefly
     */
    default void onDiskSync(boolean isSmall) {}
}
