package io.clusterjar.internal.deployment;

import io.clusterjar.Fault;
import io.clusterjar.internal.fault.spec.Target;
import io.clusterjar.internal.simulation.app.AppInstance;
import java.time.Duration;
import java.util.List;

/** Heals every fault of a deployment. Held migrations are completed last, because they need a working cluster. */
public final class DeploymentHealer {
    /** The cluster time that {@code healAllKeepingClock()} allows the nodes to recover in. */
    private static final Duration MAX_RECOVERY = Duration.ofMinutes(10);

    private DeploymentHealer() {}

    /** Implements {@code healAll()} and {@code healAllKeepingClock()}. */
    public static void healAll(Deployment deployment, boolean keepClock) {
        deployment.checkOpen();
        deployment.nodeController().healAll(keepClock);
        for (AppInstance instance : deployment.allInstances()) {
            instance.heal();
        }
        List<? extends Fault> migrations = deployment.faultRegistry().activeOn(Target.MIGRATION);
        if (!migrations.isEmpty()) {
            // A restarted master can keep its FAIL flag for two node timeouts, and a frozen clock never ends that.
            if (!keepClock || deployment.usesRedisServer()) {
                deployment.await().clusterOk();
            } else if (!deployment.query(deployment.topology()::clusterOk)
                    && !deployment.clock().advanceUntil(deployment.topology()::clusterOk, MAX_RECOVERY)) {
                throw new IllegalStateException("The other faults are healed, but a held migration cannot complete: "
                        + "the cluster is still down after " + MAX_RECOVERY.toMinutes() + " minutes of cluster time");
            }
            migrations.forEach(Fault::close);
        }
    }
}
