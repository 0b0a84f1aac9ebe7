package io.clusterjar;

import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.managed.ControlPlane;
import io.clusterjar.internal.managed.ManagedFailover;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Connects the {@link ControlPlane} of a deployment, if it has one, to the API handles. */
final class ManagedService {
    private final RedisDeployment deployment;
    private final @Nullable ControlPlane control;
    private final List<StableEndpoint> endpoints;

    ManagedService(RedisDeployment deployment, @Nullable ControlPlane control) {
        this.deployment = deployment;
        this.control = control;
        this.endpoints = control == null
                ? List.of()
                : control.endpoints().stream()
                        .map(record -> new StableEndpoint(deployment, record))
                        .toList();
    }

    @Nullable
    ControlPlane control() {
        return control;
    }

    List<StableEndpoint> endpoints() {
        return endpoints;
    }

    StableEndpoint endpoint(String name) {
        return endpoints.stream()
                .filter(endpoint -> endpoint.name().equals(name))
                .findFirst()
                .orElseThrow(() -> missing(name, "stableEndpoints(..)"));
    }

    private ClusterjarException missing(String feature, String option) {
        return new ClusterjarException(
                deployment.launcher().name() + " has no " + feature + ": call " + option + " on the builder");
    }

    /** Called at a safepoint. */
    void onReset() {
        if (control != null) {
            control.onReset();
        }
    }

    /** Runs a planned failover and returns the new master. */
    ClusterNode failover(@Nullable ClusterNode replica) {
        deployment.checkOpen();
        ControlPlane plane = control;
        if (plane == null || !plane.managesFailover()) {
            throw missing("managed failover", "managedFailover(..)");
        }
        ManagedFailover.Planned[] started = new ManagedFailover.Planned[1];
        InternalCalls.atSafepoint(
                deployment.launcher(),
                () -> started[0] = plane.planFailover(replica == null ? null : replica.managedNode()));
        ManagedFailover.Planned planned = started[0];
        try {
            if (!deployment.query(planned::isOver)) {
                // Polling here completes the failover even while the clock is frozen.
                deployment.await().untilAtSafepoint(planned.target().name() + " has caught up", () -> {
                    if (plane.isDue(planned)) {
                        plane.poll();
                    }
                    return planned.isOver();
                });
            }
        } finally {
            deployment.launcher().ifOpen(() -> plane.abort(planned, "the caller stopped waiting"));
        }
        if (planned.failure() != null) {
            throw new ClusterjarException(
                    "The failover to " + planned.target().name() + " was aborted: " + planned.failure());
        }
        return (ClusterNode) deployment.serverOf(planned.target());
    }
}
