package io.clusterjar;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.NodeFault;
import io.clusterjar.internal.launch.Launcher;
import java.time.Duration;

/** Starts, stops, pauses and crashes nodes, and registers the corresponding faults. */
final class NodeController {
    private final RedisDeployment deployment;
    private final Launcher launcher;
    private final FaultRegistry faults;

    NodeController(RedisDeployment deployment, Launcher launcher, FaultRegistry faults) {
        this.deployment = deployment;
        this.launcher = launcher;
        this.faults = faults;
    }

    /** Rejects Redis nodes that this deployment did not start. */
    private void requireManaged(ServerNode node, String operation) {
        deployment.checkOpen();
        if (node instanceof ClusterNode) {
            deployment.requireManaged(operation);
        }
    }

    Fault pause(ServerNode node) {
        requireManaged(node, "pause()");
        return faults.inject(
                NodeFault.Kind.PAUSE,
                node,
                "pause of " + node.name(),
                () -> launcher.lifecycle().pause(node.managedNode()),
                () -> launcher.lifecycle().resume(node.managedNode()));
    }

    Fault pause(ServerNode node, Duration duration) {
        deployment.checkOpen();
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException("duration=" + Durations.format(duration) + " must be positive");
        }
        TimeLimits.checkMagnitude("duration", duration);
        Fault[] fault = new Fault[1];
        InternalCalls.atSafepoint(launcher, () -> {
            fault[0] = pause(node);
            launcher.after(duration, fault[0]::close);
        });
        return fault[0];
    }

    void resume(ServerNode node) {
        deployment.checkOpen();
        InternalCalls.atSafepoint(launcher, () -> {
            launcher.lifecycle().resume(node.managedNode());
            faults.unregister(NodeFault.Kind.PAUSE, node);
        });
    }

    Fault crash(ServerNode node, CrashMode mode) {
        requireManaged(node, "crash()");
        if (mode == CrashMode.POWER_LOSS && node instanceof ClusterNode) {
            deployment.requireEmbedded("crash(POWER_LOSS)");
        }
        Fault[] fault = new Fault[1];
        InternalCalls.atSafepoint(launcher, () -> {
            NodeFault existing = faults.find(NodeFault.Kind.CRASH, node);
            fault[0] = existing == null ? newCrash(node, mode) : existing;
        });
        return fault[0];
    }

    private Fault newCrash(ServerNode node, CrashMode mode) {
        NodeFault fault = crashFault(node, mode == CrashMode.PROCESS ? "crash of " : "power loss of ");
        if (node.state() == NodeState.DOWN) {
            return fault; // already down
        }
        return fault.inject(() -> {
            switch (mode) {
                case PROCESS -> launcher.lifecycle().crash(node.managedNode());
                case POWER_LOSS -> launcher.lifecycle().losePower(node.managedNode());
            }
            faults.unregister(NodeFault.Kind.PAUSE, node);
        });
    }

    /** Creates an inactive fault that restarts the node when it is healed. */
    private NodeFault crashFault(ServerNode node, String prefix) {
        return new NodeFault(
                faults,
                NodeFault.Kind.CRASH,
                node,
                prefix + node.name(),
                () -> start(node, false),
                () -> awaitLoaded(node));
    }

    /** Registers a crash caused by a request fault. Called on the node's event loop. */
    void onKilled(ServerNode node) {
        launcher.ifOpen(
                () -> crashFault(node, "crash of ").inject(() -> faults.unregister(NodeFault.Kind.PAUSE, node)));
    }

    void stop(ServerNode node) {
        requireManaged(node, "stop()");
        InternalCalls.atSafepoint(launcher, () -> {
            launcher.lifecycle().stop(node.managedNode());
            faults.unregister(NodeFault.Kind.PAUSE, node);
        });
    }

    void restartManaged(ServerNode node, boolean withoutData) {
        requireManaged(node, withoutData ? "restartWithoutData()" : "restart()");
        restart(node, withoutData);
    }

    void restart(ServerNode node, boolean withoutData) {
        deployment.checkOpen();
        InternalCalls.atSafepoint(launcher, () -> start(node, withoutData));
        if (!awaitLoaded(node)) {
            deployment.checkOpen();
        }
    }

    /** Starts the node at a safepoint. The caller must then call {@link #awaitLoaded}. */
    void start(ServerNode node, boolean withoutData) {
        runStartStep(node, () -> launcher.restart(node.managedNode(), withoutData));
        clearProcessFaults(node);
    }

    /**
     * Waits until the node has loaded its data, while other nodes run. Returns false if the deployment closes first.
     */
    boolean awaitLoaded(ServerNode node) {
        boolean[] started = new boolean[1];
        boolean open = true;
        while (open && !started[0]) {
            open = launcher.ifOpen(
                    () -> runStartStep(node, () -> started[0] = launcher.continueStart(node.managedNode())));
        }
        if (open && launcher.query(node.managedNode()::isLoading)) {
            InternalCalls.run(() -> launcher.delayedStarts().await(node.managedNode()));
        }
        return started[0];
    }

    /** Removes a proxy permanently. */
    void removeProxy(ProxyNode proxy) {
        launcher.ifOpen(() -> {
            launcher.proxies().remove(proxy.managedNode());
            clearProcessFaults(proxy);
            deployment.refreshServers();
        });
    }

    private static void runStartStep(ServerNode node, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            throw new StartFailedException(node + " cannot start: " + e.getMessage(), e);
        }
    }

    /** Unregisters the node's pause and crash faults. */
    void clearProcessFaults(ServerNode node) {
        faults.unregister(NodeFault.Kind.PAUSE, node);
        faults.unregister(NodeFault.Kind.CRASH, node);
    }
}
