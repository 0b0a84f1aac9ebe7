package io.clusterjar.internal.deployment;

import io.clusterjar.Await;
import io.clusterjar.ClusterNode;
import io.clusterjar.ClusterjarException;
import io.clusterjar.RedisDeployment;
import io.clusterjar.StableEndpoint;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.managed.ControlPlane;
import io.clusterjar.internal.managed.EndpointRecord;
import io.clusterjar.internal.managed.ManagedFailover;
import java.time.Duration;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Connects the {@link ControlPlane} of a deployment, if it has one, to the API handles. */
public final class ManagedService {
    private final RedisDeployment deployment;
    private final @Nullable ControlPlane control;
    private final List<StableEndpoint> endpoints;

    /** Creates the service of a deployment without a control plane. */
    public ManagedService(RedisDeployment deployment) {
        this.deployment = deployment;
        this.control = null;
        this.endpoints = List.of();
    }

    /** Creates the service of a control plane. {@code handle} creates the API handle of an endpoint. */
    public ManagedService(
            RedisDeployment deployment, ControlPlane control, Function<EndpointRecord, StableEndpoint> handle) {
        this.deployment = deployment;
        this.control = control;
        this.endpoints = control.endpoints().stream().map(handle).toList();
    }

    public @Nullable ControlPlane control() {
        return control;
    }

    public List<StableEndpoint> endpoints() {
        return endpoints;
    }

    public StableEndpoint endpoint(String name) {
        return endpoints.stream()
                .filter(endpoint -> endpoint.name().equals(name))
                .findFirst()
                .orElseThrow(() -> missing(name, "stableEndpoints(..)"));
    }

    public StableEndpoint configurationEndpoint() {
        return endpoint(ControlPlane.CONFIGURATION);
    }

    private ClusterjarException missing(String feature, String option) {
        return InternalCalls.failure(
                Internals.launcher(deployment).name() + " has no " + feature + ": call " + option + " on the builder");
    }

    /** Called at a safepoint. */
    public void onReset() {
        if (control != null) {
            control.onReset();
        }
    }

    /** Runs a planned failover and returns the new master. */
    public ClusterNode failover(@Nullable ClusterNode replica) {
        Internals.checkOpen(deployment);
        ControlPlane plane = control;
        if (plane == null || !plane.managesFailover()) {
            throw missing("managed failover", "managedFailover(..)");
        }
        ManagedFailover.Planned[] started = new ManagedFailover.Planned[1];
        InternalCalls.atSafepoint(
                Internals.launcher(deployment),
                () -> started[0] = plane.planFailover(replica == null ? null : Internals.managedNode(replica)));
        ManagedFailover.Planned planned = started[0];
        try {
            if (!deployment.atOneMoment(planned::isOver)) {
                // Polling here completes the failover even while the clock is frozen.
                BooleanSupplier over = () -> {
                    if (plane.isDue(planned)) {
                        plane.poll();
                    }
                    return planned.isOver();
                };
                InternalCalls.run(() ->
                        Internals.launcher(deployment).runtime().await(over, Await.DEFAULT_DEADLINE, Duration.ZERO));
            }
        } finally {
            Internals.launcher(deployment)
                    .ifOpen(() -> plane.abort(planned, "the wait for the replica timed out or was interrupted"));
        }
        if (planned.failure() != null) {
            throw InternalCalls.failure(
                    "The failover to " + planned.target().name() + " was aborted: " + planned.failure());
        }
        return deployment.node(planned.target().name());
    }
}
