package io.clusterjar.spring;

import io.clusterjar.frameworks.RedissonScripts;
import io.clusterjar.frameworks.recovery.RecoverableClient;

/** Covers {@link BetweenTests#EMPTY}, which keeps scripts, after a test has lost them in a fault or flushed them. */
record RedissonScriptRecovery(RedissonScripts scripts) implements RecoverableClient {
    @Override
    public boolean needsRecovery() {
        return scripts.mayBeStale();
    }

    @Override
    public void recover() {
        scripts.clear();
    }
}
