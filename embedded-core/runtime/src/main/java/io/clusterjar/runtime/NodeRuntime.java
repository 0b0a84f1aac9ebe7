package io.clusterjar.runtime;

import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.SeededRandom;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.port.time.TimeLimits;
import io.clusterjar.engine.util.CleanupSteps;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.runtime.os.NameResolver;
import io.clusterjar.runtime.os.PortAllocator;
import io.clusterjar.runtime.tls.ContextCache;
import io.clusterjar.runtime.virtualnet.ListenerRegistry;
import io.clusterjar.runtime.virtualnet.SkipPolicy;
import io.clusterjar.runtime.virtualnet.VirtualNetwork;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.Executors;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hosts nodes and owns their time and network. {@link RealTimeRuntime} runs them on threads with real sockets, and
 * {@link VirtualTimeRuntime} runs the same code on the caller's thread in virtual time.
 */
public abstract class NodeRuntime implements AutoCloseable {
    /** Cluster time between evaluations of a polled condition during a fast-forward: half of the nodes' cron period. */
    static final Duration POLL_STEP = Duration.ofMillis(50);

    private static final Logger LOG = LazyLogger.of(NodeRuntime.class);

    /** The skippable components that belong to no node. */
    final SkippableParts services = new SkippableParts();

    /** The listeners that wait for their address. */
    private final BindWatches binds = new BindWatches();

    private final long seed;
    private final ClusterTime time;
    private final SeededRandom random;
    private final VirtualNetwork network;
    private final ListenerRegistry registry = new ListenerRegistry();
    private final PortAllocator ports = new PortAllocator(registry);
    private final Map<String, NodeHost> hosts = new LinkedHashMap<>();
    private final LingeringHosts lingeringHosts = new LingeringHosts();

    /** Guarded by this. Created on demand, so that a runtime without TLS loads no TLS class. */
    private @Nullable ContextCache tlsContexts;

    /** True if external nodes may join over the cluster bus. */
    private volatile boolean busOpen;

    private volatile boolean warnedOfPeers;

    private int hostCount;
    private volatile @Nullable Runnable onClose;
    private final Map<String, Integer> incarnations = new LinkedHashMap<>();
    private final Map<String, ViewPorts> views = new LinkedHashMap<>();
    private final List<FloatingAddress> floatingAddresses = new ArrayList<>();
    /** Maps the source address of a server process to its node's endpoint. Changed at safepoints. */
    private final Map<String, String> sourceEndpoints = new LinkedHashMap<>();

    /** Creates a runtime. If {@code secret} is null, secrets are also derived from the seed. */
    NodeRuntime(long seed, WallAnchor wall, double speed, @Nullable RandomSource secret) {
        this.seed = seed;
        this.random = new SeededRandom(seed, secret);
        this.time = new ClusterTime(this, wall, speed);
        LongSupplier loopClock = new LongSupplier() {
            @Override
            public long getAsLong() {
                return time.heartbeatNs();
            }
        };
        Consumer<Runnable> safepoint = new Consumer<>() {
            @Override
            public void accept(Runnable action) {
                atSafepoint(action);
            }
        };
        this.network = new VirtualNetwork(random.fork("faults"), loopClock, safepoint);
    }

    public final long seed() {
        return seed;
    }

    public final ClusterTime time() {
        return time;
    }

    public final VirtualNetwork network() {
        return network;
    }

    /**
     * Lets external nodes connect to the cluster bus of nodes hosted from now on. Otherwise the bus binds no real port.
     */
    public final void openBus() {
        busOpen = true;
    }

    final boolean hasOpenBus() {
        return busOpen && followsRealTime();
    }

    /** Attributes connections from the local address {@code host} to {@code endpoint}. Called at a safepoint. */
    final void registerSourceAddress(String host, String endpoint) {
        sourceEndpoints.put(host, endpoint);
    }

    /** Returns the endpoint registered for a source address, or null. */
    final @Nullable String endpointOfSource(String host) {
        return sourceEndpoints.get(host);
    }

    /** Returns the resolver for host names, which closes with the runtime. */
    public abstract NameResolver names();

    /** Returns true on an edge machine, where the loops wait neither for a name nor for an address to bind. */
    boolean isProduction() {
        return false;
    }

    /** Returns the problems of the listeners, which only an edge machine watches. */
    public final BindWatches binds() {
        return binds;
    }

    /** Returns the name of the deployment for log lines. */
    String name() {
        return "simulation";
    }

    /** Called on a loop when an external node connects to the cluster bus. */
    final void onExternalPeer(Address from) {
        if (!time.runsAtRealSpeed() && !warnedOfPeers) {
            warnedOfPeers = true;
            LOG.log(
                    Level.WARNING,
                    name() + ": an external node connected from " + from + " while the cluster clock differs from"
                            + " real time. The nodes may mark each other as FAIL");
        }
    }

    /** Returns the addresses of external nodes connected to the cluster bus. Called at a safepoint. */
    final List<Address> externalPeers() {
        List<Address> peers = new ArrayList<>();
        for (NodeHost host : hosts.values()) {
            host.addExternalPeers(peers);
        }
        return peers;
    }

    /**
     * Creates a host on the loop with the fewest nodes.
     *
     * @throws IllegalArgumentException if a live node has this name
     */
    public final NodeHost createHost(String endpoint) {
        return callAtSafepoint(new Supplier<>() {
            @Override
            public NodeHost get() {
                return addHost(endpoint);
            }
        });
    }

    private NodeHost addHost(String endpoint) {
        if (hosts.containsKey(endpoint)) {
            throw new IllegalArgumentException("endpoint=" + endpoint + " is already in use");
        }
        network.powerOn(endpoint);
        EventLoop leastLoaded = loops().getFirst();
        for (EventLoop loop : loops()) {
            loop.terminateFailed(); // otherwise a failure of the node's previous incarnation would stop the new one
            if (loop.hosts.size() < leastLoaded.hosts.size()) {
                leastLoaded = loop;
            }
        }
        // Each incarnation gets its own random stream. A restarted node must not repeat the IDs of the previous one.
        int incarnation = incarnations.getOrDefault(endpoint, 0) + 1;
        incarnations.put(endpoint, incarnation);
        NodeHost host = new NodeHost(
                this, endpoint, ++hostCount, leastLoaded, random.fork("node " + endpoint + " life " + incarnation));
        leastLoaded.addHost(host);
        hosts.put(endpoint, host);
        return host;
    }

    /** Returns the named client view, creating it and its ports if necessary. Its endpoint is {@code client:name}. */
    public final ViewPorts view(String name) {
        return callAtSafepoint(() -> {
            ViewPorts view = views.get(name);
            return view != null ? view : open(new ViewPorts(this, name));
        });
    }

    private ViewPorts open(ViewPorts view) {
        views.put(view.name(), view);
        try {
            for (NodeHost host : hosts.values()) {
                host.hostNet().openFor(view);
            }
            return view;
        } catch (RuntimeException | Error e) {
            view.close(); // a view is useless unless it reaches every node
            throw e;
        }
    }

    /** Returns the TLS contexts of the hosts. */
    public final synchronized ContextCache tlsContexts() {
        if (tlsContexts == null) {
            tlsContexts = new ContextCache();
        }
        return tlsContexts;
    }

    /** Returns the live hosts in creation order. */
    public final List<NodeHost> hosts() {
        List<NodeHost> all = new ArrayList<>();
        atSafepoint(() -> all.addAll(hosts.values()));
        return all;
    }

    /**
     * Runs {@code action} while all loops are stopped, waits for it and rethrows its failure. Faults, clock changes,
     * queries and lifecycle operations all use this. On a loop's thread, the action runs on that thread.
     *
     * <p>The safepoint is the runtime's global lock. Callers must not hold a lock that a safepoint action may need.
     *
     * @throws RuntimeClosedException if the runtime is closed before or during the call
     */
    public abstract void atSafepoint(Runnable action);

    /** Like {@link #atSafepoint}, but returns the result of {@code action}. */
    public final <T> T callAtSafepoint(Supplier<T> action) {
        return SafepointResult.of(this, action);
    }

    /**
     * Runs {@code action} on the node's loop, even if the node is paused, and returns its result or rethrows its
     * failure. Must not be called from node callbacks, which could deadlock.
     */
    public abstract <T extends @Nullable Object> T call(NodeHost host, Callable<T> action);

    /**
     * Like {@link #call}, but may return before the task has run. Tasks of one thread run in order, and must not throw.
     * A task that is still queued when the runtime closes never runs.
     */
    public void submit(NodeHost host, Runnable task) {
        call(host, Executors.callable(task));
    }

    /** Runs a read-only query while all loops are stopped. May be cheaper than {@link #atSafepoint}. */
    public abstract <T extends @Nullable Object> T inspect(Supplier<T> action);

    /** Like {@link #inspect}, but reads the final state if the runtime is closed. */
    public final <T extends @Nullable Object> T query(Supplier<T> action) {
        if (!isClosed()) {
            try {
                return inspect(action);
            } catch (RuntimeClosedException e) {
                if (!isClosed()) {
                    throw e;
                }
            }
        }
        return action.get();
    }

    /** Runs {@code action} at a safepoint. Returns false instead if the runtime is closed. */
    public final boolean ifOpen(Runnable action) {
        if (isClosed()) {
            return false;
        }
        try {
            atSafepoint(action);
            return true;
        } catch (RuntimeClosedException _) {
            return false;
        }
    }

    /**
     * Returns true if the caller may block while the nodes run. It may not at a safepoint, on a loop or in virtual
     * time.
     */
    public abstract boolean canBlock();

    /**
     * Waits until {@code condition} holds. It is evaluated with all loops stopped, after each iteration that did work.
     *
     * @param timeout real time, or cluster time in a virtual-time runtime
     * @param fastForward the cluster time that may be skipped while waiting, or zero to leave the clock alone
     * @return true if the condition held
     */
    public abstract boolean await(BooleanSupplier condition, Duration timeout, Duration fastForward);

    /**
     * Like {@link #await}, but in real time the loops keep running during the evaluation. The condition may therefore
     * use clients and block, but does not see a consistent state. After the fast-forward, the wait continues in real
     * time until the timeout.
     */
    public abstract boolean poll(BooleanSupplier condition, Duration timeout, Duration fastForward);

    /** Sets an action that runs once on closing, at a safepoint and before the nodes are killed. */
    public final void onClose(Runnable action) {
        if (isClosed()) {
            throw new RuntimeClosedException("The deployment is closed");
        }
        onClose = action;
    }

    /**
     * Kills all nodes. All sockets, selectors and threads are released on return, also for concurrent callers.
     * Idempotent.
     *
     * @throws IllegalStateException if called on one of the runtime's threads or at a safepoint
     */
    @Override
    public abstract void close();

    public abstract boolean isClosed();

    /** Runs {@code task} on the first loop after {@code delay} of base time. Called at a safepoint. */
    public final void after(Duration delay, Runnable task) {
        after(delay, SkipPolicy.END_BEFORE, task);
    }

    /** Like {@link #after}, for periodic work that a skip of idle time postpones. See {@link #limitSkipping}. */
    public final void afterHeartbeat(Duration delay, Runnable task) {
        after(delay, SkipPolicy.POSTPONE, task);
    }

    private void after(Duration delay, SkipPolicy policy, Runnable task) {
        loops().getFirst()
                .scheduleAtBase(time.nowNs() + TimeLimits.check("delay", delay).toNanos(), policy, task);
    }

    /** Registers the deadlines of a component that belongs to no node, in base time. Called at a safepoint. */
    public final void limitSkipping(Skippable service) {
        services.add(service);
    }

    /** Runs a slow task that accesses no node state, without blocking any node. */
    abstract void runInBackground(Runnable task);

    /** Makes a loop run the completion that a background task has queued. Called on the thread of that task. */
    void runQueued(EventLoop loop) {
        loop.wakeupIfSleeping();
    }

    /** Waits for all background tasks, so that a clock advance does not outrun them. Returns true if there were any. */
    abstract boolean awaitBackgroundTasks();

    abstract List<EventLoop> loops();

    /** Returns a memory budget for one node or disk, to be used by one thread at a time. */
    public abstract Memory memory();

    /** Returns true if the clock runs by itself, and false in virtual time. */
    public abstract boolean followsRealTime();

    /** Throws in virtual time. */
    abstract void requireRealTime(String operation);

    /** Advances by {@code durationNs} or until the condition holds. */
    abstract boolean advance(long durationNs, BooleanSupplier condition);

    /** Advances by {@code durationNs} and skips idle time, if enabled. Returns false if it timed out. */
    abstract boolean advanceSkipping(long durationNs, BooleanSupplier timedOut);

    /** Releases the ports reserved for a dead node that will not restart. */
    public final void releasePorts(String endpoint) {
        ports.reserved().release(endpoint);
    }

    /** Returns true if a node listens on the address, or has done so. */
    public final boolean hasListenedAt(Address address) {
        return registry().isKnown(address);
    }

    final ListenerRegistry registry() {
        return registry;
    }

    final PortAllocator ports() {
        return ports;
    }

    final Map<String, ViewPorts> views() {
        return views;
    }

    final List<FloatingAddress> floatingAddresses() {
        return floatingAddresses;
    }

    final List<NodeHost> liveHosts() {
        return new ArrayList<>(hosts.values());
    }

    /** Called at a safepoint or on the host's loop. Synchronised because nodes on other loops may fail concurrently. */
    final void removeHost(NodeHost host) {
        synchronized (hosts) {
            if (hosts.remove(host.endpoint(), host)) {
                host.loop().hosts.remove(host);
                lingeringHosts.add(host);
            }
        }
    }

    final void killAll() {
        CleanupSteps steps = new CleanupSteps();
        Runnable closeAction = onClose;
        if (closeAction != null) {
            steps.run(closeAction);
        }
        for (FloatingAddress floating : floatingAddresses) {
            steps.run(floating::close);
        }
        for (NodeHost host : new ArrayList<>(hosts.values())) {
            steps.run(host::shutdown);
        }
        lingeringHosts.releaseSockets(steps);
        steps.rethrow();
    }

    /** Called during a clock advance after each iteration that did work. */
    void onIteration() {}

    /** Returns the host of a server whose configuration names none. */
    public String defaultHost() {
        return registry.virtualAddresses().host();
    }
}
