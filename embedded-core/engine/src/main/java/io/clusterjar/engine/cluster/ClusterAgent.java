package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.Membership;
import io.clusterjar.engine.cluster.gossip.NodeIds;
import io.clusterjar.engine.cluster.gossip.NodesFile;
import io.clusterjar.engine.cluster.gossip.NodesFileException;
import io.clusterjar.engine.cluster.migration.AtomicMigrations;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigListener;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.net.StreamHandler;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.profile.MigrationFeature;
import io.clusterjar.engine.pubsub.ClusterPublisher;
import io.clusterjar.engine.pubsub.PubSub;
import io.clusterjar.engine.replication.Replication;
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
public final class ClusterAgent implements ConfigListener, Net.StreamAcceptor {
    /** The real servers' default {@code repl-diskless-sync-delay}. */
    private static final long LONE_NODE_SYNC_DELAY_MS = 5000;

    private final Net net;

    private final ServerConfig config;
    private final ConfiguredClusterSettings settings;
    private final ClusterTrace trace;
    private final BusLinks links;
    private final BusDebugging debugging;
    private final KeyMigrator migrations;
    private final @Nullable AtomicMigrations atomicMigrations;
    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final Replication replication;
    private final ClusterHost host;
    private final List<Net.Binding> listeners = new ArrayList<>();
    private Address busAddress;
    private ClusterStateMachine stateMachine;
    private final Runnable cronTick = new Runnable() {
        @Override
        public void run() {
            cronTick();
        }
    };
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
     * Loads {@code nodes.conf} or generates a new ID, opens the bus, and registers redirects, commands and Pub/Sub
     * forwarding with the engine.
     *
     * @param net carries the bus links
     * @param disk stores {@code nodes.conf}
     * @param busAddress the advertised bus address; port 0 selects a free port
     * @param hosts the addresses to bind, at least one
     * @throws NodesFileException if {@code nodes.conf} is corrupt; nothing has been opened in that case
     * @throws java.io.UncheckedIOException if the bus port is in use
     */
    public ClusterAgent(
            Net net,
            Disk disk,
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeRole role,
            CommandTable commands,
            BlockedClients blockedClients,
            NestedCalls nestedCalls,
            Replication replication,
            KeyMigrator migrations,
            PubSub subscribers,
            Address busAddress,
            List<String> hosts,
            ClusterTrace trace) {
        this.net = net;
        this.env = env;
        this.execution = execution;
        this.replication = replication;
        this.trace = trace;
        config = env.config();
        debugging = new BusDebugging(config.profile());
        settings = new ConfiguredClusterSettings(config, debugging, busAddress.port());
        links = new BusLinks(this, env.steadyClock());
        this.migrations = migrations;
        host = new ClusterHost(
                net,
                disk,
                env,
                dataset,
                execution,
                role,
                nestedCalls,
                replication,
                subscribers,
                links,
                migrations,
                trace);
        byte[] saved = disk.read(host.nodesFile());
        long nowMs = env.steadyClock().nowMs();
        RandomSource random = env.random();
        ClusterStateMachine restored = saved == null || saved.length == 0
                ? null
                : ClusterStateMachine.restore(
                        saved, disk.path() + "/" + host.nodesFile(), settings, host, trace, random, nowMs);
        this.busAddress = busAddress;
        listen(hosts);
        settings.busPort(this.busAddress.port());
        stateMachine = restored != null ? restored : ClusterStateMachine.create(settings, host, trace, random, nowMs);
        commands.addOnFirstUse(new ClusterCommandSource(this, migrations, env), "cluster", "generic");
        atomicMigrations = config.profile().has(MigrationFeature.ATOMIC)
                ? AgentMigrationHost.install(this, net, dataset, execution, commands, nestedCalls, replication)
                : null;
        role.attachRedirects(new SlotRouter(this, env, dataset, blockedClients));
        if (settings.has(ClusterFeature.REPLACED_NODES_FAIL)) {
            replication.setMinSyncDelaySource(this::minSyncDelayMs);
        }
        env.timers().allowSkipping(new ClusterSkipping(this));
        for (ConfigKey key : ConfiguredClusterSettings.ANNOUNCED) {
            config.onChange(key, this);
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

    /**
     * Delays the full resyncs of a node without peers or slots. It restarts instantly, so the replicas of the node that
     * it has replaced would otherwise load its empty data set just before one of them is promoted.
     */
    private long minSyncDelayMs() {
        return state().nodes().size() == 1 && state().myself().slots().isEmpty() ? LONE_NODE_SYNC_DELAY_MS : 0;
    }

    private void listen(List<String> hosts) {
        boolean tls = config.flag(ConfigKey.TLS_CLUSTER);
        try {
            for (String host : hosts) {
                Listener endpoint = Listener.ofBus(new Address(host, busAddress.port()), tls);
                listeners.add(net.listenWhenAssigned(endpoint, this));
                busAddress = busAddress.withPort(listeners.getFirst().address().port());
            }
        } catch (UncheckedIOException e) {
            listeners.forEach(Net.Binding::close);
            throw e;
        }
    }

    @Override
    public void onConfigChanged(ConfigKey announced) {
        stateMachine.membership().refreshAnnouncement();
    }

    /** Accepts a connection to the bus port. */
    @Override
    public StreamHandler onAccept(Stream stream) {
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
        plan.applyDetails(this);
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
                env.random(),
                env.steadyClock().nowMs());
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
        long nowMs = env.steadyClock().nowMs();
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
            long nowMs = env.steadyClock().nowMs();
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
            stateMachine = stateMachine.recreate(trace, env.steadyClock().nowMs());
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

    public void setGuard(ClusterGuard guard) {
        host.setGuard(guard);
    }

    /** Returns true if the cluster is up, and this node serves its share. */
    public boolean isOk() {
        return state().ok() && host.guard().isServing();
    }

    /** Opens the bus links, starts replication on a replica, and starts the cron. */
    public void start() {
        started = true;
        host.dropLostChannels(state());
        host.reconcileSlotsWithData(state());
        host.guard().onStart();
        long nowMs = env.steadyClock().nowMs();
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
        state().resetIds(id(), NodeIds.random(env.random())); // the shard ID may be that of the former master
        Timers.cancel(cron);
        links.resetAll();
        debugging.clear();
        migrations.reset();
        if (atomicMigrations != null) {
            atomicMigrations.clear();
        }
    }

    /** Closes the bus and all links; the runtime closes the node's other streams. */
    public void close() {
        closed = true;
        Timers.cancel(cron);
        listeners.forEach(Net.Binding::close);
        links.resetAll();
        migrations.close();
        if (atomicMigrations != null) {
            atomicMigrations.clear();
        }
    }

    private void scheduleCron() {
        cron = env.timers().heartbeat().after(Membership.CRON_PERIOD_MS, cronTick);
    }

    /** Runs one cron tick. Work that fails for lack of memory is retried on the next tick, like a delayed packet. */
    private void cronTick() {
        if (!closed) {
            scheduleCron();
            if (!execution.isCronPaused() && !links.defersCron()) {
                runCron();
            }
        }
    }

    void runCron() {
        try {
            stateMachine.onCron(env.steadyClock().nowMs());
            if (config.edge().siteCopies() > 0) {
                followMovedMaster();
                host.guard().onCron();
            }
        } catch (OutOfMemoryError e) {
            env.memory().await();
            SafeLog.log(env.log(), "Out of memory in the cluster cron; retrying", e);
        }
    }

    /** Redis keeps dialling the old address if it has learnt the new one from gossip. */
    private void followMovedMaster() {
        KnownNode master = state().myself().master();
        if (master != null && !master.ip().isEmpty() && host.isReplicating()) {
            host.replicate(master.ip(), master.port(settings.tlsReplication()));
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

    /** Returns null in versions without atomic slot migration. */
    public @Nullable AtomicMigrations atomicMigrations() {
        return atomicMigrations;
    }

    public BusLinks links() {
        return links;
    }

    public BusDebugging debugging() {
        return debugging;
    }

    public ClusterStateMachine stateMachine() {
        return stateMachine;
    }

    /** Returns true while a {@code MIGRATE} is in progress. */
    public boolean isMigratingKeys() {
        return migrations.isRunning();
    }

    /** Starts or ends a batch of commands. Saving {@code nodes.conf} and broadcasting are deferred to its end. */
    public void setBatching(boolean enabled) {
        stateMachine.setBatching(enabled);
        stateMachine.runDeferred(env.steadyClock().nowMs());
    }

    /** Broadcasts this node's configuration now instead of with the next pings. */
    public void broadcastPong() {
        stateMachine.membership().broadcastPong(env.steadyClock().nowMs());
    }

    /** Returns true if clients are shown every live replica. A replica with an unknown offset counts as loading. */
    public boolean listsAllReplicas() {
        return stateMachine.membership().knowsOffsetsOfLiveReplicas();
    }

    /** Lets a manual failover react to a new replication offset. Called at the end of each iteration. */
    public void endIteration() {
        if (stateMachine.manualFailover().isActive()) {
            stateMachine.onOffset(env.steadyClock().nowMs());
        }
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

    long pingIntervalMs() {
        return settings.pingIntervalMs();
    }

    boolean allowReplicaMigration() {
        return settings.allowReplicaMigration();
    }

    boolean isClosed() {
        return closed;
    }

    NodeEnvironment env() {
        return env;
    }
}
