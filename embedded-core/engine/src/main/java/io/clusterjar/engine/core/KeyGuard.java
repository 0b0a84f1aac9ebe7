package io.clusterjar.engine.core;

import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import org.jspecify.annotations.Nullable;

/** Watches keys that must not disappear unnoticed. Only an edge node has one. Confined to the node's thread. */
public interface KeyGuard {
    /** Returns true if eviction must skip the key. */
    boolean protects(Database db, KeyEntry entry);

    /** Returns a check to run after a write command, or null if the command cannot affect such a key. */
    @Nullable
    Runnable beforeWrite(EngineCall call);

    void beforeExpiry(Database db, KeyEntry entry);
}
