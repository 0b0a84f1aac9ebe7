package io.clusterjar.internal.deployment;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.CrashMode;
import io.clusterjar.Fault;
import io.clusterjar.NodeState;
import io.clusterjar.StartFailedException;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.fault.NodeFault;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.timeline.EventKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Starts, stops, pauses and crashes nodes, and registers the corresponding faults. */
public final class NodeController implements Resettable {
    private final Deployment deployment;
    private final Launcher launcher;
    private final FaultRegistry faults;
    /** Null until first used, like {@link #loadingHolds}. Both are set at a safepoint. */
    private @Nullable Relocations relocations;

    private @Nullable LoadingHolds loadingHolds;

    NodeController(Deployment deployment) {
        this.deployment = deployment;
        this.launcher = deployment.launcher();
        this.faults = deployment.faultRegistry();
        launcher.requests().setKillListener(new Consumer<>() {
            @Override
            public void accept(ManagedNode killed) {
                onKilled(deployment.serverRegistry().serverOf(killed));
            }
        });
        deployment.addResettable(this);
    }

    public Relocations relocations() {
        return launcher.query(() -> {
            if (relocations == null) {
                relocations = new Relocations(deployment);
            }
            return relocations;
        });
    }

    public LoadingHolds loadingHolds() {
        return launcher.query(() -> {
            if (loadingHolds == null) {
                loadingHolds = new LoadingHolds(deployment);
            }
            return loadingHolds;
        });
    }

    void requirePresent(Server node) {
        if (!deployment.servers().contains(node)) {
            throw new IllegalStateException(node.name() + " was removed from " + launcher.name());
        }
    }

    /** Adds a note to the node's lane of the timeline. */
    void note(Server node, String text) {
        launcher.lifecycle().record(node.managedNode(), EventKind.NOTE, text);
    }

    /** Stops a node like {@code SHUTDOWN SAVE}. Called at a safepoint. */
    void stopKeepingData(Server node) {
        if (node.isRedisNode() && node.state() != NodeState.DOWN) {
            node.managedNode().saveOnShutdown();
        }
        stop(node);
    }

    /** Starts nodes at a safepoint. If some cannot start, it starts the others and then throws. */
    void startAll(List<Server> nodes) {
        List<RuntimeException> failures = new ArrayList<>();
        nodes.forEach(node -> runCollectingFailure(() -> start(node, false), failures));
        throwFirst(failures);
    }

    /** Rejects Redis nodes that this deployment did not start. */
    private void requireManaged(Server node, String operation) {
        deployment.checkOpen();
        if (node.isRedisNode()) {
            deployment.requireManaged(operation);
        }
    }

    public Fault pause(Server node) {
        return pause(node, FaultValue.ofNode(Kind.PAUSE, node.name()));
    }

    private Fault pause(Server node, FaultValue value) {
        requireManaged(node, "pause()");
        return faults.inject(
                value,
                node,
                () -> launcher.lifecycle().pause(node.managedNode()),
                () -> launcher.lifecycle().resume(node.managedNode()));
    }

    public Fault pause(Server node, Duration duration) {
        deployment.checkOpen();
        FaultValue value = FaultValue.ofNode(Kind.PAUSE, node.name(), "duration", duration);
        return deployment.callAtSafepoint(() -> {
            Fault fault = pause(node, value);
            launcher.after(duration, fault::close);
            return fault;
        });
    }

    public void resume(Server node) {
        deployment.checkOpen();
        deployment.atSafepoint(() -> {
            launcher.lifecycle().resume(node.managedNode());
            faults.unregister(Kind.PAUSE, node);
        });
    }

    public Fault crash(Server node, CrashMode mode) {
        requireManaged(node, "crash()");
        if (mode == CrashMode.POWER_LOSS && node.isRedisNode()) {
            deployment.requireEmbedded("crash(POWER_LOSS)");
        }
        return deployment.callAtSafepoint(new Supplier<>() {
            @Override
            public Fault get() {
                NodeFault existing = faults.find(Kind.CRASH, node);
                return existing == null ? newCrash(node, mode) : existing;
            }
        });
    }

    private Fault newCrash(Server node, CrashMode mode) {
        NodeFault fault = crashFault(node, mode);
        if (node.state() == NodeState.DOWN) {
            return fault; // already down
        }
        return fault.inject(new Runnable() {
            @Override
            public void run() {
                switch (mode) {
                    case PROCESS -> launcher.lifecycle().crash(node.managedNode());
                    case POWER_LOSS -> launcher.lifecycle().losePower(node.managedNode());
                }
                faults.unregister(Kind.PAUSE, node);
            }
        });
    }

    /** Creates an inactive fault that restarts the node when it is healed. */
    private NodeFault crashFault(Server node, CrashMode mode) {
        FaultValue value = FaultValue.ofNode(Kind.CRASH, node.name(), "powerLoss", mode == CrashMode.POWER_LOSS);
        Runnable heal = new Runnable() {
            @Override
            public void run() {
                start(node, false);
            }
        };
        Runnable awaitHealed = new Runnable() {
            @Override
            public void run() {
                awaitLoaded(node);
            }
        };
        return new NodeFault(faults, value, node, heal, awaitHealed);
    }

    /** Registers a crash caused by a request fault. Called on the node's event loop. */
    private void onKilled(Server node) {
        launcher.ifOpen(() -> crashFault(node, CrashMode.PROCESS).inject(() -> faults.unregister(Kind.PAUSE, node)));
    }

    public void stop(Server node) {
        requireManaged(node, "stop()");
        deployment.atSafepoint(() -> {
            launcher.lifecycle().stop(node.managedNode());
            faults.unregister(Kind.PAUSE, node);
        });
    }

    public void restart(Server node, boolean withoutData) {
        requireManaged(node, withoutData ? "restartWithoutData()" : "restart()");
        deployment.atSafepoint(() -> start(node, withoutData));
        if (!awaitLoaded(node)) {
            deployment.checkOpen();
        }
    }

    /** Restarts a node as another version. If it cannot start, it stays down and keeps its old version. */
    public void restartAs(Server node, ServerProfile profile) {
        deployment.checkOpen();
        deployment.requireEmbedded("restartAs(..)");
        ManagedNode managedNode = node.managedNode();
        managedNode.version().checkProfile(profile);
        ServerProfile old = managedNode.profile();
        try {
            deployment.atSafepoint(() -> {
                stop(node);
                managedNode.version().changeProfile(profile);
                deployment.note(node.name() + " restarts as " + profile.id());
                start(node, false);
            });
            if (!awaitLoaded(node)) {
                deployment.checkOpen();
            }
        } catch (StartFailedException e) {
            launcher.ifOpen(() -> {
                if (node.state() == NodeState.DOWN) {
                    managedNode.version().setProfile(old);
                }
            });
            throw e;
        }
    }

    /** Starts the node at a safepoint. The caller must then call {@link #awaitLoaded}. */
    private void start(Server node, boolean withoutData) {
        runStartStep(node, () -> launcher.restart(node.managedNode(), withoutData));
        clearProcessFaults(node);
    }

    /**
     * Waits until the node has loaded its data, while other nodes run. Returns false if the deployment closes first.
     */
    boolean awaitLoaded(Server node) {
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
    public void removeProxy(Server proxy) {
        launcher.ifOpen(() -> {
            launcher.proxies().remove(proxy.managedNode());
            clearProcessFaults(proxy);
            deployment.serverRegistry().refresh();
        });
    }

    private static void runStartStep(Server node, Runnable step) {
        try {
            step.run();
        } catch (RuntimeException e) {
            throw new StartFailedException(node + " cannot start: " + e.getMessage(), e);
        }
    }

    /** Unregisters the node's pause, and the faults that last while it is down. */
    public void clearProcessFaults(Server node) {
        faults.unregister(Kind.PAUSE, node);
        faults.unregister(Kind.CRASH, node);
        faults.unregister(Kind.DAMAGE_FILE, node);
        faults.unregister(Kind.LOSE_DISK, node);
    }

    /** Heals all faults except paused migrations. If nodes cannot start, it starts the others and then throws. */
    public void healAll(boolean keepClock) {
        List<Server> down = new ArrayList<>();
        List<Server> released = new ArrayList<>();
        List<RuntimeException> failures = new ArrayList<>();
        deployment.atSafepoint(() -> {
            healInPlace(keepClock);
            if (loadingHolds != null) {
                released.addAll(loadingHolds.releaseAll());
            }
            if (relocations != null) {
                relocations.returnAll();
            }
            deployment.servers().stream()
                    .filter(node -> node.state() == NodeState.DOWN)
                    .forEach(down::add);
            down.forEach(node -> runCollectingFailure(() -> start(node, false), failures));
        });
        Stream.concat(down.stream(), released.stream())
                .forEach(node -> runCollectingFailure(() -> awaitLoaded(node), failures));
        throwFirst(failures);
    }

    /** Delivers requests that a fault has delayed, so that they execute before the reset and not after it. */
    @Override
    public void prepareReset() {
        if (!deployment.usesRedisServer()
                && !DeploymentReport.faults(deployment).isEmpty()) {
            deployment.atSafepoint(this::beforeNodesReset);
            InternalCalls.run(() -> launcher.runtime().time().settle());
        }
    }

    /** Heals every fault except crashes, because the reset starts the nodes that are down. */
    @Override
    public void beforeNodesReset() {
        healInPlace(false);
        if (loadingHolds != null) {
            var _ = loadingHolds.releaseAll();
        }
        if (relocations != null) {
            relocations.reset();
        }
    }

    /** Removed nodes can have crash faults too. */
    @Override
    public void afterNodesReset() {
        deployment.serverRegistry().currentAndRemovedServers().forEach(this::clearProcessFaults);
    }

    private static void throwFirst(List<RuntimeException> failures) {
        if (!failures.isEmpty()) {
            RuntimeException first = failures.removeFirst();
            failures.forEach(first::addSuppressed);
            throw first;
        }
    }

    private static void runCollectingFailure(Runnable step, List<RuntimeException> failures) {
        try {
            step.run();
        } catch (RuntimeException e) {
            failures.add(e);
        }
    }

    /** Heals the faults that need no start or load of a node. Called at a safepoint. */
    private void healInPlace(boolean keepClock) {
        faults.healNetwork();
        faults.healDisksAndClocks(keepClock);
        deployment.servers().forEach(this::resume);
        deployment.servers().forEach(node -> launcher.lifecycle().stopIfFailed(node.managedNode()));
    }
}
