package io.clusterjar.cluster;

import io.clusterjar.base.Warnings;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.pubsub.ClusterPublisher;
import io.clusterjar.engine.pubsub.PubSub;
import io.clusterjar.gossip.ClusterState;
import io.clusterjar.gossip.Ids;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.gossip.Membership;
import io.clusterjar.gossip.NodesFile;
import io.clusterjar.gossip.NodesFileException;
import io.clusterjar.gossip.Todo;
import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.net.StreamHandler;
import io.clusterjar.persistence.Disk;
import io.clusterjar.replication.Replication;
import io.clusterjar.slot.Slots;
import io.clusterjar.time.Clock;
import io.clusterjar.time.RandomSource;
import io.clusterjar.time.Timers;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The cluster subsystem of a node. It listens on the bus, drives the state machine with events and a cron, and installs
 * redirects in the engine. {@link ClusterHost} executes the state machine's actions.
 *
 * <p>The lifecycle is construction, {@link #adopt} for a new cluster, {@link #start} and {@link #close}. Confined to
 * the node's thread.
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
    private final ConfigSettings settings;
    private final ClusterTrace trace;
    private final BusLinks links;
    private final Migrations migrations;
    private final Engine engine;
    private final Replication replication;
    private final ClusterHost host;
    private final List<Net.Listener> doors = new ArrayList<>();
    private Address busAddress;
    private ClusterBrain brain;
    private final Runnable beat = this::beat;
    private Timers.@Nullable Timer cron;
    private Beginning beginning = Beginning.ALONE;
    private boolean takesPart;
    private boolean closed;

    /** The assumptions that a node can make about its peers at start-up. */
    enum Beginning {
        /** As in Redis: the node pings its known peers, and a master waits to learn whether it was failed over. */
        ALONE,
        /** All nodes start together and this one was not failed over: it pings its peers and serves immediately. */
        EXPECTED,
        /** All nodes start together with the same view, so no initial pings are needed. */
        ACQUAINTED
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
        settings = new ConfigSettings(config, busAddress.port());
        links = new BusLinks(this, ports.clock());
        migrations = new Migrations(ports.net(), ports.timers(), ports.clock());
        host = new ClusterHost(ports, engine, replication, subscribers, links, migrations, trace);
        byte[] saved = ports.disk().read(host.nodesFile());
        long nowMs = ports.clock().nowMs();
        RandomSource random = ports.random();
        ClusterBrain restored = saved == null || saved.length == 0
                ? null
                : ClusterBrain.restored(
                        saved, ports.disk().path() + "/" + host.nodesFile(), settings, host, trace, random, nowMs);
        this.busAddress = busAddress;
        listen(hosts);
        settings.busPort(this.busAddress.port());
        brain = restored != null ? restored : ClusterBrain.fresh(settings, host, trace, random, nowMs);
        engine.add(new ClusterCommands(this));
        engine.add(new MigrateCommands(migrations, engine));
        engine.setRedirects(new SlotGate(this, engine, config));
        for (ConfigKey key : ANNOUNCED) {
            config.onChange(key, () -> brain.membership().announceAnew());
        }
        subscribers.cluster(new ClusterPublisher() {
            @Override
            public void broadcast(byte[] channel, byte[] message) {
                brain.membership().publish(channel, message, false);
            }

            @Override
            public void broadcastToShard(byte[] channel, byte[] message) {
                brain.membership().publish(channel, message, true);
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
                Door door = Door.ofBus(new Address(host, busAddress.port()), tls);
                doors.add(ports.net().listen(door, this::accept));
                busAddress = busAddress.withPort(doors.get(0).address().port());
            }
        } catch (UncheckedIOException e) {
            doors.forEach(Net.Listener::close);
            throw e;
        }
    }

    private StreamHandler accept(Stream stream) {
        StreamLink link = links.open(null);
        link.stream(stream);
        if (!takesPart) { // still loading: appear to be down, and the peer will reconnect
            link.drop();
            links.forget(link);
            return link;
        }
        stream.keepAlive((int) Math.min(nodeTimeoutMs() / 1000 * 2, Integer.MAX_VALUE));
        return link;
    }

    /** Becomes member {@code index} of a new cluster. Call this after creating all nodes and before starting any. */
    public void adopt(ClusterPlan plan, int index) {
        ClusterPlan.Member own = plan.members().get(index);
        if (!own.id().equals(id())) {
            throw new IllegalArgumentException("index=" + index + " belongs to node " + own.id() + ", not to " + id());
        }
        remember(plan.nodesFile(index));
        plan.share(brain.state());
        brain.save(true);
    }

    /** Replaces the cluster state with the converged state in {@code nodesFile}. Call this before {@link #start}. */
    void remember(byte[] nodesFile) {
        beginning = Beginning.ACQUAINTED;
        brain = ClusterBrain.restored(
                nodesFile,
                host.nodesFile(),
                settings,
                host,
                trace,
                ports.random(),
                ports.clock().nowMs());
        for (KnownNode node : brain.state().nodes()) {
            if (node.isReplica()) {
                node.offset(1); // a replica at offset 0 is hidden from clients until its first packet
                if (!node.isMyself()) { // this node keeps epoch 0, so that a takeover bumps it
                    node.takeEpochOfMaster(); // avoids rewriting nodes.conf after each replica's first packet
                }
            }
        }
    }

    /** Adds the node described by a {@code nodes.conf} line, without a handshake. */
    void welcome(String line) {
        long nowMs = ports.clock().nowMs();
        KnownNode node = NodesFile.add(state(), line, nowMs);
        if (node.isReplica()) {
            node.takeEpochOfMaster();
        }
        brain.membership().acquaint(node, nowMs);
        state().todo(Todo.SAVE | Todo.STATE);
        brain.endOfTurn(nowMs);
    }

    /** Removes and blacklists a node, like {@code CLUSTER FORGET}. */
    void forget(String id) {
        KnownNode node = state().lookup(id);
        if (node != null && !node.isMyself()) {
            long nowMs = ports.clock().nowMs();
            brain.membership().forget(node, nowMs);
            brain.endOfTurn(nowMs);
        }
    }

    /** Discards all peers, slots and epochs but keeps the node ID, like a Redis node with an empty directory. */
    public void beAlone() {
        beginning = Beginning.ALONE;
        if (state().nodes().size() > 1
                || state().currentEpoch() != 0
                || !state().myself().slots().isEmpty()) {
            brain = brain.anew(trace, ports.clock().nowMs());
        }
    }

    /** Prepares to restart with the saved state, together with all other nodes. Call this before {@link #start}. */
    void goOn(Beginning how) {
        beginning = how;
        if (state().myself().isMaster()) {
            replication.assumePing();
        }
        brain.save(true);
    }

    /** Opens the bus links, starts replication on a replica, and starts the cron. */
    public void start() {
        takesPart = true;
        host.dropLostChannels(state());
        claimSlotsOfKeys();
        long nowMs = ports.clock().nowMs();
        KnownNode master = state().myself().master();
        if (master != null && !master.ip().isEmpty()) {
            host.replicate(master.ip(), master.port(settings.tlsReplication()));
        }
        if (beginning == Beginning.ACQUAINTED) {
            brain.membership().startAcquainted(nowMs);
        } else {
            if (beginning == Beginning.EXPECTED) {
                brain.membership().serveAtOnce();
            }
            brain.membership().connectAll(nowMs);
            brain.membership().updateHealth(nowMs);
        }
        brain.endOfTurn(nowMs);
        scheduleCron();
    }

    /** Returns true after {@link #start}. Until then the node is loading and its cluster is down for clients. */
    boolean takesPart() {
        return takesPart;
    }

    /**
     * Leaves the cluster without notifying peers. Links and the cron stop, but the bus keeps listening so that
     * {@link #adopt} can follow.
     */
    public void leave() {
        state().newIdentity(id(), Ids.random(ports.random())); // the shard ID may be that of the former master
        if (cron != null) {
            cron.cancel();
        }
        links.drop();
        links.dropPackets(BusLinks.NO_TYPE);
        migrations.leave();
    }

    /** Closes the bus and all links; the runtime closes the node's other streams. */
    public void close() {
        closed = true;
        if (cron != null) {
            cron.cancel();
        }
        doors.forEach(Net.Listener::close);
        links.drop();
        migrations.close();
    }

    private void scheduleCron() {
        cron = ports.timers().after(Membership.CRON_PERIOD_MS, beat);
    }

    /** Runs one cron tick. Work that fails for lack of memory is retried on the next tick, like a delayed packet. */
    private void beat() {
        if (!closed) {
            scheduleCron();
            if (!engine.cronPaused() && !links.defersCron()) {
                runCron();
            }
        }
    }

    void runCron() {
        try {
            brain.onCron(ports.clock().nowMs());
        } catch (OutOfMemoryError e) {
            engine.memory().await();
            Warnings.log(engine.log(), "Out of memory in the cluster cron; retrying", e);
        }
    }

    /**
     * Claims or imports the slots for which this master has keys but is not the owner
     * ({@code verifyClusterConfigWithData}).
     */
    private void claimSlotsOfKeys() {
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
                state.bind(slot, myself);
            } else {
                trace.log("I have keys for slot " + slot + ", but the slot is assigned to another node. "
                        + "Setting it to importing state.");
                state.importingFrom(slot, current);
            }
            state.todo(Todo.SAVE);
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
        return brain.state();
    }

    public BusLinks links() {
        return links;
    }

    public ClusterBrain brain() {
        return brain;
    }

    /** Starts a handshake with another node, like {@code CLUSTER MEET}. */
    public void meet(Address other, int busPort) {
        brain.membership()
                .meet(other.host(), other.port(), busPort, ports.clock().nowMs());
    }

    /** Returns true while a {@code MIGRATE} is in progress. */
    public boolean handsOver() {
        return migrations.areUnderWay();
    }

    /** Starts or ends a batch of commands. Saving {@code nodes.conf} and broadcasting are deferred to its end. */
    public void together(boolean isOneTurn) {
        brain.together(isOneTurn);
        brain.endOfTurn(ports.clock().nowMs());
    }

    /** Broadcasts this node's configuration now instead of with the next pings. */
    public void announce() {
        brain.membership().announce(ports.clock().nowMs());
    }

    /** Returns true if clients are shown every live replica. A replica with an unknown offset counts as loading. */
    public boolean listsReplicas() {
        return state().nodes().stream()
                .allMatch(node -> !node.isReplica() || node.isMyself() || node.isFailed() || node.offset() > 0);
    }

    /** Lets a manual failover react to a new replication offset. Called at the end of each iteration. */
    public void endOfTurn() {
        if (brain.manualFailover().active()) {
            brain.onOffset(ports.clock().nowMs());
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
