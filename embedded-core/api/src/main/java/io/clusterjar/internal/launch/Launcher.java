package io.clusterjar.internal.launch;

import io.clusterjar.engine.node.RedisInstance;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.internal.settings.AnnouncedAddresses;
import io.clusterjar.internal.settings.ClockSettings;
import io.clusterjar.internal.timeline.NetworkRecorder;
import io.clusterjar.internal.timeline.TimelineRecorder;
import io.clusterjar.runtime.NodeRuntime;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Starts the nodes of a deployment in one runtime, and adds, removes, restarts and resets them. {@link NodeLifecycle}
 * has the other lifecycle operations. Callable from any thread except a node's own.
 */
public final class Launcher implements AutoCloseable {

    private final LaunchSpec spec;
    private final NodeRuntime runtime;
    private final TimelineRecorder recorder;
    private final NodeRoster roster = new NodeRoster();
    private final MachineFaults machineFaults = new MachineFaults(this);
    private final RequestRuleRegistry requests;
    private final DeploymentLayout layout;
    /** Null unless the deployment has a persistent directory. */
    private @Nullable DeploymentFiles files;

    private final NodeLifecycle lifecycle;
    private final Proxies proxies;
    private final DelayedStarts delayedStarts;
    private DataLoader data = DataLoader.NONE;
    private volatile boolean complete = true;
    private volatile boolean replayable;
    private final AtomicInteger resets = new AtomicInteger();

    private Launcher(LaunchSpec spec, NodeRuntime runtime, DeploymentLayout layout) {
        this.spec = spec;
        this.runtime = runtime;
        this.layout = layout;
        recorder = new TimelineRecorder(
                spec.name(),
                runtime.seed(),
                runtime.time().nowNsSupplier(),
                runtime.time().epochNsSupplier(),
                spec.production() ? TimelineRecorder.MAX_EVENTS_IN_PRODUCTION : TimelineRecorder.MAX_EVENTS);
        requests = new RequestRuleRegistry(this, spec);
        lifecycle = new NodeLifecycle(this, runtime, recorder, layout);
        delayedStarts = new DelayedStarts(this);
        proxies = new Proxies(runtime, lifecycle);
        runtime.network().setObserver(new NetworkRecorder(recorder));
        runtime.onClose(new Runnable() {
            @Override
            public void run() {
                DeploymentShutdown.run(roster, proxies, files, spec.disks());
            }
        });
        if (spec.openBus()) {
            runtime.openBus();
        }
    }

    /**
     * Starts all nodes.
     *
     * @param runtime the runtime, which is closed with the deployment
     * @throws java.io.UncheckedIOException if a port or file is unavailable; nothing is left running
     */
    public static Launcher start(LaunchSpec spec, NodeRuntime runtime, DeploymentLayout layout) {
        Launcher launcher = new Launcher(spec, runtime, layout);
        try {
            launcher.data = DataLoader.of(spec, !runtime.followsRealTime());
            Disk disk = spec.disks().deploymentDisk(spec.fileAccess()).orElse(null);
            if (disk != null) {
                launcher.files = new DeploymentFiles(disk, launcher.roster, layout);
                launcher.lifecycle.setFiles(launcher.files);
                layout.requireCompatible(launcher.files.previous());
            }
            for (NodeDefinition definition : spec.definitions()) {
                launcher.roster.addInitial(launcher.createNode(launcher.roster.nextIndex(), definition));
            }
            JointStart.run(launcher, launcher.files);
            return launcher;
        } catch (RuntimeException | Error e) {
            launcher.close();
            throw e;
        }
    }

    /** Launches the initial nodes and forms their topology. Called at a safepoint. */
    void launchAll() {
        restoreMembership();
        for (ManagedNode node : nodes()) {
            lifecycle.launch(node);
        }
        formTopology();
    }

    /** Creates a stopped node and opens its disk. */
    private ManagedNode createNode(int index, NodeDefinition definition) {
        return new ManagedNode(index, definition.onDefaultHost(runtime), spec.openDisk(definition, runtime.memory()));
    }

    private ManagedNode createAddedNode(int index) {
        NodeDefinition definition = NodeDefinition.ofRedis(index, spec.configForAddedNodes(), 0);
        AnnouncedAddresses.checkNodes(spec.name(), definition);
        return createNode(index, definition);
    }

    /** Restores the node additions and removals of the previous deployment in this directory. */
    private void restoreMembership() {
        List<Integer> previous = files == null ? List.of() : files.previous().present();
        if (!previous.isEmpty()) {
            nodes().stream().filter(node -> !previous.contains(node.index())).forEach(roster::remove);
            previous.stream()
                    .filter(index -> index >= spec.definitions().size())
                    .forEach(index -> roster.add(createAddedNode(index)));
        }
    }

    private void formTopology() {
        if (files == null) {
            layout.form(nodes());
            complete = layout.isComplete();
        } else {
            complete = layout.restore(nodes(), files.previous());
        }
    }

    // ---- accessors

    public String name() {
        return spec.name();
    }

    /** Returns the first node's initial password, or an empty string. */
    public String password() {
        return spec.definitions().getFirst().config().password();
    }

    boolean hasOpenBus() {
        return spec.openBus();
    }

    public NodeRuntime runtime() {
        return runtime;
    }

    public DeploymentLayout layout() {
        return layout;
    }

    /** Returns true if the nodes belong to an edge machine. */
    public boolean isProduction() {
        return spec.production();
    }

    /** Returns all nodes in the order in which they were added. */
    public List<ManagedNode> nodes() {
        return roster.present();
    }

    public Proxies proxies() {
        return proxies;
    }

    /** Returns the starts that {@code key-load-delay} postpones. */
    public DelayedStarts delayedStarts() {
        return delayedStarts;
    }

    public DataLoader data() {
        return data;
    }

    public NodeLifecycle lifecycle() {
        return lifecycle;
    }

    public MachineFaults machineFaults() {
        return machineFaults;
    }

    public RequestRuleRegistry requests() {
        return requests;
    }

    public TimelineRecorder recorder() {
        return recorder;
    }

    /**
     * Returns true if the deployment started with a complete topology. One restored from a directory may be degraded.
     */
    public boolean isComplete() {
        return complete;
    }

    /** Returns the number of resets so far. */
    public int resets() {
        return resets.get();
    }

    public boolean isClosed() {
        return runtime.isClosed();
    }

    // ---- lifecycle

    /** Restarts a node, stopping it first if necessary. The caller must then poll {@link #continueStart}. */
    public void restart(ManagedNode node, boolean withoutData) {
        runtime.atSafepoint(() -> {
            if (!roster.contains(node) && !proxies.present().contains(node)) {
                throw new IllegalStateException(node.name() + " was removed from " + name());
            }
            lifecycle.stop(node);
            if (withoutData) {
                node.deleteFiles();
            }
            lifecycle.launch(node);
            try {
                node.startRole().applyTo(node);
            } catch (RuntimeException | Error e) {
                lifecycle.crash(node);
                throw e;
            }
            continueStart(node);
        });
    }

    /**
     * Lets a restarted node load for a few milliseconds, and starts it once it has finished.
     *
     * @return true if it has started or stopped, or if a timer will start it: see {@link DelayedStarts#await}
     */
    public boolean continueStart(ManagedNode node) {
        return runtime.callAtSafepoint(() -> node.isDown() || node.hasStarted() || startWhenLoaded(node));
    }

    private boolean startWhenLoaded(ManagedNode node) {
        try {
            if (!lifecycle.damage().load(node)) {
                return delayedStarts.schedule(node);
            }
            node.start();
        } catch (RuntimeException | Error e) {
            lifecycle.crash(node);
            throw e;
        }
        node.recordState();
        return true;
    }

    /**
     * Adds a node, configured like the first node. It continues a fixed range of ports if it can. It runs the version
     * of its master, or else the current version of the first node.
     *
     * @param master the node to replicate from, or null for a master
     * @throws IllegalStateException if there is no running node to join
     */
    public ManagedNode add(@Nullable ManagedNode master) {
        return runtime.callAtSafepoint(() -> {
            ManagedNode node = createAddedNode(roster.nextIndex());
            try {
                node.version().setProfile((master == null ? nodes().getFirst() : master).profile());
                node.deleteFiles(); // a previous deployment may have left files under this name
                launchAdded(node);
                if (master != null) {
                    LinkVerifier.verifyReplica(node, master);
                }
                layout.join(nodes(), node, master);
                node.start();
            } catch (RuntimeException | Error e) {
                lifecycle.crash(node);
                node.disk().close();
                runtime.releasePorts(node.name());
                throw e;
            }
            if (!replayable) {
                layout.connect(nodes());
            }
            roster.add(node);
            saveMembership();
            node.recordState();
            return node;
        });
    }

    private void launchAdded(ManagedNode node) {
        int port = replayable ? 0 : spec.portForAddedNode(nodes());
        node.addresses().setFirstPort(port);
        try {
            lifecycle.launch(node);
        } catch (UncheckedIOException _) { // the port is in use; any other cause fails the second launch too
            runtime.releasePorts(node.name());
            node.addresses().setFirstPort(0);
            lifecycle.launch(node);
        }
    }

    /** Keeps the packet timing that stored replay lines depend on: changes of membership spread by gossip only. */
    public void keepReplayable() {
        replayable = true;
    }

    public boolean isReplayable() {
        return replayable;
    }

    /** Shuts a node down, makes the others forget it, and deletes its files. */
    public void remove(ManagedNode node) {
        runtime.atSafepoint(() -> {
            if (roster.contains(node)) {
                lifecycle.stop(node, roster.isInitial(node));
                roster.remove(node);
                layout.leave(nodes(), node);
                saveMembership();
                dispose(node);
            }
        });
    }

    private void dispose(ManagedNode node) {
        node.deleteFiles();
        if (!roster.isInitial(node)) {
            node.disk().close();
            runtime.releasePorts(node.name());
        }
    }

    private void saveMembership() {
        if (files != null) {
            files.saveMembership();
        }
    }

    /**
     * Restores the initial membership, versions, configuration and topology, starts stopped nodes and deletes all keys.
     * Clients of running nodes stay connected, except to masters that sentinels had promoted.
     */
    public void reset() {
        runtime.atSafepoint(() -> {
            for (ManagedNode addedNode : roster.reset()) {
                lifecycle.stop(addedNode, false);
                dispose(addedNode);
            }
            saveMembership();
            restoreClocks();
            recorder.clear();
            requests.pruneJournals();
            MastersBeforeReset masters = MastersBeforeReset.of(nodes());
            nodes().stream()
                    .filter(node -> !node.isDown())
                    .forEach(node -> node.instance().releaseMovedPorts());
            for (ManagedNode node : nodes()) {
                if (node.isAsleep() || node.profile() != node.version().initialProfile()) {
                    lifecycle.crash(node); // a sleeping node would not process the reset, and a version needs a restart
                    node.version().setProfile(node.version().initialProfile());
                }
                if (node.isDown()) {
                    lifecycle.launch(node);
                }
                node.instance().reset(node.definition().config());
                node.failedRequests().clear();
                lifecycle.recordMove(node);
            }
            resets.incrementAndGet();
            layout.form(nodes());
            requests.recordingSwitch().clear(); // also forgets the role changes of the reset itself
            complete = layout.isComplete();
            data.onReset(nodes());
            nodes().forEach(ManagedNode::start);
            masters.disconnectClientsOfDemoted();
            nodes().forEach(ManagedNode::recordState);
            proxies.reset();
        });
    }

    /**
     * Removes the skew and accumulated drift of all nodes, and returns the cluster clock to the JVM's unless its offset
     * is kept. This neither causes nor delays a timeout. Called at a safepoint.
     */
    public void restoreClocks() {
        runtime.time().rejoinSystemClock();
        nodes().forEach(node -> node.clock().removeOffset());
        proxies.present().forEach(proxy -> proxy.clock().removeOffset());
    }

    /** Applies a test framework's clock settings where the builder has set none. */
    public void applyClockDefaults(ClockSettings defaults) {
        spec.clock().or(defaults).applyTo(runtime.time());
    }

    /** Makes every node announce its current state to the others. */
    public void announce() {
        runtime.atSafepoint(new Runnable() {
            @Override
            public void run() {
                for (ManagedNode node : nodes()) {
                    if (!node.isDown() && node.instance() instanceof RedisInstance redis) {
                        redis.broadcastPong();
                    }
                }
            }
        });
    }

    /** Clears the timeline, then records {@code reason} and the current state of each node. */
    public void clearTimeline(String reason) {
        runtime.atSafepoint(() -> TimelineMonitor.restart(recorder, reason, nodes(), proxies.present()));
    }

    /** Runs {@code task} after {@code delay} of cluster time. */
    public void after(Duration delay, Runnable task) {
        runtime.atSafepoint(() -> runtime.after(delay, task));
    }

    /**
     * Runs {@code action} at a safepoint.
     *
     * @throws IllegalStateException if the deployment is closed
     */
    public void atSafepoint(Runnable action) {
        runtime.atSafepoint(action);
    }

    /** Runs {@code action} at a safepoint. Returns false instead if the deployment is closed. */
    public boolean ifOpen(Runnable action) {
        return runtime.ifOpen(action);
    }

    /** Runs a query while all loops are stopped. Reads the final state if the deployment is closed. */
    public <T extends @Nullable Object> T query(Supplier<T> action) {
        return runtime.query(action);
    }

    /**
     * Stops all nodes and releases their threads and ports. Concurrent waits fail. Idempotent.
     *
     * @throws IllegalStateException if called from a node callback or at a safepoint
     */
    @Override
    public void close() {
        runtime.close();
    }
}
