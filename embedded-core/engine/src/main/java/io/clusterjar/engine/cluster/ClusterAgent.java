package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.Membership;
import io.clusterjar.engine.cluster.gossip.NodeIds;
import io.clusterjar.engine.cluster.gossip.NodesFile;
import io.clusterjar.engine.cluster.gossip.NodesFileException;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.pubsub.ClusterPublisher;
import io.clusterjar.engine.pubsub.PubSub;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.util.SafeLog;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster subsystem of a node. It listens on the bus, drives the state machine with events and a cron, and installs
 * redirects in the engine. {@link ClusterHost} executes the state machine's actions.
 *
 * <p>The lifecycle is construction, {@link #applyPlan} for a new cluster, {@link #start} and {@link #close}. Confined
 * to the node's thread.
 */
public final class ClusterAgent {
    private final Ports ports;
    private static final ConfigKey[] ANNOUNCED = {
        ConfigKey.CLUSTER_ANNOUNCE_IP,
        ConfigKey.CLUSTER_ANNOUNCE_PORT,
        ConfigKey.CLUSTER_ANNOUNCE_TLS_PORT,
        ConfigKey.CLUSTER_ANNOUNCE_BUS_PORT,
        ConfigKey.CLUSTER_ANNOUNCE_HOSTNAME,
        ConfigKey.CLUSTER_ANNOUNCE_HUMAN_NODENAME
    };

    private final ServerConfig config;
    private final ConfiguredClusterSettings settings;
    private final ClusterTrace trace;
    private final BusLinks links;
    private final KeyMigrator migrations;
    private final Engine engine;
    private final Replication replication;
    private final ClusterHost host;
    private final List<Net.Binding> listeners = new ArrayList<>();
    private Address busAddress;
    private ClusterStateMachine stateMachine;
    private final Runnable cronTick = this::cronTick;
    private Timers.@Nullable Timer cron;
    private StartMode startMode = StartMode.NORMAL;
    private boolean started;
    private boolean closed;

    /** The assumptions that a node can make about its peers at start-up. */
    enum StartMode {
        /** As in Redis: the node pings its known peers, and a master waits to learn whether it was failed over. */
        NORMAL,
        /** All nodes start together and this one was not failed over: it pings its peers and serves immediately. */
        IMMEDIATE,
        /** All nodes start together with the same view, so no initial pings are needed. */
        CONVERGED
    }

    /**
     * The agent's environment.
     *
     * @param net carries bus links and the connections of {@code MIGRATE}
     * @param disk stores {@code nodes.conf}
     */
    public record Ports(Clock clock, Timers timers, RandomSource random, Net net, Disk disk) {}

    /**
     * Loads {@code nodes.conf} or generates a new ID, opens the bus, and registers redirects, commands and Pub/Sub
     * forwarding with the engine.
     *
     * @param busAddress the advertised bus address; port 0 selects a free port
     * @param hosts the addresses to bind, at least one
     * @throws NodesFileException if {@code nodes.conf} is corrupt; nothing has been opened in that case
     * @throws java.io.UncheckedIOException if the bus port is in use
     */
    public ClusterAgent(
            Ports ports,
            Engine engine,
            Replication replication,
            PubSub subscribers,
            Address busAddress,
            List<String> hosts,
            ClusterTrace trace) {
        this.ports = ports;
        this.engine = engine;
        this.replication = replication;
        this.trace = trace;
        config = engine.config();
        settings = new ConfiguredClusterSettings(config, busAddress.port());
        links = new BusLinks(this, ports.clock());
        migrations = new KeyMigrator(ports.net(), ports.timers(), ports.clock());
        host = new ClusterHost(ports, engine, replication, subscribers, links, migrations, trace);
        byte[] saved = ports.disk().read(host.nodesFile());
        long nowMs = ports.clock().nowMs();
        RandomSource random = ports.random();
        ClusterStateMachine restored = saved == null || saved.length == 0
                ? null
                : ClusterStateMachine.restore(
                        saved, ports.disk().path() + "/" + host.nodesFile(), settings, host, trace, random, nowMs);
        this.busAddress = busAddress;
        listen(hosts);
        settings.busPort(this.busAddress.port());
        stateMachine = restored != null ? restored : ClusterStateMachine.create(settings, host, trace, random, nowMs);
        engine.addCommands(new ClusterCommands(this));
        engine.addCommands(new MigrateCommands(migrations, engine));
        engine.setRedirects(new SlotRouter(this, engine, config));
        for (ConfigKey key : ANNOUNCED) {
            config.onChange(key, () -> stateMachine.membership().refreshAnnouncement());
        }
        subscribers.setClusterPublisher(new ClusterPublisher() {
            @Override
            public void broadcast(byte[] channel, byte[] message) {
                stateMachine.membership().publish(channel, message, false);
            }

            @Override
            public void broadcastToShard(byte[] channel, byte[] message) {
                stateMachine.membership().publish(channel, message, true);
            }
        });
    }

    /** Returns the commands for a node without cluster mode, which rejects all of them except {@code MIGRATE}. */
    public static List<CommandGroup> commandsWithoutCluster(Net net, Engine engine) {
        return List.of(new ClusterCommands(null), MigrateCommands.standalone(net, engine));
    }

    private void listen(List<String> hosts) {
        boolean tls = config.flag(ConfigKey.TLS_CLUSTER);
        try {
            for (String host : hosts) {
                Listener endpoint = Listener.ofBus(new Address(host, busAddress.port()), tls);
                listeners.add(ports.net().listen(endpoint, this::accept));
                busAddress = busAddress.withPort(listeners.get(0).address().port());
            }
        } catch (UncheckedIOException e) {
            listeners.forEach(Net.Binding::close);
            throw e;
        }
    }

    private StreamHandler accept(Stream stream) {
        StreamBusLink link = links.open(null);
        link.stream(stream);
        if (!started) { // still loading: appear to be down, and the peer will reconnect
            link.reset();
            links.remove(link);
            return link;
        }
        stream.keepAlive((int) Math.min(nodeTimeoutMs() / 1000 * 2, Integer.MAX_VALUE));
        return link;
    }

    /** Becomes member {@code index} of a new cluster. Call this after creating all nodes and before starting any. */
    public void applyPlan(ClusterPlan plan, int index) {
        ClusterPlan.Member own = plan.members().get(index);
        if (!own.id().equals(id())) {
            throw new IllegalArgumentException("index=" + index + " belongs to node " + own.id() + ", not to " + id());
        }
        loadState(plan.nodesFile(index));
        plan.intern(stateMachine.state());
        stateMachine.save(true);
    }

    /** Replaces the cluster state with the converged state in {@code nodesFile}. Call this before {@link #start}. */
    void loadState(byte[] nodesFile) {
        startMode = StartMode.CONVERGED;
        stateMachine = ClusterStateMachine.restore(
                nodesFile,
                host.nodesFile(),
                settings,
                host,
                trace,
                ports.random(),
                ports.clock().nowMs());
        for (KnownNode node : stateMachine.state().nodes()) {
            if (node.isReplica()) {
                node.offset(1); // a replica at offset 0 is hidden from clients until its first packet
                if (!node.isMyself()) { // this node keeps epoch 0, so that a takeover bumps it
                    node.copyMasterEpoch(); // avoids rewriting nodes.conf after each replica's first packet
                }
            }
        }
    }

    /** Adds the node described by a {@code nodes.conf} line, without a handshake. */
    void addNode(String line) {
        long nowMs = ports.clock().nowMs();
        KnownNode node = NodesFile.add(state(), line, nowMs);
        if (node.isReplica()) {
            node.copyMasterEpoch();
        }
        stateMachine.membership().markConverged(node, nowMs);
        state().defer(ClusterTodo.SAVE | ClusterTodo.STATE);
        stateMachine.runDeferred(nowMs);
    }

    /** Removes and blacklists a node, like {@code CLUSTER FORGET}. */
    void forget(String id) {
        KnownNode node = state().lookup(id);
        if (node != null && !node.isMyself()) {
            long nowMs = ports.clock().nowMs();
            stateMachine.membership().forget(node, nowMs);
            stateMachine.runDeferred(nowMs);
        }
    }

    /** Discards all peers, slots and epochs but keeps the node ID, like a Redis node with an empty directory. */
    public void resetToSingleNode() {
        startMode = StartMode.NORMAL;
        if (state().nodes().size() > 1
                || state().currentEpoch() != 0
                || !state().myself().slots().isEmpty()) {
            stateMachine = stateMachine.recreate(trace, ports.clock().nowMs());
        }
    }

    /** Prepares to restart with the saved state, together with all other nodes. Call this before {@link #start}. */
    void prepareRestart(StartMode mode) {
        startMode = mode;
        if (state().myself().isMaster()) {
            replication.simulatePing();
        }
        stateMachine.save(true);
    }

    /** Opens the bus links, starts replication on a replica, and starts the cron. */
    public void start() {
        started = true;
        host.dropLostChannels(state());
        reconcileSlotsWithData();
        long nowMs = ports.clock().nowMs();
        KnownNode master = state().myself().master();
        if (master != null && !master.ip().isEmpty()) {
            host.replicate(master.ip(), master.port(settings.tlsReplication()));
        }
        if (startMode == StartMode.CONVERGED) {
            stateMachine.membership().startConverged(nowMs);
        } else {
            if (startMode == StartMode.IMMEDIATE) {
                stateMachine.membership().skipStartDelay();
            }
            stateMachine.membership().connectAll(nowMs);
            stateMachine.membership().updateHealth(nowMs);
        }
        stateMachine.runDeferred(nowMs);
        scheduleCron();
    }

    /** Returns true after {@link #start}. Until then the node is loading and its cluster is down for clients. */
    boolean isStarted() {
        return started;
    }

    /**
     * Leaves the cluster without notifying peers. Links and the cron stop, but the bus keeps listening so that
     * {@link #applyPlan} can follow.
     */
    public void leave() {
        state().resetIds(id(), NodeIds.random(ports.random())); // the shard ID may be that of the former master
        if (cron != null) {
            cron.cancel();
        }
        links.resetAll();
        links.dropPackets(BusLinks.NO_TYPE);
        migrations.reset();
    }

    /** Closes the bus and all links; the runtime closes the node's other streams. */
    public void close() {
        closed = true;
        if (cron != null) {
            cron.cancel();
        }
        listeners.forEach(Net.Binding::close);
        links.resetAll();
        migrations.close();
    }

    private void scheduleCron() {
        cron = ports.timers().after(Membership.CRON_PERIOD_MS, cronTick);
    }

    /** Runs one cron tick. Work that fails for lack of memory is retried on the next tick, like a delayed packet. */
    private void cronTick() {
        if (!closed) {
            scheduleCron();
            if (!engine.isCronPaused() && !links.defersCron()) {
                runCron();
            }
        }
    }

    void runCron() {
        try {
            stateMachine.onCron(ports.clock().nowMs());
        } catch (OutOfMemoryError e) {
            engine.memory().await();
            SafeLog.log(engine.log(), "Out of memory in the cluster cron; retrying", e);
        }
    }

    /**
     * Claims or imports the slots for which this master has keys but is not the owner
     * ({@code verifyClusterConfigWithData}).
     */
    private void reconcileSlotsWithData() {
        for (int i = 1; i < engine.databases().count(); i++) {
            if (engine.database(i).size() > 0) {
                throw new IllegalStateException(
                        "You can't have keys in a DB different than DB 0 when in Cluster mode. Exiting.");
            }
        }
        ClusterState state = state();
        KnownNode myself = state.myself();
        if (!myself.isMaster() || engine.database(0).size() == 0) {
            return;
        }
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            KnownNode current = state.owner(slot);
            if (engine.database(0).countInSlot(slot) == 0 || current == myself || state.importingFrom(slot) != null) {
                continue;
            }
            if (current == null) {
                trace.log("I have keys for unassigned slot " + slot + ". Taking responsibility for it.");
                state.assignSlot(slot, myself);
            } else {
                trace.log("I have keys for slot " + slot + ", but the slot is assigned to another node. "
                        + "Setting it to importing state.");
                state.importingFrom(slot, current);
            }
            state.defer(ClusterTodo.SAVE);
        }
    }

    // ---- access for tests and higher layers

    public String id() {
        return state().myself().id();
    }

    public String shardId() {
        return state().myself().shardId();
    }

    /** Returns the bus address with the port that was actually bound. */
    public Address busAddress() {
        return busAddress;
    }

    public ClusterState state() {
        return stateMachine.state();
    }

    public BusLinks links() {
        return links;
    }

    public ClusterStateMachine stateMachine() {
        return stateMachine;
    }

    /** Starts a handshake with another node, like {@code CLUSTER MEET}. */
    public void meet(Address other, int busPort) {
        stateMachine
                .membership()
                .meet(other.host(), other.port(), busPort, ports.clock().nowMs());
    }

    /** Returns true while a {@code MIGRATE} is in progress. */
    public boolean isMigratingKeys() {
        return migrations.isRunning();
    }

    /** Starts or ends a batch of commands. Saving {@code nodes.conf} and broadcasting are deferred to its end. */
    public void setBatching(boolean enabled) {
        stateMachine.setBatching(enabled);
        stateMachine.runDeferred(ports.clock().nowMs());
    }

    /** Broadcasts this node's configuration now instead of with the next pings. */
    public void broadcastPong() {
        stateMachine.membership().broadcastPong(ports.clock().nowMs());
    }

    /** Returns true if clients are shown every live replica. A replica with an unknown offset counts as loading. */
    public boolean listsAllReplicas() {
        return state().nodes().stream()
                .allMatch(node -> !node.isReplica() || node.isMyself() || node.isFailed() || node.offset() > 0);
    }

    /** Lets a manual failover react to a new replication offset. Called at the end of each iteration. */
    public void endIteration() {
        if (stateMachine.manualFailover().isActive()) {
            stateMachine.onOffset(ports.clock().nowMs());
        }
    }

    Engine engine() {
        return engine;
    }

    ClusterHost host() {
        return host;
    }

    ServerConfig config() {
        return config;
    }

    long nodeTimeoutMs() {
        return settings.nodeTimeoutMs();
    }

    boolean allowReplicaMigration() {
        return settings.allowReplicaMigration();
    }

    boolean isClosed() {
        return closed;
    }
}
