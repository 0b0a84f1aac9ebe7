package io.clusterjar;

import io.clusterjar.launch.Machines;
import io.clusterjar.launch.Member;
import io.clusterjar.time.Durations;
import io.clusterjar.time.TimeLimits;
import java.time.Duration;
import java.time.Instant;
import java.util.Objects;

/** The clock of one node. Skew and drift persist across restarts. */
final class MemberClock implements NodeClock {
    private static final double MAX_RATE = 100;

    private final RedisDeployment deployment;
    private final ServerNode node;
    private final Member member;

    MemberClock(RedisDeployment deployment, ServerNode node) {
        this.deployment = deployment;
        this.node = node;
        this.member = node.member();
    }

    @Override
    public Instant now() {
        return deployment.query(() -> Instant.ofEpochMilli(member.host().clock().nowMs()));
    }

    @Override
    public Fault skew(Duration difference) {
        deployment.checkOpen();
        deployment.requireOurs("skew(..)");
        TimeLimits.checkSize("difference", Objects.requireNonNull(difference, "difference"));
        Machines machines = deployment.launcher().machines();
        NodeFaults faults = deployment.nodeFaults();
        String description = "skew of " + node.name() + " by " + Durations.format(difference);
        Runnable heal = () -> machines.skew(member, Duration.ZERO);
        return difference.isZero()
                ? faults.end(NodeFault.Kind.SKEW, node, description, heal)
                : faults.begin(NodeFault.Kind.SKEW, node, description, () -> machines.skew(member, difference), heal);
    }

    @Override
    public Duration skew() {
        return deployment.look(member.clock()::skew);
    }

    @Override
    public Fault drift(double rate) {
        deployment.checkOpen();
        deployment.requireOurs("drift(..)");
        if (!(rate > 0 && rate <= MAX_RATE)) {
            throw new IllegalArgumentException("rate=" + rate + " must be greater than 0 and at most " + MAX_RATE);
        }
        Machines machines = deployment.launcher().machines();
        NodeFaults faults = deployment.nodeFaults();
        String description = "drift of " + node.name() + " at rate " + rate;
        Runnable heal = () -> machines.drift(member, 1);
        return rate == 1
                ? faults.end(NodeFault.Kind.DRIFT, node, description, heal)
                : faults.begin(NodeFault.Kind.DRIFT, node, description, () -> machines.drift(member, rate), heal);
    }

    @Override
    public double drift() {
        return deployment.look(member.clock()::rate);
    }
}
