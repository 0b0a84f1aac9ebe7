package io.clusterjar.internal.launch;

import io.clusterjar.runtime.NodeRuntime;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Set;

/**
 * Finishes the start of nodes that stay in the loading state because of {@code key-load-delay} or a hold. The delay
 * is cluster time, so a timer drives it. The state is accessed at safepoints only.
 */
public final class DelayedStarts {
    /** How long a restart waits in real time. After that it returns while the node is still loading. */
    private static final Duration MAX_WAIT = Duration.ofSeconds(60);

    private static final long PAUSED_RETRY_MS = 100;

    private final NodeRuntime runtime;
    private final Launcher launcher;
    private final Set<ManagedNode> scheduled = new HashSet<>();

    /** Creates the scheduler. {@code resume} continues the start of a node and may call {@link #schedule} again. */
    DelayedStarts(Launcher launcher) {
        this.runtime = launcher.runtime();
        this.launcher = launcher;
    }

    /** Schedules the next step of a node's start. Returns false if its load is not delayed. */
    boolean schedule(ManagedNode node) {
        long waitMs = node.instance().loadDelayMs();
        if (waitMs > 0) {
            schedule(node, waitMs);
        }
        return waitMs > 0;
    }

    private void schedule(ManagedNode node, long waitMs) {
        if (scheduled.add(node)) {
            runtime.after(Duration.ofMillis(waitMs), () -> runtime.ifOpen(() -> step(node)));
        }
    }

    private void step(ManagedNode node) {
        scheduled.remove(node);
        if (node.state() == ManagedNode.State.PAUSED && node.isLoading()) {
            schedule(node, PAUSED_RETRY_MS);
        } else {
            launcher.continueStart(node);
        }
    }

    /** Waits until a node has started. Returns immediately if only the caller can advance the clock. */
    public void await(ManagedNode node) {
        if (runtime.canBlock() && !runtime.query(() -> needsNoWait(node))) {
            runtime.await(() -> needsNoWait(node), MAX_WAIT, Duration.ZERO);
        }
    }

    /**
     * Continues the loads of a deployment that is starting. Nodes read their data one after the other, but their delays
     * run concurrently. Returns true when all have finished.
     */
    boolean load(List<ManagedNode> nodes) {
        boolean finished = true;
        for (ManagedNode node : nodes) {
            if (!node.isDown() && !launcher.lifecycle().damage().load(node)) {
                if (node.instance().loadDelayMs() == 0) {
                    return false;
                }
                finished = false;
            }
        }
        return finished;
    }

    /** Waits for the shortest delay among {@code nodes}, while the deployment starts. */
    void sleepWhileDelayed(List<ManagedNode> nodes) {
        long waitMs = runtime.query(() -> nodes.stream()
                .filter(ManagedNode::isLoading)
                .mapToLong(node -> node.instance().loadDelayMs())
                .filter(delayMs -> delayMs > 0)
                .min()
                .orElse(0));
        if (waitMs > 0) {
            runtime.await(() -> false, Duration.ofMillis(waitMs), Duration.ZERO);
        }
    }

    private boolean needsNoWait(ManagedNode node) {
        return !node.isLoading()
                || node.isLoadHeld()
                || node.state() == ManagedNode.State.PAUSED
                || runtime.time().isFrozen();
    }
}
