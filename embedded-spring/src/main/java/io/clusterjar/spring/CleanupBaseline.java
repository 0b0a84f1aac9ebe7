package io.clusterjar.spring;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.frameworks.SavedIndexes;
import java.util.List;
import java.util.concurrent.Semaphore;
import org.jspecify.annotations.Nullable;

/** A bean that records the state of a deployment after its last cleanup. */
final class CleanupBaseline {
    private final Semaphore lock = new Semaphore(Integer.MAX_VALUE, true);
    private volatile Snapshot last;
    private @Nullable SavedIndexes startupIndexes;

    /**
     * A snapshot for change detection.
     *
     * @param events the recent node events
     * @param faults the number of network faults so far, including healed ones
     */
    private record Snapshot(List<String> events, long faults) {
        static Snapshot of(RedisDeployment deployment) {
            return new Snapshot(
                    deployment.recentEvents(), Handles.deployment(deployment).networkFaultCount());
        }
    }

    CleanupBaseline(RedisDeployment deployment) {
        last = Snapshot.of(deployment);
    }

    /** Returns the lock of {@link TestLockListener}. An exclusive test takes all permits. */
    Semaphore lock() {
        return lock;
    }

    /** Returns the Search indexes that existed at the first call, which precedes the context's first test. */
    synchronized SavedIndexes startupIndexes(RedisDeployment deployment) {
        if (startupIndexes == null) {
            startupIndexes = new SavedIndexes(deployment);
        }
        return startupIndexes;
    }

    void update(RedisDeployment deployment) {
        last = Snapshot.of(deployment);
    }

    /** Returns true if nothing has happened since then that could have broken client connections. */
    boolean isUnchanged(RedisDeployment deployment) {
        return deployment.faults().isEmpty() && Snapshot.of(deployment).equals(last);
    }
}
