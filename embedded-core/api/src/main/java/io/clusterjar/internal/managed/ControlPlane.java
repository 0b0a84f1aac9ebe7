package io.clusterjar.internal.managed;

import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.internal.deployment.Resettable;
import io.clusterjar.internal.launch.DeploymentListener;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Monitors the nodes of a deployment, keeps its stable endpoints up to date and drives its managed failover. It polls in
 * cluster time and never fails itself. Used only at safepoints.
 */
public final class ControlPlane implements DeploymentListener, Resettable {
    public static final String PRIMARY = "primary-endpoint";
    public static final String READER = "reader-endpoint";
    public static final String CONFIGURATION = "configuration-endpoint";

    private static final Duration POLL_PERIOD = Duration.ofMillis(100);
    private static final Set<String> PROCESS_EVENTS = Set.of("started", "stopped", "crashed", "failed", "paused");

    private final Launcher launcher;
    private final ManagedOptions options;
    private final HealthCheck health;
    private final List<EndpointRecord> endpoints = new ArrayList<>();
    /** Null in a cluster. */
    private final @Nullable ReplicationGroup group;

    private final @Nullable ManagedFailover failover;
    private volatile ManagedNode initialMaster;

    private ControlPlane(Launcher launcher, ManagedOptions options, boolean cluster) {
        this.launcher = launcher;
        this.options = options;
        this.health = new HealthCheck(launcher.runtime());
        this.group = cluster ? null : new ReplicationGroup(launcher, health);
        Duration detectionTime = options.detectionTime();
        this.failover = group == null || detectionTime == null
                ? null
                : new ManagedFailover(launcher, health, group, detectionTime, options.oldConnections());
        this.initialMaster = master();
        for (String name : cluster ? List.of(CONFIGURATION) : List.of(PRIMARY, READER)) {
            endpoints.add(new EndpointRecord(launcher, name, options.lag(), initialTargetsOf(name)));
        }
    }

    /** Opens the endpoints and starts monitoring, until the deployment closes. Call it at a safepoint. */
    public static ControlPlane start(Launcher launcher, ManagedOptions options, boolean cluster) {
        ControlPlane control = new ControlPlane(launcher, options, cluster);
        launcher.lifecycle().addListener(control);
        launcher.runtime().limitSkipping(control.new Deadlines());
        control.schedulePoll();
        return control;
    }

    /** Returns the endpoints, starting with the one that clients use by default. Thread-safe. */
    public List<EndpointRecord> endpoints() {
        return List.copyOf(endpoints);
    }

    /** Returns the node that the control plane regards as the master of a standalone deployment. */
    public ManagedNode master() {
        return group == null ? launcher.nodes().getFirst() : group.master();
    }

    /** Returns the master at the start or after the last reset. Thread-safe. */
    public ManagedNode initialMaster() {
        return initialMaster;
    }

    /** Returns the builder's options. Thread-safe. */
    public ManagedOptions options() {
        return options;
    }

    public boolean managesFailover() {
        return failover != null;
    }

    /** Returns true if a managed failover is in progress or due. */
    public boolean isFailoverPending() {
        return failover != null && failover.isPending();
    }

    private void schedulePoll() {
        launcher.runtime()
                .afterHeartbeat(
                        POLL_PERIOD,
                        () -> launcher.ifOpen(() -> {
                            schedulePoll();
                            poll();
                        }));
    }

    /** Checks the nodes and performs the steps that are due. */
    public void poll() {
        if (group != null) {
            group.update();
            if (failover != null) {
                failover.step();
            } else {
                followMaster(group);
            }
        }
        updateEndpoints();
    }

    /** Follows a promotion by the test once the old master is a replica or unavailable. */
    private static void followMaster(ReplicationGroup group) {
        List<ManagedNode> masters = group.availableMasters();
        if (!masters.isEmpty() && !masters.contains(group.master())) {
            group.setMaster(masters.getFirst());
        }
    }

    /** Makes the endpoints' ports change together with the node's own. Also called on a node's loop. */
    @Override
    public void onEvent(String node, String event) {
        if (PROCESS_EVENTS.contains(event)) {
            launcher.ifOpen(() -> {
                if (group != null) {
                    group.update();
                }
                if (failover != null) {
                    failover.onProcessEvent();
                }
                updateEndpoints();
            });
        }
    }

    private void updateEndpoints() {
        endpoints.forEach(endpoint -> endpoint.follow(targetsOf(endpoint.name())));
    }

    private List<ManagedNode> targetsOf(String endpoint) {
        if (group == null) {
            return launcher.nodes().stream().filter(health::passes).toList();
        }
        List<ManagedNode> replicas = endpoint.equals(READER) ? group.availableReplicas() : List.of();
        return replicas.isEmpty() ? List.of(group.master()) : replicas;
    }

    private List<ManagedNode> initialTargetsOf(String endpoint) {
        return group == null ? launcher.nodes() : targetsOf(endpoint);
    }

    /** Restores the initial endpoints without lag. Called after the nodes were reset. */
    @Override
    public void afterNodesReset() {
        if (failover != null) {
            failover.onReset();
        }
        if (group != null) {
            group.reset();
            group.takeFormerMasters().forEach(ManagedFailover::disconnectClients);
        }
        initialMaster = master();
        endpoints.forEach(endpoint -> endpoint.reset(initialTargetsOf(endpoint.name())));
    }

    /**
     * Prepares for the next test without a reset. The endpoints skip their lag, and the former masters lose their
     * clients, which would otherwise write to a replica.
     */
    public void onCleanup() {
        poll();
        endpoints.forEach(EndpointRecord::skipLag);
        if (group != null) {
            group.takeFormerMasters().forEach(ManagedFailover::disconnectClients);
        }
    }

    // ---- planned failover

    /**
     * Starts a planned failover. It completes at once if the replica has caught up, and otherwise in a later poll.
     *
     * @param replica the replica to promote, or null for the one with the most data
     * @throws IllegalStateException if the failover cannot start
     */
    public ManagedFailover.Planned planFailover(@Nullable ManagedNode replica) {
        poll();
        ManagedFailover.Planned planned = requireFailover().plan(replica);
        poll();
        return planned;
    }

    /** Returns true if a planned failover is over, or if a {@link #poll} can complete it. */
    public boolean isDue(ManagedFailover.Planned planned) {
        return planned.isOver() || requireFailover().hasCaughtUp(planned);
    }

    /** Aborts a planned failover unless it is over. */
    public void abort(ManagedFailover.Planned planned, String reason) {
        if (!planned.isOver()) {
            requireFailover().abort(reason);
        }
    }

    private ManagedFailover requireFailover() {
        if (failover == null) {
            throw new IllegalStateException(
                    launcher.name() + " has no managed failover: call managedFailover(..) on the builder");
        }
        return failover;
    }

    /** Reports the deadlines that {@link #poll} checks, so that a clock advance does not skip them. */
    private final class Deadlines implements Skippable {
        @Override
        public long idleForMs() {
            return failover == null ? NO_DEADLINE : failover.idleForMs();
        }

        @Override
        public long settlingMs() {
            return POLL_PERIOD.toMillis();
        }

        @Override
        public long stateVersion() {
            return group == null ? 0 : group.master().name().hashCode();
        }

        @Override
        public long periodMs() {
            return POLL_PERIOD.toMillis();
        }
    }
}
