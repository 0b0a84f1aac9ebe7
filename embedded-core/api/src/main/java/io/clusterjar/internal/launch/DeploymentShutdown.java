package io.clusterjar.internal.launch;

import io.clusterjar.engine.util.CleanupSteps;
import io.clusterjar.runtime.DiskFactory;
import org.jspecify.annotations.Nullable;

/** Shuts the nodes of a deployment down and closes their disks. A failed step does not prevent the later ones. */
final class DeploymentShutdown {
    private DeploymentShutdown() {}

    static void run(NodeRoster roster, Proxies proxies, @Nullable DeploymentFiles files, DiskFactory disks) {
        boolean filesRemain = disks.directory().isPresent();
        CleanupSteps steps = new CleanupSteps();
        for (ManagedNode node : roster.includingRemoved()) {
            if (filesRemain && !node.isDown()) {
                steps.run(() -> node.running().shutDownCleanly());
            }
            steps.run(node::onStopped);
            steps.run(node.disk()::close);
        }
        for (ManagedNode proxy : proxies.present()) {
            steps.run(proxy::onStopped);
        }
        if (files != null) {
            steps.run(files::close);
        }
        steps.run(disks::cleanUp);
        steps.rethrow();
    }
}
