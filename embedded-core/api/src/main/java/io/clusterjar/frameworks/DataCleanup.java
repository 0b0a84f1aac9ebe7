package io.clusterjar.frameworks;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.managed.ControlPlane;

/** Cleans up between tests without a reset, so that roles and parameters are kept. */
public final class DataCleanup {
    private DataCleanup() {}

    /** Returns all wall clocks to the JVM's time, as a reset does. */
    public static void restoreClocks(RedisDeployment deployment) {
        Launcher launcher = Handles.deployment(deployment).launcher();
        InternalCalls.atSafepoint(launcher, launcher::restoreClocks);
    }

    /** Writes the initial data, if there is any, to the flushed masters and waits for the replicas. */
    public static void restoreInitialData(RedisDeployment deployment) {
        Launcher launcher = Handles.deployment(deployment).launcher();
        if (InternalCalls.call(() -> launcher.data().restore(launcher))) {
            deployment.await().replicated();
        }
    }

    /** Points the stable endpoints, if there are any, to the current master, and disconnects former masters' clients. */
    public static void redirectClients(RedisDeployment deployment) {
        ControlPlane control = Handles.deployment(deployment).controlPlane();
        if (control != null) {
            InternalCalls.atSafepoint(Handles.deployment(deployment).launcher(), control::onCleanup);
        }
    }

    /** Discards the recorded requests, the timeline with its fault history, and the latest fault plan. */
    public static void clearFindings(RedisDeployment deployment) {
        Launcher launcher = Handles.deployment(deployment).launcher();
        InternalCalls.atSafepoint(launcher, () -> {
            launcher.requests().recordingSwitch().clear();
            Handles.deployment(deployment).chaos().clear();
            launcher.clearTimeline("emptied");
        });
    }
}
