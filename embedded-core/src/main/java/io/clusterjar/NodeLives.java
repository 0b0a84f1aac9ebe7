package io.clusterjar;

import io.clusterjar.launch.Launcher;
import io.clusterjar.time.Durations;
import io.clusterjar.time.TimeLimits;
import java.time.Duration;

/** Starts, stops, pauses and crashes nodes, and registers the corresponding faults. */
final class NodeLives {
    private final RedisDeployment deployment;
    private final Launcher launcher;
    private final NodeFaults faults;

    NodeLives(RedisDeployment deployment, Launcher launcher, NodeFaults faults) {
        this.deployment = deployment;
        this.launcher = launcher;
        this.faults = faults;
    }

    /** Rejects Redis nodes that this deployment did not start. */
    private void requireOwn(ServerNode node, String what) {
        deployment.checkOpen();
        if (node instanceof ClusterNode) {
            deployment.requireOwn(what);
        }
    }

    Fault pause(ServerNode node) {
        requireOwn(node, "pause()");
        return faults.begin(
                NodeFault.Kind.PAUSE,
                node,
                "pause of " + node.name(),
                () -> launcher.lives().pause(node.member()),
                () -> launcher.lives().resume(node.member()));
    }

    Fault pause(ServerNode node, Duration duration) {
        deployment.checkOpen();
        if (duration.isNegative() || duration.isZero()) {
            throw new IllegalArgumentException("duration=" + Durations.format(duration) + " must be positive");
        }
        TimeLimits.checkSize("duration", duration);
        Fault[] fault = new Fault[1];
        Behind.atSafepoint(launcher, () -> {
            fault[0] = pause(node);
            launcher.after(duration, fault[0]::close);
        });
        return fault[0];
    }

    void resume(ServerNode node) {
        deployment.checkOpen();
        Behind.atSafepoint(launcher, () -> {
            launcher.lives().resume(node.member());
            faults.over(NodeFault.Kind.PAUSE, node);
        });
    }

    Fault crash(ServerNode node, CrashMode mode) {
        requireOwn(node, "crash()");
        if (mode == CrashMode.POWER_LOSS && node instanceof ClusterNode) {
            deployment.requireOurs("crash(POWER_LOSS)");
        }
        Fault[] fault = new Fault[1];
        Behind.atSafepoint(launcher, () -> {
            NodeFault before = faults.find(NodeFault.Kind.CRASH, node);
            fault[0] = before == null ? newCrash(node, mode) : before;
        });
        return fault[0];
    }

    private Fault newCrash(ServerNode node, CrashMode mode) {
        String description = (mode == CrashMode.PROCESS ? "crash of " : "power loss of ") + node.name();
        Runnable restart = () -> begin(node, false);
        if (node.state() == NodeState.DOWN) {
            return new NodeFault(faults, NodeFault.Kind.CRASH, node, description, restart); // already down
        }
        return faults.begin(
                NodeFault.Kind.CRASH,
                node,
                description,
                () -> {
                    switch (mode) {
                        case PROCESS -> launcher.lives().crash(node.member());
                        case POWER_LOSS -> launcher.lives().losePower(node.member());
                    }
                    faults.over(NodeFault.Kind.PAUSE, node);
                },
                restart);
    }

    /** Registers a crash caused by a request fault. Called on the node's event loop. */
    void killed(ServerNode node) {
        launcher.ifOpen(() -> faults.begin(
                NodeFault.Kind.CRASH,
                node,
                "crash of " + node.name(),
                () -> faults.over(NodeFault.Kind.PAUSE, node),
                () -> begin(node, false)));
    }

    void stop(ServerNode node) {
        requireOwn(node, "stop()");
        Behind.atSafepoint(launcher, () -> {
            launcher.lives().stop(node.member());
            faults.over(NodeFault.Kind.PAUSE, node);
        });
    }

    void startAgain(ServerNode node, boolean withoutData) {
        requireOwn(node, withoutData ? "restartWithoutData()" : "restart()");
        restart(node, withoutData);
    }

    void restart(ServerNode node, boolean withoutData) {
        deployment.checkOpen();
        Behind.atSafepoint(launcher, () -> begin(node, withoutData));
        if (!loadOn(node)) {
            deployment.checkOpen();
        }
    }

    /** Starts the node at a safepoint. The caller must then call {@link #loadOn}. */
    void begin(ServerNode node, boolean withoutData) {
        starting(node, () -> launcher.restart(node.member(), withoutData));
        begun(node);
    }

    /**
     * Waits until the node has loaded its data, while other nodes run. Returns false if the deployment closes first.
     */
    boolean loadOn(ServerNode node) {
        boolean[] over = new boolean[1];
        boolean open = true;
        while (open && !over[0]) {
            open = launcher.ifOpen(() -> starting(node, () -> over[0] = launcher.hasStarted(node.member())));
        }
        if (open && launcher.query(node.member()::isLoading)) {
            Behind.run(() -> launcher.delayedStarts().await(node.member()));
        }
        return over[0];
    }

    /** Removes a proxy permanently. */
    void dismiss(ProxyNode proxy) {
        launcher.ifOpen(() -> {
            launcher.proxies().dismiss(proxy.member());
            begun(proxy);
            deployment.lookWhoIsThere();
        });
    }

    private static void starting(ServerNode node, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            throw new StartFailedException(node + " cannot start: " + e.getMessage(), e);
        }
    }

    /** Unregisters the node's pause and crash faults. */
    void begun(ServerNode node) {
        faults.over(NodeFault.Kind.PAUSE, node);
        faults.over(NodeFault.Kind.CRASH, node);
    }
}
