package io.clusterjar.internal.integration;

import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.launch.Launcher;

/** Cleans up between tests without a reset, so that roles and parameters are kept. */
public final class DataCleanup {
    private DataCleanup() {}

    /** Writes the initial data, if there is any, to the flushed masters and waits for the replicas. */
    public static void restoreInitialData(RedisDeployment deployment) {
        Launcher launcher = Internals.launcher(deployment);
        if (InternalCalls.call(() -> launcher.data().restore(launcher))) {
            deployment.await().replicated();
        }
    }

    /** Discards the recorded requests, the timeline with its fault history, and the latest fault plan. */
    public static void clearFindings(RedisDeployment deployment) {
        Launcher launcher = Internals.launcher(deployment);
        InternalCalls.atSafepoint(launcher, () -> {
            launcher.requests().recordingSwitch().clear();
            Internals.chaos(deployment).clear();
            launcher.clearTimeline("emptied");
        });
    }
}
