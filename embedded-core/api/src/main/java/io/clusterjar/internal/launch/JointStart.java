package io.clusterjar.internal.launch;

import org.jspecify.annotations.Nullable;

/**
 * The first start of a deployment's nodes. They start together once all have loaded their data, so that a slow one is
 * not marked as failed. Each step runs at a safepoint.
 */
final class JointStart {
    private final Launcher launcher;
    private final @Nullable DeploymentFiles files;

    private JointStart(Launcher launcher, @Nullable DeploymentFiles files) {
        this.launcher = launcher;
        this.files = files;
    }

    /** Launches the nodes, and returns when they have started. */
    static void run(Launcher launcher, @Nullable DeploymentFiles files) {
        JointStart start = new JointStart(launcher, files);
        boolean started = launcher.runtime().callAtSafepoint(() -> {
            launcher.launchAll();
            return start.startIfAllLoaded();
        });
        while (!started) {
            launcher.delayedStarts().sleepWhileDelayed(launcher.nodes());
            started = launcher.runtime().callAtSafepoint(start::startIfAllLoaded);
        }
    }

    /** Continues loading. Returns true once the nodes have started. */
    private boolean startIfAllLoaded() {
        if (!launcher.delayedStarts().load(launcher.nodes())) {
            return false;
        }
        launcher.data()
                .onStart(launcher.nodes(), files != null && !files.previous().isEmpty());
        for (ManagedNode node : launcher.nodes()) {
            if (node.isLoading()) { // a client may have stopped one meanwhile
                node.start();
            }
        }
        for (ManagedNode node : launcher.nodes()) {
            node.recordState();
        }
        if (files != null) {
            files.start();
        }
        return true;
    }
}
