package io.clusterjar.internal.deployment;

import io.clusterjar.ClusterjarException;
import io.clusterjar.internal.managed.ControlPlane;
import io.clusterjar.internal.managed.ManagedFailover;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/** The operations of a deployment that need its {@link ControlPlane}. */
public final class ManagedService {
    private ManagedService() {}

    /** Creates the exception for a feature that the builder has not enabled. */
    public static ClusterjarException missing(Deployment deployment, String feature, String option) {
        return new ClusterjarException(
                deployment.name() + " has no " + feature + ": call " + option + " on the builder");
    }

    /** Runs a planned failover and returns the new master. */
    public static Server failover(Deployment deployment, @Nullable Server replica) {
        deployment.checkOpen();
        ControlPlane plane = deployment.controlPlane();
        if (plane == null || !plane.managesFailover()) {
            throw missing(deployment, "managed failover", "managedFailover(..)");
        }
        ManagedFailover.Planned planned =
                deployment.callAtSafepoint(() -> plane.planFailover(replica == null ? null : replica.managedNode()));

        try {
            if (!deployment.query(planned::isOver)) {
                // Polling here completes the failover even while the clock is frozen.
                BooleanSupplier over = () -> {
                    if (plane.isDue(planned)) {
                        plane.poll();
                    }
                    return planned.isOver();
                };
                var _ = deployment.await().tryUntil(over);
            }
        } finally {
            deployment
                    .launcher()
                    .ifOpen(() -> plane.abort(planned, "the wait for the replica timed out or was interrupted"));
        }
        if (planned.failure() != null) {
            throw new ClusterjarException(
                    "The failover to " + planned.target().name() + " was aborted: " + planned.failure());
        }
        return deployment.serverRegistry().serverOf(planned.target());
    }
}
