package io.clusterjar;

import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.deployment.NodeController;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.FaultRegistry.Category;
import io.clusterjar.internal.launch.Launcher;
import java.time.Duration;
import java.util.List;

/** The steps that heal or reset a whole deployment. It has no state of its own, and runs on the caller's thread. */
final class DeploymentRecovery {
    /** The cluster time that {@link RedisDeployment#healAllKeepingClock} allows the nodes to recover in. */
    private static final Duration MAX_RECOVERY = Duration.ofMinutes(10);

    private final RedisDeployment deployment;
    private final Launcher launcher;
    private final NodeController nodeController;
    private final FaultRegistry faultRegistry;

    DeploymentRecovery(RedisDeployment deployment) {
        this.deployment = deployment;
        launcher = deployment.launcher();
        nodeController = deployment.nodeController();
        faultRegistry = deployment.faultRegistry();
    }

    /** Implements {@link RedisDeployment#healAll} and {@link RedisDeployment#healAllKeepingClock}. */
    void healAll(boolean keepClock) {
        deployment.checkOpen();
        nodeController.healAll(keepClock);
        List<? extends Fault> migrations = faultRegistry.active(Category.MIGRATION);
        if (!migrations.isEmpty()) {
            // A restarted master can keep its FAIL flag for two node timeouts, and a frozen clock never ends that.
            if (!keepClock || deployment.engine() != NodeEngine.EMBEDDED) {
                deployment.await().clusterOk();
            } else if (!deployment.isClusterOk()
                    && !deployment.clock().advanceUntil(deployment::clusterOk, MAX_RECOVERY)) {
                throw new IllegalStateException("The other faults are healed, but a held migration cannot complete: "
                        + "the cluster is still down after " + MAX_RECOVERY.toMinutes() + " minutes of cluster time");
            }
            migrations.forEach(Fault::close);
        }
    }

    /** Restores the initial nodes, roles and data, and waits until the deployment is ready. */
    void reset() {
        deployment.checkOpen();
        launcher.data().checkAvailable();
        if (!deployment.usesRedisServer() && !deployment.faults().isEmpty()) {
            flushDelayedRequests();
        }
        InternalCalls.atSafepoint(launcher, () -> {
            nodeController.healExceptCrashes();
            deployment.pausedMigrations().forEach(Resharding::release);
            faultRegistry.active(Category.MIGRATION).forEach(held -> ((AtomicResharding) held).release());
            deployment.views().resetPlacements();
            launcher.reset();
            deployment.managed().onReset();
            deployment.serverRegistry().refresh();
            // Removed nodes can have crash faults too.
            deployment.serverRegistry().currentAndRemovedServers().forEach(nodeController::clearProcessFaults);
        });
        deployment.awaitReady();
        InternalCalls.run(() -> launcher.clearTimeline("reset"));
    }

    /** Delivers requests that a fault has delayed, so that they execute before the reset and not after it. */
    private void flushDelayedRequests() {
        InternalCalls.atSafepoint(launcher, nodeController::healExceptCrashes);
        InternalCalls.run(() -> launcher.runtime().time().settle());
    }
}
