package io.clusterjar.internal.deployment;

import io.clusterjar.ClusterClock;
import io.clusterjar.ClusterjarException;
import io.clusterjar.DeploymentClosedException;
import io.clusterjar.EngineLimitException;
import io.clusterjar.NodeEngine;
import io.clusterjar.engine.config.ImportedFiles;
import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.internal.EngineLimits;
import io.clusterjar.internal.InternalCalls;
import io.clusterjar.internal.chaos.ChaosController;
import io.clusterjar.internal.fault.FaultRegistry;
import io.clusterjar.internal.launch.Launcher;
import io.clusterjar.internal.launch.LinkVerifier;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.internal.managed.ControlPlane;
import io.clusterjar.internal.managed.EndpointRecord;
import io.clusterjar.internal.managed.ManagedOptions;
import io.clusterjar.internal.report.InlineState;
import io.clusterjar.internal.reshard.HeldMigration;
import io.clusterjar.internal.simulation.app.AppInstance;
import io.clusterjar.internal.simulation.app.AppInstances;
import io.clusterjar.internal.timeline.EventKind;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * A running deployment: its servers, its topology and the subsystems that observe and change them. The API's handles
 * delegate to it, and document the methods of the same names.
 *
 * <p>Thread-safe in real time. Its methods enter a safepoint themselves and throw the API's exceptions.
 */
public final class Deployment {
    private final Launcher launcher;
    private final List<Resettable> resettables = new CopyOnWriteArrayList<>();
    private final ServerRegistry serverRegistry;
    private final FaultRegistry faultRegistry;
    private final NodeController nodeController;
    private final ClientViews views;
    private final ChaosController chaos = new ChaosController(this);
    private final ClusterClock clock;
    private final DeploymentTopology topology;
    private final List<HeldMigration> heldMigrations = new CopyOnWriteArrayList<>();
    private volatile @Nullable ControlPlane controlPlane;
    private volatile @Nullable AppInstances instances;
    private volatile boolean addressRead;

    public Deployment(Launcher launcher, Function<Deployment, DeploymentTopology> topologyOf) {
        this.launcher = launcher;
        serverRegistry = new ServerRegistry(this);
        faultRegistry = new FaultRegistry(this);
        nodeController = new NodeController(this);
        views = new ClientViews(this);
        clock = new DefaultClusterClock(this, launcher.runtime().time());
        topology = topologyOf.apply(this);
    }

    /**
     * Starts the control plane, if there are options for one, and waits until clients can use the deployment. An edge
     * machine does not wait: its nodes have loaded their data, and the rest depends on other machines.
     */
    public void start(@Nullable ManagedOptions managed) {
        if (managed != null) {
            launcher.atSafepoint(() -> {
                ControlPlane control = ControlPlane.start(launcher, managed, topology.isCluster());
                controlPlane = control;
                addResettable(control);
            });
        }
        if (!launcher.isProduction()) {
            awaitReady();
        }
    }

    // ---- subsystems

    public Launcher launcher() {
        return launcher;
    }

    public DeploymentTopology topology() {
        return topology;
    }

    public ServerRegistry serverRegistry() {
        return serverRegistry;
    }

    public FaultRegistry faultRegistry() {
        return faultRegistry;
    }

    public NodeController nodeController() {
        return nodeController;
    }

    public ClientViews views() {
        return views;
    }

    /** Returns the registry of application instances, which is created on first use. */
    public AppInstances instances() {
        AppInstances existing = instances;
        if (existing != null) {
            return existing;
        }
        return callAtSafepoint(() -> {
            if (instances == null) {
                instances = new AppInstances(this);
            }
            return instances;
        });
    }

    /** Returns the application instances. Only a simulation of an application has any. */
    public List<AppInstance> allInstances() {
        AppInstances registry = instances;
        return registry == null ? List.of() : registry.all();
    }

    /** Returns the embedded Redis nodes that are not down. */
    public List<RedisNode> embeddedNodes() {
        return launcher.nodes().stream()
                .filter(node -> node.state() != ManagedNode.State.DOWN && node.instance() instanceof RedisNode)
                .map(ManagedNode::redisNode)
                .toList();
    }

    public ChaosController chaos() {
        return chaos;
    }

    public ClusterClock clock() {
        return clock;
    }

    public @Nullable ControlPlane controlPlane() {
        return controlPlane;
    }

    /** Returns the list in which held migrations register, oldest first. */
    public List<HeldMigration> heldMigrations() {
        return heldMigrations;
    }

    public Waiter await() {
        return new Waiter(this, Waiter.DEFAULT_TIMEOUT, Duration.ZERO);
    }

    // ---- servers

    public List<Server> servers() {
        return serverRegistry.servers();
    }

    public List<Server> nodes() {
        return serverRegistry.nodes();
    }

    public Server node(int index) {
        List<Server> all = nodes();
        if (index < 0 || index >= all.size()) {
            throw new IllegalArgumentException("index=" + index + " is not within 0 to " + (all.size() - 1));
        }
        return all.get(index);
    }

    public List<Server> runningNodes() {
        List<Server> running = new ArrayList<>();
        for (Server node : nodes()) {
            if (node.isRunning()) {
                running.add(node);
            }
        }
        return running;
    }

    public List<Server> masters() {
        return runningNodes(Server::isMaster);
    }

    public List<Server> replicas() {
        return runningNodes(node -> !node.isMaster());
    }

    public List<Server> replicasOf(Server master) {
        return runningNodes(node -> node.master().orElse(null) == master);
    }

    private List<Server> runningNodes(Predicate<Server> filter) {
        return query(() -> runningNodes().stream().filter(filter).toList());
    }

    public Optional<Server> findMasterOf(String key) {
        return query(() -> Optional.ofNullable(topology.onlyMasterOrNull(key)));
    }

    /** Returns the running master of a slot, or empty if there is none. */
    public Optional<Server> findMasterOfSlot(int slot) {
        return query(() -> Optional.ofNullable(topology.masterOfSlotOrNull(slot)));
    }

    /** Returns the running master of a cluster's slot, or else its owner according to the running nodes. */
    public Server masterOfSlot(int slot) {
        return query(new Supplier<>() {
            @Override
            public Server get() {
                Server master = topology.masterOfSlotOrNull(slot);
                return master != null ? master : reportedOwnerOf(slot);
            }
        });
    }

    private Server reportedOwnerOf(int slot) {
        List<Address> owners = runningNodes().stream()
                .flatMap(node -> node.managedNode().ownerOf(slot).stream())
                .toList();
        String problem = owners.isEmpty()
                ? "not assigned to any node"
                : "owned by " + owners.getFirst() + ", a node outside this deployment";
        return owners.stream()
                .flatMap(owner -> serverRegistry.nodeAt(owner).stream())
                .findFirst()
                .orElseThrow(() -> new ClusterjarException("slot " + slot + " is " + problem + "\n" + summary()));
    }

    public List<EndpointRecord> stableEndpoints() {
        ControlPlane control = controlPlane;
        return control == null ? List.of() : control.endpoints();
    }

    /** Returns the master that the managed failover has chosen, or null without one. Call it at a safepoint. */
    public @Nullable Server managedMaster() {
        ControlPlane control = controlPlane;
        return control != null && control.managesFailover() ? serverRegistry.serverOf(control.master()) : null;
    }

    // ---- state

    public String name() {
        return launcher.name();
    }

    /** Returns what the first node has taken from the user's configuration and ACL files. */
    public ImportedFiles imported() {
        return launcher.nodes().getFirst().definition().config().imported();
    }

    public NodeEngine engine() {
        return switch (launcher.nodes().getFirst().kind()) {
            case PROCESS -> NodeEngine.PROCESS;
            case EXTERNAL -> NodeEngine.EXTERNAL;
            default -> NodeEngine.EMBEDDED;
        };
    }

    /** Returns true if the nodes are real servers, which use the system clock. */
    public boolean usesRedisServer() {
        return engine() != NodeEngine.EMBEDDED;
    }

    public boolean usesTls() {
        return launcher.runtime().followsRealTime()
                && launcher.nodes().getFirst().initialParameter("port").equals("0");
    }

    /** Throws {@link EngineLimitException} unless the nodes are embedded. */
    public void requireEmbedded(String feature) {
        if (usesRedisServer()) {
            throw EngineLimits.embeddedOnly(feature, engine());
        }
    }

    /** Throws {@link EngineLimitException} if the nodes are external servers. */
    public void requireManaged(String feature) {
        if (engine() == NodeEngine.EXTERNAL) {
            throw EngineLimits.managedOnly(feature);
        }
    }

    public boolean isClosed() {
        return launcher.isClosed();
    }

    public void checkOpen() {
        if (launcher.isClosed()) {
            throw new DeploymentClosedException(launcher.name() + " is closed");
        }
    }

    /** Returns true if no network fault is active. */
    public boolean isNetworkHealthy() {
        for (FaultRegistry.Entry entry : faultRegistry.active()) {
            if (entry.target().isNetwork()) {
                return false;
            }
        }
        return true;
    }

    /** Returns the nodes and faults in a few lines, for the message of an exception. */
    public String summary() {
        return InlineState.of(this);
    }

    /** Adds a note to the timeline. */
    public void note(String text) {
        launcher.recorder().record(EventKind.NOTE, null, null, text);
    }

    // ---- safepoints

    /**
     * Runs a query while all nodes are suspended.
     *
     * @throws DeploymentClosedException if the deployment is closed
     */
    public <T extends @Nullable Object> T query(Supplier<T> query) {
        checkOpen();
        try {
            return launcher.query(query);
        } catch (IllegalStateException e) {
            throw InternalCalls.translate(e);
        }
    }

    /** Evaluates a condition like a {@link #query}. */
    boolean holds(BooleanSupplier condition) {
        return query(new Supplier<>() {
            @Override
            public Boolean get() {
                return condition.getAsBoolean();
            }
        });
    }

    /** Like {@link #query}, but reads the final state if the deployment is closed. */
    public <T extends @Nullable Object> T queryEvenIfClosed(Supplier<T> query) {
        return launcher.query(query);
    }

    /** Runs an action that changes the deployment while all nodes are suspended. */
    public void atSafepoint(Runnable action) {
        try {
            launcher.atSafepoint(action);
        } catch (IllegalStateException e) {
            throw InternalCalls.translate(e);
        }
    }

    /** Like {@link #atSafepoint}, for an action with a result. */
    public <T> T callAtSafepoint(Supplier<T> action) {
        try {
            return launcher.runtime().callAtSafepoint(action);
        } catch (IllegalStateException e) {
            throw InternalCalls.translate(e);
        }
    }

    /** Makes every running cluster node broadcast its state. */
    void announce() {
        try {
            launcher.announce();
        } catch (IllegalStateException e) {
            throw InternalCalls.translate(e);
        }
    }

    // ---- reset

    /** Makes a subsystem take part in each {@link #reset}, after those that were added before it. */
    public void addResettable(Resettable subsystem) {
        resettables.add(subsystem);
    }

    public void removeResettable(Resettable subsystem) {
        resettables.remove(subsystem);
    }

    public void reset() {
        checkOpen();
        launcher.data().checkAvailable();
        launcher.runtime().time().cancelCalls("the deployment was reset");
        resettables.forEach(Resettable::beginReset);
        resettables.forEach(Resettable::prepareReset);
        atSafepoint(() -> {
            resettables.forEach(Resettable::beforeNodesReset);
            launcher.reset();
            resettables.forEach(Resettable::afterNodesReset);
        });
        awaitReady();
        InternalCalls.run(() -> launcher.clearTimeline("reset"));
        resettables.forEach(Resettable::finishReset);
    }

    private void awaitReady() {
        query(new Supplier<@Nullable Void>() {
            @Override
            public @Nullable Void get() {
                LinkVerifier.verify(launcher.nodes());
                return null;
            }
        });
        if (!launcher.isComplete()) {
            await().until("all nodes have loaded their data and connected", topology::isStable);
            return;
        }
        await().until("the deployment is ready for clients", new BooleanSupplier() {
            @Override
            public boolean getAsBoolean() {
                // A reused process can still miss the ACKs of a replica that the last test has paused.
                return topology.isReady()
                        && !(usesRedisServer() && new Convergence(Deployment.this).awaitsAcknowledgements());
            }
        });
        if (launcher.data().onReady(launcher)) {
            await().until("the replicas have the initial data", topology::replicated);
        }
        topology.propagateTopology();
    }

    /** Records that the test has asked for the host or the addresses that a client needs. */
    public void onAddressRead() {
        addressRead = true;
    }

    public boolean wasAddressRead() {
        return addressRead;
    }
}
