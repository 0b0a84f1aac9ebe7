package io.clusterjar;

import io.clusterjar.launch.Launcher;
import io.clusterjar.launch.Machines;
import io.clusterjar.launch.Member;
import io.clusterjar.time.Durations;
import io.clusterjar.time.TimeLimits;
import java.time.Duration;
import java.util.Objects;

/**
 * Injects faults into a node's disk. A fault persists across crashes and restarts until it is closed or
 * {@link RedisDeployment#healAll} is called. A new fault replaces an active one of the same kind. Thread-safe.
 *
 * @since 0.1.0
 */
public final class NodeDisk {
    private final RedisDeployment deployment;
    private final ServerNode node;
    private final Member member;

    NodeDisk(RedisDeployment deployment, ServerNode node) {
        this.deployment = deployment;
        this.node = node;
        this.member = node.member();
    }

    /**
     * Makes every fsync fail. As in Redis, a node exits if it cannot sync {@code nodes.conf}, for example before it
     * votes.
     */
    public Fault failFsync() {
        return fault(NodeFault.Kind.FSYNC, "failing fsync", (machines, on) -> machines.failFsync(member, on));
    }

    /** Makes every write fail for lack of space. A node exits if it cannot write {@code nodes.conf}. */
    public Fault full() {
        return fault(NodeFault.Kind.FULL_DISK, "full disk", (machines, on) -> machines.fillDisk(member, on));
    }

    /**
     * Makes every fsync take {@code duration} of cluster time. The node is blocked while it waits for one.
     *
     * @param duration at least 1 ms
     */
    public Fault slow(Duration duration) {
        Objects.requireNonNull(duration, "duration");
        if (TimeLimits.check("duration", duration).toMillis() < 1) {
            throw new IllegalArgumentException("duration=" + Durations.format(duration) + " must be at least 1ms");
        }
        return fault(
                NodeFault.Kind.SLOW_DISK,
                "slow disk",
                (machines, on) -> machines.slowDisk(member, on ? duration : Duration.ZERO));
    }

    private interface Switch {
        void turn(Machines machines, boolean on);
    }

    private Fault fault(NodeFault.Kind kind, String what, Switch change) {
        deployment.checkOpen();
        deployment.requireOurs(what);
        Launcher launcher = deployment.launcher();
        return deployment
                .nodeFaults()
                .begin(
                        kind,
                        node,
                        what + " of " + node.name(),
                        () -> change.turn(launcher.machines(), true),
                        () -> change.turn(launcher.machines(), false));
    }
}
