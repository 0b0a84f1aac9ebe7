package io.clusterjar.runtime;

import io.clusterjar.base.LazyLogger;
import io.clusterjar.base.Memory;
import io.clusterjar.base.Steps;
import io.clusterjar.net.Address;
import io.clusterjar.net.TlsSettings;
import io.clusterjar.net.virtual.Directory;
import io.clusterjar.net.virtual.VirtualNetwork;
import io.clusterjar.runtime.real.PortChooser;
import io.clusterjar.runtime.tls.TlsContexts;
import io.clusterjar.time.RandomSource;
import io.clusterjar.time.SeededRandom;
import io.clusterjar.time.TimeLimits;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Hosts nodes, and owns their time and their network. Two make one code path: {@link LiveWorld} runs nodes on threads
 * with real sockets, {@link SteppedWorld} on the caller's thread in virtual time.
 */
public abstract class World implements AutoCloseable {
    /** Cluster time between two looks from outside, when it passes as fast as it can: half of what nodes decide in. */
    static final Duration STRIDE = Duration.ofMillis(50);

    private static final Logger LOG = LazyLogger.of(World.class);

    private final long seed;
    private final ClusterTime time;
    private final SeededRandom random;
    private final VirtualNetwork network;
    private final Directory directory = new Directory();
    private final PortChooser ports = new PortChooser(directory);
    private final Map<String, NodeHost> hosts = new LinkedHashMap<>();
    /** Hosts that are dead and still have sockets. */
    private final List<NodeHost> remains = new ArrayList<>();

    /** What was read last for TLS: as a rule all nodes have the same settings. */
    private volatile @Nullable TlsContexts tlsContexts;

    /** Whether nodes outside may join the clusters of those inside. */
    private volatile boolean busOpen;

    private volatile boolean warnedOfPeers;

    private int hostCount;
    private Runnable atEnd = () -> {};
    private final Map<String, Integer> lives = new LinkedHashMap<>();
    private final Map<String, ViewPorts> views = new LinkedHashMap<>();
    /** Processes that speak for a node, by the address from which they do. Changed at safepoints. */
    private final Map<String, String> speakers = new LinkedHashMap<>();

    /** Its {@code secret} is null when all of its chance comes from the seed. */
    World(long seed, WallAnchor wall, double speed, @Nullable RandomSource secret) {
        this.seed = seed;
        this.random = new SeededRandom(seed, secret);
        this.time = new ClusterTime(this, wall, speed);
        this.network = new VirtualNetwork(random.fork("faults"), this::loopTimeNs, this::atSafepoint);
    }

    /** What all its chance comes from. */
    public final long seed() {
        return seed;
    }

    /** The world's time. */
    public final ClusterTime time() {
        return time;
    }

    /** The world's network and its faults. */
    public final VirtualNetwork network() {
        return network;
    }

    /**
     * Opens the cluster bus of nodes that are hosted from now on to nodes outside, which have a clock of their own.
     * Without it a bus has no port of the machine: it costs nothing, and nobody disturbs.
     */
    public final void openBus() {
        busOpen = true;
    }

    final boolean hasOpenBus() {
        return busOpen && followsRealTime();
    }

    /** Who connects from the address {@code host} of this machine stands at {@code endpoint}. At a safepoint. */
    final void speaks(String host, String endpoint) {
        speakers.put(host, endpoint);
    }

    /** The endpoint at which they stand who connect from an address of this machine, if it is a node's. */
    final @Nullable String speaker(String host) {
        return speakers.get(host);
    }

    /** Returns the name of the deployment for log lines. */
    String name() {
        return "simulation";
    }

    /** A node outside has connected by the cluster bus. On a loop. */
    final void peerCame(Address from) {
        if (!time.isReal() && !warnedOfPeers) {
            warnedOfPeers = true;
            LOG.log(
                    Level.WARNING,
                    name() + ": an external node connected from " + from + " while the cluster clock differs from"
                            + " real time. The nodes may mark each other as FAIL");
        }
    }

    /** Nodes outside that are connected by the cluster bus, in the order in which they came. At a safepoint. */
    final List<Address> peersOutside() {
        List<Address> peers = new ArrayList<>();
        for (NodeHost host : hosts.values()) {
            host.addPeersOutside(peers);
        }
        return peers;
    }

    /**
     * Makes a home for a node, on the loop that has the fewest.
     *
     * @throws IllegalArgumentException when the name is in use by a node that is alive
     */
    public final NodeHost host(String endpoint) {
        NodeHost[] made = new NodeHost[1];
        atSafepoint(() -> {
            if (hosts.containsKey(endpoint)) {
                throw new IllegalArgumentException("endpoint=" + endpoint + " is already in use");
            }
            network.powerOn(endpoint);
            EventLoop least = loops().get(0);
            for (EventLoop loop : loops()) {
                if (loop.hosts.size() < least.hosts.size()) {
                    least = loop;
                }
            }
            // Each life draws anew: a restarted process that repeated its ids would pass for the one that died.
            int life = lives.merge(endpoint, 1, Integer::sum);
            NodeHost host =
                    new NodeHost(this, endpoint, ++hostCount, least, random.fork("node " + endpoint + " life " + life));
            least.admit(host);
            hosts.put(endpoint, host);
            made[0] = host;
        });
        return made[0];
    }

    /**
     * A place for clients to stand: listening ports of its own for every node, and an endpoint {@code client:name} for
     * faults. The same name gives the same view.
     */
    public final ViewPorts view(String name) {
        ViewPorts[] found = new ViewPorts[1];
        atSafepoint(() -> {
            ViewPorts view = views.get(name);
            found[0] = view != null ? view : open(new ViewPorts(this, name));
        });
        return found[0];
    }

    private ViewPorts open(ViewPorts view) {
        views.put(view.name(), view);
        try {
            for (NodeHost host : hosts.values()) {
                host.hostNet().openFor(view);
            }
            return view;
        } catch (RuntimeException | Error e) {
            view.close(); // with ports for some nodes only it would be of no use
            throw e;
        }
    }

    TlsContexts tlsContexts(TlsSettings settings) {
        TlsContexts last = tlsContexts;
        if (last == null || !last.areOf(settings)) {
            last = new TlsContexts(settings);
            tlsContexts = last;
        }
        return last;
    }

    /** The hosts that are alive, in the order in which they were made. */
    public final List<NodeHost> hosts() {
        List<NodeHost> all = new ArrayList<>();
        atSafepoint(() -> all.addAll(hosts.values()));
        return all;
    }

    /**
     * Runs {@code action} while every loop stands still, and returns when it is done; what it throws, this throws. This
     * is how faults, clock changes, questions and starting and stopping of nodes come in. On a loop's own thread it is
     * run directly.
     *
     * <p>This is the only lock there is. Nobody may come here with another one in hand that somebody at a safepoint
     * could want.
     *
     * @throws WorldClosedException when the world is closed, or was meanwhile
     */
    public abstract void atSafepoint(Runnable action);

    /**
     * Runs {@code question} on the node's loop and waits for the answer; also when the node is paused. What it throws,
     * this throws. Not for nodes' own callbacks, which would wait for each other.
     */
    public abstract <T extends @Nullable Object> T call(NodeHost host, Callable<T> question);

    /**
     * Asks something while all loops stand still; the question must change nothing. May cost less than
     * {@link #atSafepoint}.
     */
    public abstract <T extends @Nullable Object> T look(Supplier<T> question);

    /** Asks something while all loops stand still; of a closed world, how it stood last. */
    public final <T extends @Nullable Object> T query(Supplier<T> question) {
        if (!isClosed()) {
            try {
                return look(question);
            } catch (WorldClosedException e) {
                if (!isClosed()) {
                    throw e;
                }
            }
        }
        return question.get();
    }

    /**
     * Runs {@code action} while all loops stand still, unless this is closed, also meanwhile: then there is nothing
     * left to act on.
     *
     * @return whether it was run
     */
    public final boolean ifOpen(Runnable action) {
        if (isClosed()) {
            return false;
        }
        try {
            atSafepoint(action);
            return true;
        } catch (WorldClosedException e) {
            return false;
        }
    }

    /**
     * Whether the caller may wait for nodes that go on without him: not where they stand still for him, nor where
     * nothing happens but by him.
     */
    public abstract boolean mayWait();

    /**
     * Waits until {@code condition} holds, which is looked at while all loops stand still, after each turn that did
     * something.
     *
     * @param deadline time after which it is given up: real time in a live world, cluster time in a stepped one
     * @param fastForward how much cluster time may pass as fast as it can meanwhile; zero lets time run as it does
     * @return whether it held
     */
    public abstract boolean await(BooleanSupplier condition, Duration deadline, Duration fastForward);

    /**
     * As {@link #await}, but in a live world the loops go on while the condition is looked at: it may ask nodes through
     * clients, wait for other threads, and take its time. What it asks in several questions is of several moments. When
     * as much cluster time has passed as may, a live world goes on in real time until the deadline.
     */
    public abstract boolean poll(BooleanSupplier condition, Duration deadline, Duration fastForward);

    /** Says what is done when this is closed: once, while everything stands still and the nodes still live. */
    public final void atEnd(Runnable action) {
        atSafepoint(() -> atEnd = action);
    }

    /**
     * Ends all nodes. When it returns, also to those who close at the same time, sockets, selectors and threads are
     * gone. Closing twice is fine.
     *
     * @throws IllegalStateException on a thread of its own, or where everything stands still for the caller
     */
    @Override
    public abstract void close();

    /** Whether it is closed: whatever was to be done in it is done or will not be. Any thread. */
    public abstract boolean isClosed();

    /** Runs {@code task} after {@code delay} of base time, between two turns of the nodes. At a safepoint. */
    public final void after(Duration delay, Runnable task) {
        loops().get(0).schedule(time.nowNs() + TimeLimits.check("delay", delay).toNanos(), task);
    }

    /** Runs {@code errand}, which may take a while and touches no node, where it holds up none. */
    abstract void aside(Runnable errand);

    /** Waits for all errands to end, so that time does not run away from them; whether there were any. */
    abstract boolean awaitErrands();

    abstract List<EventLoop> loops();

    /** What one more node, or its disk, may claim of memory; used by one thread at a time. */
    public abstract Memory memory();

    /** Whether its time follows real time by itself; else it passes only when it is told to. */
    public abstract boolean followsRealTime();

    /** Refuses what needs real time. */
    abstract void requireRealTime(String verb);

    /** Advances by {@code durationNs} or until the condition holds. */
    abstract boolean advance(long durationNs, BooleanSupplier condition);

    /** Nobody comes back as {@code endpoint}, which is dead: the ports that are kept for it are anybody's now. */
    public final void releasePorts(String endpoint) {
        ports.kept().release(endpoint);
    }

    final Directory directory() {
        return directory;
    }

    final PortChooser ports() {
        return ports;
    }

    final Map<String, ViewPorts> views() {
        return views;
    }

    final List<NodeHost> liveHosts() {
        return new ArrayList<>(hosts.values());
    }

    /** At a safepoint, or on the host's loop, while others may fail on theirs. */
    final void forget(NodeHost host) {
        synchronized (hosts) {
            if (hosts.remove(host.endpoint(), host)) {
                host.loop().hosts.remove(host);
                remains.removeIf(dead -> !dead.hasRemains());
                if (host.hasRemains()) {
                    remains.add(host);
                }
            }
        }
    }

    final void killAll() {
        Steps steps = new Steps();
        steps.take(atEnd);
        new ArrayList<>(hosts.values()).forEach(host -> steps.take(host::leave));
        remains.forEach(host -> steps.take(host::clearAway));
        remains.clear();
        steps.end();
    }

    private long loopTimeNs() {
        return time.nowNs();
    }

    /** A turn did something, in a world that is stepped or advanced. */
    void turned() {}
}
