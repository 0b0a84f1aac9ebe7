package io.clusterjar.runtime.virtualnet;

import org.jspecify.annotations.Nullable;

/** An object that is notified as soon as the conditions of its link change. */
public abstract class LinkWatcher {
    static final int NOT_REGISTERED = -1;

    /** Index in the network's watcher list. Guarded by that list. */
    int index = NOT_REGISTERED;

    public abstract LinkId link();

    /** Returns the identity of the watched connection, or null if the watcher is for the whole link. */
    @Nullable
    Object connection() {
        return null;
    }

    /** Called at a safepoint with the new conditions, or null if the link is healthy. */
    public abstract void refresh(@Nullable LinkConditions conditions);
}
