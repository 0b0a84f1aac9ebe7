package io.clusterjar.internal.deployment;

import io.clusterjar.Fault;
import io.clusterjar.NodeEngine;
import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.fault.FaultRegistry.Category;
import java.time.Duration;
import java.util.List;

/** Heals every fault of a deployment. Held migrations are completed last, because they need a working cluster. */
public final class DeploymentHealer {
    /** The cluster time that {@link RedisDeployment#healAllKeepingClock} allows the nodes to recover in. */
    private static final Duration MAX_RECOVERY = Duration.ofMinutes(10);

    private DeploymentHealer() {}

    /** Implements {@link RedisDeployment#healAll} and {@link RedisDeployment#healAllKeepingClock}. */
    public static void healAll(RedisDeployment deployment, boolean keepClock) {
        Internals.checkOpen(deployment);
        Internals.nodeController(deployment).healAll(keepClock);
        List<? extends Fault> migrations = Internals.faults(deployment).active(Category.MIGRATION);
        if (!migrations.isEmpty()) {
            // A restarted master can keep its FAIL flag for two node timeouts, and a frozen clock never ends that.
            if (!keepClock || deployment.engine() != NodeEngine.EMBEDDED) {
                deployment.await().clusterOk();
            } else if (!deployment.isClusterOk()
                    && !deployment
                            .clock()
                            .advanceUntil(() -> NodeLists.areClusterOk(deployment.nodes()), MAX_RECOVERY)) {
                throw new IllegalStateException("The other faults are healed, but a held migration cannot complete: "
                        + "the cluster is still down after " + MAX_RECOVERY.toMinutes() + " minutes of cluster time");
            }
            migrations.forEach(Fault::close);
        }
    }
}
