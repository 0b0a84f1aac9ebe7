package io.clusterjar.internal.deployment;

import io.clusterjar.Await;
import io.clusterjar.ClusterNode;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.RedisDeployment;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.Internals;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.NodeFault;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import java.util.ArrayList;
import java.util.List;

/** Keeps nodes in the loading state until their faults are closed. The state is accessed at safepoints only. */
public final class LoadingHolds {
    private final RedisDeployment deployment;
    private final Launcher launcher;
    private final FaultRegistry faults;
    private final NodeController controller;
    /** Includes removed nodes, which a reset may restore. */
    private final List<ClusterNode> held = new ArrayList<>();

    LoadingHolds(RedisDeployment deployment, Launcher launcher, FaultRegistry faults, NodeController controller) {
        this.deployment = deployment;
        this.launcher = launcher;
        this.faults = faults;
        this.controller = controller;
    }

    /** Starts and holds a load, and waits until the node is loading. A failure leaves no hold. */
    public Fault hold(ClusterNode node, LoadCause cause) {
        Fault fault = begin(node, cause);
        if (cause == LoadCause.FULL_SYNC) {
            try {
                awaitSnapshot(node);
            } catch (RuntimeException e) {
                fault.close();
                throw e;
            }
        }
        return fault;
    }

    private void awaitSnapshot(ClusterNode node) {
        ManagedNode managedNode = Internals.managedNode(node);
        Await await = launcher.runtime().time().isFrozen() ? deployment.await().fastForward() : deployment.await();
        await.until(
                node.name() + " loads the snapshot of its master",
                () -> launcher.query(() -> managedNode.redisNode().loadControl().isWaiting()));
    }

    /** Like {@link #hold}, but does not wait for a master's snapshot, which a network fault may delay. */
    public Fault begin(ClusterNode node, LoadCause cause) {
        Internals.checkOpen(deployment);
        EngineLimits.requireEmbedded(deployment, "holdLoading(..)");
        Fault[] fault = new Fault[1];
        InternalCalls.atSafepoint(launcher, () -> {
            controller.requirePresent(node);
            if (cause == LoadCause.FULL_SYNC && !canSynchronise(node)) {
                throw new IllegalStateException("cause=FULL_SYNC needs a running replica that is not loading its files,"
                        + " but " + node.name() + " is a " + Internals.stateText(node)
                        + (node.isMaster() ? " master" : " replica") + ". Use RESTART");
            }
            fault[0] = register(node, cause);
        });
        try {
            trigger(node, cause);
        } catch (RuntimeException e) {
            fault[0].close();
            throw e;
        }
        return fault[0];
    }

    /** Returns true if the node can start a full synchronisation now. */
    public static boolean canSynchronise(ClusterNode node) {
        return Internals.launcher(node.deployment())
                .query(() -> node.isRunning()
                        && !node.isMaster()
                        && !Internals.managedNode(node).isLoading());
    }

    private Fault register(ClusterNode node, LoadCause cause) {
        String description =
                node.name() + " held in LOADING " + (cause == LoadCause.RESTART ? "after a restart" : "in a full sync");
        return new NodeFault(
                        faults,
                        NodeFault.Kind.LOADING,
                        node,
                        description,
                        () -> release(node),
                        () -> controller.awaitLoaded(node))
                .inject(() -> {
                    held.remove(node);
                    held.add(node);
                    Internals.managedNode(node).setLoadHeld(true);
                    controller.note(node, description);
                });
    }

    private void trigger(ClusterNode node, LoadCause cause) {
        ManagedNode managedNode = Internals.managedNode(node);
        if (cause == LoadCause.FULL_SYNC) {
            InternalCalls.run(() -> launcher.lifecycle()
                    .runOnNode(
                            managedNode,
                            () -> managedNode.redisNode().loadControl().requestFullResync()));
            return;
        }
        InternalCalls.atSafepoint(launcher, () -> {
            controller.stopKeepingData(node);
            controller.startAll(List.of(node));
        });
        controller.awaitLoaded(node);
    }

    /** Ends a hold. The caller or a timer completes a start-up load. */
    private void release(ClusterNode node) {
        ManagedNode managedNode = Internals.managedNode(node);
        held.remove(node);
        managedNode.setLoadHeld(false);
        faults.unregister(NodeFault.Kind.LOADING, node);
        controller.note(node, node.name() + " released from LOADING");
        if (node.isRunning()) {
            launcher.lifecycle()
                    .runOnNode(
                            managedNode,
                            () -> managedNode.redisNode().loadControl().continueFullResync());
        }
    }

    /** Ends all holds and returns their nodes. */
    List<ClusterNode> releaseAll() {
        List<ClusterNode> nodes = List.copyOf(held);
        nodes.forEach(this::release);
        return nodes;
    }
}
