package io.clusterjar.runtime.virtualnet;

import org.jspecify.annotations.Nullable;

/** An object that is notified as soon as the conditions of its link change. */
public abstract class LinkWatcher {
    static final int NOT_REGISTERED = -1;

    /** Index in the network's watcher list. Guarded by that list. */
    int index = NOT_REGISTERED;

    public abstract LinkId link();

    /** Called at a safepoint with the new conditions, or null if the link is healthy. */
    public abstract void refresh(@Nullable LinkConditions conditions);
}
