package io.clusterjar.internal.launch;

import io.clusterjar.engine.config.LostEvents;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.intercept.InjectedCrashException;
import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.node.ServerInstance;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.engine.util.SafeLog;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.TimelineLane;
import io.clusterjar.internal.timeline.TimelineRecorder;
import io.clusterjar.runtime.NodeHost;
import io.clusterjar.runtime.NodeRuntime;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts, stops, crashes and pauses a deployment's nodes, and runs in-process commands on them. Callable from any
 * thread except a node's own.
 */
public final class NodeLifecycle {
    /** Real-time limit for a reply that waits for the disk or a script. */
    private static final Duration REPLY_TIMEOUT = Duration.ofSeconds(60);

    private final Launcher launcher;
    private final NodeRuntime runtime;
    private final TimelineRecorder recorder;
    private final DeploymentLayout layout;
    /** Null unless the deployment has a persistent directory. */
    private @Nullable DeploymentFiles files;

    private final CompositeListener listener = new CompositeListener();
    private final DamageRecovery damage;
    private final RepeatedWarnings failures = new RepeatedWarnings();
    private final Map<String, LostEvents> lostEvents = new ConcurrentHashMap<>();

    NodeLifecycle(Launcher launcher, NodeRuntime runtime, TimelineRecorder recorder, DeploymentLayout layout) {
        this.launcher = launcher;
        this.runtime = runtime;
        this.recorder = recorder;
        this.layout = layout;
        damage = new DamageRecovery(launcher);
    }

    public DamageRecovery damage() {
        return damage;
    }

    /** Returns the same object for every start of a node. */
    public LostEvents lostEventsOf(String node) {
        lostEvents.putIfAbsent(node, new LostEvents());
        return Objects.requireNonNull(lostEvents.get(node));
    }

    /** Sets the persistent metadata. Called before the first node starts. */
    void setFiles(DeploymentFiles newFiles) {
        files = newFiles;
    }

    // ---- listeners

    /** Adds a listener and removes expired ones. */
    public void addListener(DeploymentListener another) {
        runtime.atSafepoint(() -> listener.add(another));
    }

    /** Passes a named event of a node to the listeners. Called at a safepoint. */
    public void publishEvent(ManagedNode managedNode, String event) {
        listener.onEvent(managedNode.name(), event);
        listener.onChange(managedNode.name());
    }

    void recordEvent(ManagedNode managedNode, EventKind event, String text) {
        record(managedNode, event, text);
        launcher.requests().recordingSwitch().onEvent(managedNode, event);
        listener.onEvent(managedNode.name(), event.label());
        listener.onChange(managedNode.name());
    }

    TimelineLane lane(ManagedNode managedNode) {
        return recorder.lane(managedNode.name(), TimelineLane.Type.NODE);
    }

    /** Records an event in a node's lane of the timeline, without notifying the listeners. */
    public void record(ManagedNode managedNode, EventKind event, String text) {
        recorder.record(event, lane(managedNode), null, text);
    }

    // ---- starting

    /** Creates a new incarnation of the node. It listens, but does not yet replicate or gossip. */
    void launch(ManagedNode managedNode) {
        damage.beforeLaunch(managedNode);
        NodeHost host = runtime.createHost(managedNode.name());
        try {
            NodeDefinition definition = managedNode.definition();
            ServerConfig config = definition.config().copy();
            config.lostEvents(lostEventsOf(managedNode.name()));
            NodePorts ports = new NodePorts(
                    host.clock(), host.timers(), host.random(), host.net(), managedNode.disk(), host.memory());
            TimelineLane lane = lane(managedNode);
            EventTrace trace = new EventTrace(launcher, lane, listener);
            NodeProcess process = new NodeProcess(launcher, managedNode, host);
            managedNode.disk().attach(process);
            ServerInstance instance = definition
                    .factory()
                    .create(ports, config, managedNode.addresses().startAddress(), trace, process);
            StateMonitor monitor = createMonitor(managedNode, instance);
            Runnable endOfIteration = new Runnable() {
                @Override
                public void run() {
                    instance.endIteration();
                    recordChanges(monitor, host);
                    recordMove(managedNode);
                }
            };
            host.attach(endOfIteration, new Consumer<>() {
                @Override
                public void accept(Throwable failure) {
                    onFailure(managedNode, failure);
                }
            });
            host.setHeapFull(launcher.machineFaults().isHeapFull(managedNode));
            managedNode.onLaunched(host, instance, monitor);
            launcher.requests().installOn(managedNode);
            launcher.requests().recordingSwitch().attach(managedNode);
            recorder.setAddress(lane, instance.address());
            recordEvent(managedNode, EventKind.STARTED, instance.address().toString());
        } catch (RuntimeException | Error e) {
            host.kill();
            throw e;
        }
    }

    /** Updates the address of a node that has changed its port or host. */
    void recordMove(ManagedNode managedNode) {
        if (managedNode.refreshAddress()) {
            recorder.setAddress(lane(managedNode), managedNode.address());
        }
    }

    /** Gives a stopped node the address of its next start. Called at a safepoint. */
    public void assignAddress(ManagedNode managedNode, Address address) {
        managedNode.addresses().moveTo(address);
        recorder.setAddress(lane(managedNode), address);
    }

    /** Records state changes. If memory runs out, waits and records the full state instead of failing the node. */
    private static void recordChanges(StateMonitor monitor, NodeHost host) {
        try {
            monitor.recordChanges();
        } catch (OutOfMemoryError _) {
            host.memory().await();
            monitor.recordState();
        }
    }

    private StateMonitor createMonitor(ManagedNode managedNode, ServerInstance instance) {
        if (instance instanceof RedisNode node) {
            StateMonitor monitor = new TimelineMonitor(recorder, lane(managedNode), node);
            if (layout.rewritesRoles()) {
                monitor = new RoleTracker(managedNode, node, monitor);
            }
            return files == null ? monitor : files.decorate(managedNode, node, monitor);
        }
        return StateMonitor.NONE;
    }

    // ---- stopping

    private void onFailure(ManagedNode managedNode, Throwable failure) {
        if (failure instanceof InjectedCrashException) {
            managedNode.onStopped();
            saveDownState(managedNode);
            recordEvent(managedNode, EventKind.CRASHED, "");
            launcher.requests().onKilled(managedNode);
            return;
        }
        managedNode.onFailed(failure);
        try {
            saveDownState(managedNode);
        } catch (RuntimeException | Error e) { // may fail for the same reason as the node
            if (e != failure) {
                failure.addSuppressed(e);
            }
        }
        recordEvent(managedNode, EventKind.FAILED, failure.toString());
        listener.onFailure(managedNode.name(), failure);
        SafeLog.log(
                LazyLogger.of(NodeLifecycle.class),
                managedNode.disk().explains(failure) || isCrashLoop(failure) ? Level.DEBUG : Level.ERROR,
                managedNode.name() + ": stopped after an internal failure",
                failure);
    }

    /** Counts a failure. An edge machine restarts its nodes without end, and reports each stop as an event too. */
    private boolean isCrashLoop(Throwable failure) {
        synchronized (failures) {
            return launcher.isProduction()
                    && failures.count(failure.toString(), 0, runtime.time().nowNs()) > RepeatedWarnings.MAX_REPEATS;
        }
    }

    private void saveDownState(ManagedNode managedNode) {
        if (files != null && managedNode.index() != ManagedNode.NO_INDEX) {
            files.onNodeDown(managedNode);
        }
    }

    /** Marks a failed node as down at once. Otherwise it counts as running until the loop's iteration ends. */
    public void stopIfFailed(ManagedNode managedNode) {
        runtime.ifOpen(() -> {
            if (!managedNode.isDown()) {
                managedNode.host().terminateIfFailed();
            }
        });
    }

    /** Kills a node like SIGKILL. */
    public void crash(ManagedNode managedNode) {
        terminate(managedNode, NodeHost::kill, EventKind.CRASHED);
    }

    /** Ends a node's process after {@code SHUTDOWN}. */
    public void exit(ManagedNode managedNode) {
        runtime.atSafepoint(() -> {
            if (!managedNode.isDown()) {
                managedNode.instance().finishShutdown();
            }
            terminate(managedNode, NodeHost::kill, EventKind.STOPPED);
        });
    }

    private void terminate(ManagedNode managedNode, Consumer<NodeHost> stopHost, EventKind kind) {
        runtime.atSafepoint(() -> {
            if (!managedNode.isDown()) {
                NodeHost host = managedNode.host();
                managedNode.onStopped();
                stopHost.accept(host);
                saveDownState(managedNode);
                recordEvent(managedNode, kind, "");
            }
        });
    }

    /**
     * Powers off a node's machine. Its connections go silent, and unsynced data is lost.
     *
     * @throws IllegalStateException if its disk is not in memory
     */
    public void losePower(ManagedNode managedNode) {
        if (!managedNode.disk().isInMemory()) {
            throw new IllegalStateException("Cannot simulate a power loss on " + managedNode.name()
                    + " because it stores its files in a directory. Use in-memory storage");
        }
        runtime.atSafepoint(() -> {
            if (!managedNode.isDown()) {
                terminate(managedNode, NodeHost::losePower, EventKind.CRASHED);
                managedNode.disk().losePower();
                launcher.requests().recordingSwitch().onPowerLoss(managedNode);
            }
        });
    }

    /** Shuts a node down cleanly and reserves its ports. */
    public void stop(ManagedNode managedNode) {
        stop(managedNode, true);
    }

    /**
     * Shuts a node down cleanly.
     *
     * @param reservePorts true to reserve its ports for a restart
     */
    void stop(ManagedNode managedNode, boolean reservePorts) {
        runtime.atSafepoint(() -> {
            if (!managedNode.isDown()) {
                NodeHost host = managedNode.host();
                if (reservePorts) {
                    host.reservePorts();
                }
                managedNode.running().shutDownCleanly();
                managedNode.instance().close();
                managedNode.onStopped();
                host.kill();
                saveDownState(managedNode);
                recordEvent(managedNode, EventKind.STOPPED, "");
            }
        });
    }

    // ---- pausing and commands

    /**
     * Suspends a node like SIGSTOP.
     *
     * @throws IllegalStateException if it is not running
     */
    public void pause(ManagedNode managedNode) {
        runtime.atSafepoint(() -> {
            if (managedNode.state() != ManagedNode.State.RUNNING) {
                String state = managedNode.state() == ManagedNode.State.PAUSED ? "already paused" : "not running";
                throw new IllegalStateException(managedNode.name() + " (" + managedNode.address() + ") is " + state);
            }
            managedNode.instance().setPaused(true);
            managedNode.host().pause();
            managedNode.setPaused(true);
            recordEvent(managedNode, EventKind.PAUSED, "");
        });
    }

    public void resume(ManagedNode managedNode) {
        runtime.atSafepoint(() -> {
            if (managedNode.state() == ManagedNode.State.PAUSED) {
                managedNode.instance().setPaused(false);
                managedNode.host().resume();
                managedNode.setPaused(false);
                recordEvent(managedNode, EventKind.RESUMED, "");
            }
        });
    }

    /**
     * Runs a command in-process and returns the RESP2 reply. Like a client, it waits for a running script and for the
     * fsync that the reply depends on. At a safepoint it completes that work synchronously, which blocks all nodes.
     */
    public byte[] execute(ManagedNode managedNode, String... argv) {
        Args args = Args.of(utf8(argv));
        return callInProcess(managedNode, () -> managedNode.commandServer().execute(args));
    }

    private static byte[][] utf8(String... argv) {
        byte[][] bytes = new byte[argv.length][];
        for (int i = 0; i < argv.length; i++) {
            bytes[i] = argv[i].getBytes(StandardCharsets.UTF_8);
        }
        return bytes;
    }

    /**
     * Runs a command like {@link #execute}, but under its original name, whatever {@code rename-command} configures.
     */
    public byte[] administer(ManagedNode managedNode, String... argv) {
        return administer(managedNode, utf8(argv));
    }

    /** Runs a command with binary arguments. See {@link #administer(ManagedNode, String...)}. */
    public byte[] administer(ManagedNode managedNode, byte[]... argv) {
        Args args = Args.of(argv);
        return callInProcess(managedNode, () -> managedNode.dataNode().executeAsAdmin(args));
    }

    private byte[] callInProcess(ManagedNode managedNode, Supplier<byte[]> command) {
        boolean canBlock = runtime.canBlock();
        NodeHost host = managedNode.host();
        InProcessCall call = new InProcessCall(managedNode, command);
        boolean done = callOnNode(managedNode, () -> canBlock && !host.isSuspended() ? call.start() : call.finish());
        if (!done) {
            await(managedNode, host, call);
        }
        return call.reply();
    }

    /** Runs {@code action} on a running node's loop, as one iteration. */
    public void runOnNode(ManagedNode managedNode, Runnable action) {
        callOnNode(managedNode, () -> {
            action.run();
            managedNode.running().endIteration();
            return null;
        });
    }

    /** Runs an internal command on a node, without access checks and without waiting for the disk. */
    public void executeInternal(ManagedNode managedNode, byte[]... argv) {
        runOnNode(managedNode, () -> managedNode.redisNode().executeInternal(Args.of(argv)));
    }

    /**
     * Starts or ends a batch of commands that count as one iteration; see
     * {@link io.clusterjar.engine.node.NodeInspector#setBatching}. The node fails if it cannot persist the changes.
     */
    public void setBatching(ManagedNode managedNode, boolean enabled) {
        callOnNode(managedNode, () -> {
            managedNode.redisNode().inspector().setBatching(enabled);
            managedNode.redisNode().recordSlotChanges();
            return null;
        });
    }

    private void await(ManagedNode managedNode, NodeHost host, InProcessCall call) {
        boolean[] completed = new boolean[1];
        boolean finished = runtime.await(
                () -> {
                    completed[0] = host.isAlive() && call.isDone();
                    return completed[0] || !host.isAlive() || host.isSuspended();
                },
                REPLY_TIMEOUT,
                Duration.ZERO);
        if (completed[0]) {
            return;
        }
        if (finished && host.isAlive()) { // the node was paused meanwhile, possibly for long
            callOnNode(managedNode, call::finish);
            return;
        }
        runtime.atSafepoint(managedNode::instance); // throws with the reason if the node is down
        throw new IllegalStateException(managedNode.name()
                + (finished
                        ? " was killed before it replied"
                        : " did not reply within " + Durations.format(REPLY_TIMEOUT)));
    }

    /**
     * Runs {@code action} on the node's loop. A disk failure or an {@code Error} fails the node, as it would for a
     * network client, unless it is an {@code OutOfMemoryError} that the node can survive.
     */
    <T extends @Nullable Object> T callOnNode(ManagedNode managedNode, Callable<T> action) {
        NodeHost host = managedNode.host();
        return runtime.call(host, () -> {
            try {
                return action.call();
            } catch (UncheckedIOException e) {
                host.fail(e);
                throw e;
            } catch (InjectedCrashException e) {
                host.fail(e);
                throw new IllegalStateException(managedNode.name() + " was killed before it replied", e);
            } catch (Error e) {
                if (!(e instanceof OutOfMemoryError outOfMemory && managedNode.survives(outOfMemory))) {
                    host.fail(e);
                }
                throw e;
            }
        });
    }
}
