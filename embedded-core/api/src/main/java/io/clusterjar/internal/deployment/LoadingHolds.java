package io.clusterjar.internal.deployment;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.Fault;
import io.clusterjar.LoadCause;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.NodeFault;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import java.util.ArrayList;
import java.util.List;

/** Keeps nodes in the loading state until their faults are closed. The state is accessed at safepoints only. */
public final class LoadingHolds {
    private final Deployment deployment;
    private final Launcher launcher;
    private final FaultRegistry faults;
    private final NodeController controller;
    /** Includes removed nodes, which a reset may restore. */
    private final List<Server> held = new ArrayList<>();

    LoadingHolds(Deployment deployment) {
        this.deployment = deployment;
        this.launcher = deployment.launcher();
        this.faults = deployment.faultRegistry();
        this.controller = deployment.nodeController();
    }

    /** Starts and holds a load, and waits until the node is loading. A failure leaves no hold. */
    public Fault hold(Server node, LoadCause cause) {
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

    private void awaitSnapshot(Server node) {
        ManagedNode managedNode = node.managedNode();
        Waiter await = launcher.runtime().time().isFrozen() ? deployment.await().fastForward() : deployment.await();
        await.poll(
                node.name() + " loads the snapshot of its master",
                () -> launcher.query(() -> managedNode.redisNode().loadControl().isWaiting()));
    }

    /** Like {@link #hold}, but does not wait for a master's snapshot, which a network fault may delay. */
    public Fault begin(Server node, LoadCause cause) {
        deployment.checkOpen();
        deployment.requireEmbedded("holdLoading(..)");
        Fault fault = deployment.callAtSafepoint(() -> {
            controller.requirePresent(node);
            if (cause == LoadCause.FULL_SYNC && !canSynchronise(node)) {
                throw new IllegalStateException("cause=FULL_SYNC needs a running replica that is not loading its files,"
                        + " but " + node.name() + " is a " + node.stateText()
                        + (node.isMaster() ? " master" : " replica") + ". Use RESTART");
            }
            return register(node, cause);
        });
        try {
            trigger(node, cause);
        } catch (RuntimeException e) {
            fault.close();
            throw e;
        }
        return fault;
    }

    /** Returns true if the node can start a full synchronisation now. */
    public static boolean canSynchronise(Server node) {
        return node.deployment()
                .launcher()
                .query(() -> node.isRunning()
                        && !node.isMaster()
                        && !node.managedNode().isLoading());
    }

    private Fault register(Server node, LoadCause cause) {
        String description =
                node.name() + " held in LOADING " + (cause == LoadCause.RESTART ? "after a restart" : "in a full sync");
        return new NodeFault(
                        faults,
                        FaultValue.ofNode(Kind.LOADING, node.name(), "cause", cause),
                        node,
                        () -> release(node),
                        () -> controller.awaitLoaded(node))
                .inject(() -> {
                    held.remove(node);
                    held.add(node);
                    node.managedNode().setLoadHeld(true);
                    controller.note(node, description);
                });
    }

    private void trigger(Server node, LoadCause cause) {
        ManagedNode managedNode = node.managedNode();
        if (cause == LoadCause.FULL_SYNC) {
            InternalCalls.run(() -> launcher.lifecycle()
                    .runOnNode(
                            managedNode,
                            () -> managedNode.redisNode().loadControl().requestFullResync()));
            return;
        }
        deployment.atSafepoint(() -> {
            controller.stopKeepingData(node);
            controller.startAll(List.of(node));
        });
        controller.awaitLoaded(node);
    }

    /** Ends a hold. The caller or a timer completes a start-up load. */
    private void release(Server node) {
        ManagedNode managedNode = node.managedNode();
        held.remove(node);
        managedNode.setLoadHeld(false);
        faults.unregister(Kind.LOADING, node);
        controller.note(node, node.name() + " released from LOADING");
        if (node.isRunning()) {
            launcher.lifecycle()
                    .runOnNode(
                            managedNode,
                            () -> managedNode.redisNode().loadControl().continueFullResync());
        }
    }

    /** Ends all holds and returns their nodes. */
    List<Server> releaseAll() {
        List<Server> nodes = List.copyOf(held);
        nodes.forEach(this::release);
        return nodes;
    }
}
