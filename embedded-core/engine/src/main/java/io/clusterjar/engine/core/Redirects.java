package io.clusterjar.engine.core;

import org.jspecify.annotations.Nullable;

/**
 * The cluster's hooks in the engine: redirects for keys that this node does not serve, and the bus connection count.
 */
public interface Redirects extends CommandCheck {
    /** Applies only to transactions and requests with keys. */
    @Override
    default int flagMask() {
        return Request.KEYED;
    }

    /**
     * Checks a client that is blocked on keys. Called about once per second.
     *
     * @return the error to unblock it with, or null if it stays blocked
     */
    @Nullable
    String checkBlocked(Connection client);

    /** Returns true if the slot belongs to this node or to its master. */
    default boolean serves(int slot) {
        return true;
    }

    /** Returns the number of bus connections, counted as two per other node. */
    default int connections() {
        return 0;
    }
}
