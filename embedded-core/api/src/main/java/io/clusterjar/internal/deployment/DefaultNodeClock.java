package io.clusterjar.internal.deployment;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.Fault;
import io.clusterjar.NodeClock;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.launch.MachineFaults;
import io.clusterjar.internal.launch.ManagedNode;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** The clock of one node. Skew and drift persist across restarts. */
final class DefaultNodeClock implements NodeClock {
    private final Deployment deployment;
    private final Server node;
    private final ManagedNode managedNode;

    DefaultNodeClock(Server node) {
        this.deployment = node.deployment();
        this.node = node;
        this.managedNode = node.managedNode();
    }

    @Override
    public Instant now() {
        return deployment.query(
                () -> Instant.ofEpochMilli(managedNode.host().clock().nowMs()));
    }

    @Override
    public Fault skew(Duration difference) {
        deployment.checkOpen();
        deployment.requireEmbedded("skew(..)");
        TimeLimits.checkMagnitude("difference", Objects.requireNonNull(difference, "difference"));
        MachineFaults machines = deployment.launcher().machineFaults();
        FaultRegistry faults = deployment.faultRegistry();
        FaultValue value = FaultValue.ofNode(Kind.SKEW, node.name(), "offset", difference);
        Runnable heal = () -> machines.skew(managedNode, Duration.ZERO);
        return difference.isZero()
                ? faults.clear(value, node, heal)
                : faults.inject(value, node, () -> machines.skew(managedNode, difference), heal);
    }

    @Override
    public Duration skew() {
        return deployment.launcher().query(managedNode.clock()::skew);
    }

    @Override
    public Fault drift(double rate) {
        deployment.checkOpen();
        deployment.requireEmbedded("drift(..)");
        MachineFaults machines = deployment.launcher().machineFaults();
        FaultRegistry faults = deployment.faultRegistry();
        FaultValue value = FaultValue.ofNode(Kind.DRIFT, node.name(), "rate", rate);
        Runnable heal = () -> machines.drift(managedNode, 1);
        return rate == 1
                ? faults.clear(value, node, heal)
                : faults.inject(value, node, () -> machines.drift(managedNode, rate), heal);
    }

    @Override
    public double drift() {
        return deployment.launcher().query(managedNode.clock()::rate);
    }
}
