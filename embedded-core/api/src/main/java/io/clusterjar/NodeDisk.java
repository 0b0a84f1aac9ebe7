package io.clusterjar;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.fault.NodeFaults;
import io.clusterjar.internal.fault.spec.FaultValue;
import java.time.Duration;
import java.util.Objects;

/**
 * Injects faults into a node's disk. A fault persists across crashes and restarts until it is closed or
 * {@link RedisDeployment#healAll} is called. A new fault replaces an active one of the same kind. Thread-safe.
 *
 * @since 0.1.0
 */
public final class NodeDisk {
    private final Server node;

    NodeDisk(Server node) {
        this.node = node;
    }

    /**
     * Makes every fsync fail. As in Redis, a node exits if it cannot sync {@code nodes.conf}, for example before it
     * votes.
     */
    public Fault failFsync() {
        return inject(Kind.FAIL_FSYNC);
    }

    /** Makes every write fail for lack of space. A node exits if it cannot write {@code nodes.conf}. */
    public Fault full() {
        return inject(Kind.FULL_DISK);
    }

    /**
     * Makes every fsync take {@code duration} of cluster time. The node is blocked while it waits for one.
     *
     * @param duration at least 1 ms
     */
    public Fault slow(Duration duration) {
        return inject(Kind.SLOW_DISK, "duration", Objects.requireNonNull(duration, "duration"));
    }

    private Fault inject(Kind kind, Object... arguments) {
        return NodeFaults.inject(node, FaultValue.ofNode(kind, node.name(), arguments));
    }
}
