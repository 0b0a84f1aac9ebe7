package io.clusterjar;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.fault.NodeFault;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.MachineFaults;
import io.clusterjar.internal.launch.ManagedNode;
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
    private final ManagedNode managedNode;

    NodeDisk(RedisDeployment deployment, ServerNode node) {
        this.deployment = deployment;
        this.node = node;
        this.managedNode = node.managedNode();
    }

    /**
     * Makes every fsync fail. As in Redis, a node exits if it cannot sync {@code nodes.conf}, for example before it
     * votes.
     */
    public Fault failFsync() {
        return inject(NodeFault.Kind.FSYNC, "failing fsync", (machines, on) -> machines.failFsync(managedNode, on));
    }

    /** Makes every write fail for lack of space. A node exits if it cannot write {@code nodes.conf}. */
    public Fault full() {
        return inject(NodeFault.Kind.FULL_DISK, "full disk", (machines, on) -> machines.fillDisk(managedNode, on));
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
        return inject(
                NodeFault.Kind.SLOW_DISK,
                "slow disk",
                (machines, on) -> machines.slowDisk(managedNode, on ? duration : Duration.ZERO));
    }

    private interface Toggle {
        void set(MachineFaults machines, boolean on);
    }

    private Fault inject(NodeFault.Kind kind, String label, Toggle toggle) {
        deployment.checkOpen();
        EngineLimits.requireEmbedded(deployment, label);
        Launcher launcher = deployment.launcher();
        return deployment
                .faultRegistry()
                .inject(
                        kind,
                        node.server(),
                        label + " of " + node.name(),
                        () -> toggle.set(launcher.machineFaults(), true),
                        () -> toggle.set(launcher.machineFaults(), false));
    }
}
