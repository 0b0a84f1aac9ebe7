package io.clusterjar.internal.deployment;

import io.clusterjar.Fault;
import io.clusterjar.NodeClock;
import io.clusterjar.RedisDeployment;
import io.clusterjar.ServerNode;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.NodeFault;
import io.clusterjar.internal.launch.MachineFaults;
import io.clusterjar.internal.launch.ManagedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** The clock of one node. Skew and drift persist across restarts. */
public final class DefaultNodeClock implements NodeClock {
    private static final double MAX_RATE = 100;

    private final RedisDeployment deployment;
    private final ServerNode node;
    private final ManagedNode managedNode;

    public DefaultNodeClock(RedisDeployment deployment, ServerNode node, ManagedNode managedNode) {
        this.deployment = deployment;
        this.node = node;
        this.managedNode = managedNode;
    }

    @Override
    public Instant now() {
        return deployment.atOneMoment(
                () -> Instant.ofEpochMilli(managedNode.host().clock().nowMs()));
    }

    @Override
    public Fault skew(Duration difference) {
        Internals.checkOpen(deployment);
        EngineLimits.requireEmbedded(deployment, "skew(..)");
        TimeLimits.checkMagnitude("difference", Objects.requireNonNull(difference, "difference"));
        MachineFaults machines = Internals.launcher(deployment).machineFaults();
        FaultRegistry faults = Internals.faults(deployment);
        String description = "skew of " + node.name() + " by " + Durations.format(difference);
        Runnable heal = () -> machines.skew(managedNode, Duration.ZERO);
        return difference.isZero()
                ? faults.clear(NodeFault.Kind.SKEW, node, description, heal)
                : faults.inject(
                        NodeFault.Kind.SKEW, node, description, () -> machines.skew(managedNode, difference), heal);
    }

    @Override
    public Duration skew() {
        return Internals.launcher(deployment).query(managedNode.clock()::skew);
    }

    @Override
    public Fault drift(double rate) {
        Internals.checkOpen(deployment);
        EngineLimits.requireEmbedded(deployment, "drift(..)");
        if (!(rate > 0 && rate <= MAX_RATE)) {
            throw new IllegalArgumentException("rate=" + rate + " must be greater than 0 and at most " + MAX_RATE);
        }
        MachineFaults machines = Internals.launcher(deployment).machineFaults();
        FaultRegistry faults = Internals.faults(deployment);
        String description = "drift of " + node.name() + " at rate " + rate;
        Runnable heal = () -> machines.drift(managedNode, 1);
        return rate == 1
                ? faults.clear(NodeFault.Kind.DRIFT, node, description, heal)
                : faults.inject(NodeFault.Kind.DRIFT, node, description, () -> machines.drift(managedNode, rate), heal);
    }

    @Override
    public double drift() {
        return Internals.launcher(deployment).query(managedNode.clock()::rate);
    }
}
