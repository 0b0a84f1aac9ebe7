package io.clusterjar;

import io.clusterjar.launch.Launcher;
import io.clusterjar.time.TimeLimits;
import java.time.Duration;

/** Ends, pauses and begins the lives of a deployment's nodes, and knows what of that is a fault in force. */
final class NodeLives {
    private final RedisDeployment deployment;
    private final Launcher launcher;
    private final NodeFaults faults;

    NodeLives(RedisDeployment deployment, Launcher launcher, NodeFaults faults) {
        this.deployment = deployment;
        this.launcher = launcher;
        this.faults = faults;
    }

    /** Refuses what can be done only to nodes that the deployment has started. */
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
            throw new IllegalArgumentException("duration=" + duration + " is not more than zero");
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
        String description = (mode == CrashMode.PROCESS ? "crash of " : "loss of power of ") + node.name();
        Runnable restart = () -> begin(node, false);
        if (node.state() == NodeState.DOWN) {
            return new NodeFault(faults, NodeFault.Kind.CRASH, node, description, restart); // nothing to break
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

    /** A test has had it killed by what it planned for a request. On the node's own loop. */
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

    /** A test wants it to live anew. */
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

    /** It lives again, but may have much to load: {@link #loadOn} is next. At a safepoint. */
    void begin(ServerNode node, boolean withoutData) {
        starting(node, () -> launcher.restart(node.member(), withoutData));
        begun(node);
    }

    /** Waits until a node has loaded what it had, while all others go on; not when all is closed. Whether it has. */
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

    /** Ends a proxy for good; where all is closed it has ended. */
    void dismiss(ProxyNode proxy) {
        launcher.ifOpen(() -> {
            launcher.proxies().dismiss(proxy.member());
            begun(proxy); // its pause or crash is no fault any more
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

    /** It runs, whatever ended it before. */
    void begun(ServerNode node) {
        faults.over(NodeFault.Kind.PAUSE, node);
        faults.over(NodeFault.Kind.CRASH, node);
    }
}
