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
 * A node as a member of a cluster, from its first turn to its last: it opens the bus, takes its place, lets its brain
 * think in time, and tells the engine who serves which slot. What the brain wants done {@link ClusterHost} does.
 *
 * <p>Life: constructed, for a node of a new cluster {@link #adopt}, {@link #start}, at the end {@link #close}. Used on
 * the node's own thread.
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

    /** How a node takes part in its cluster when it starts. */
    enum Beginning {
        /** As a process of Redis: it greets whom it remembers, and a master waits to hear whether it was replaced. */
        ALONE,
        /** All others begin as well, and nobody has replaced it: it greets them and serves. */
        EXPECTED,
        /** All begin, and agree in everything: there is nothing to tell. */
        ACQUAINTED
    }

    /**
     * What the agent sees of the world.
     *
     * @param net opens and accepts bus streams, and the client streams of {@code MIGRATE}
     * @param disk keeps nodes.conf
     */
    public record Ports(Clock clock, Timers timers, RandomSource random, Net net, Disk disk) {}

    /**
     * Opens the bus and reads nodes.conf, or takes a new identity when there is none; becomes the engine's gate by
     * slots, teaches it the commands of the cluster, and carries published messages to other nodes.
     *
     * @param busAddress where others reach its bus; port 0 lets the network choose
     * @param hosts the addresses that its bus listens at, one or more
     * @throws NodesFileException when nodes.conf is corrupt; nothing is open then
     * @throws java.io.UncheckedIOException when the bus port is taken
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

    /** The cluster's commands for a node without one: all but MIGRATE are refused. */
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
        if (!takesPart) { // it loads its data: to others it is as if it were not there, and they come again
            link.drop();
            links.forget(link);
            return link;
        }
        stream.keepAlive((int) Math.min(nodeTimeoutMs() / 1000 * 2, Integer.MAX_VALUE));
        return link;
    }

    /**
     * Takes the place {@code index} of a new cluster. Called when all its nodes are there, before any {@link #start}.
     */
    public void adopt(ClusterPlan plan, int index) {
        ClusterPlan.Member own = plan.members().get(index);
        if (!own.id().equals(id())) {
            throw new IllegalArgumentException("index=" + index + " belongs to node " + own.id() + ", not to " + id());
        }
        remember(plan.nodesFile(index));
        plan.share(brain.state());
        brain.save(true);
    }

    /** Has been in the cluster that {@code nodesFile} tells of. Called before {@link #start}. */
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
                node.offset(1); // in sync before clients come; 0 would hide it from them until its first packet
                if (!node.isMyself()) { // which has none of its own yet, and must take a new one when it takes over
                    node.takeEpochOfMaster(); // or nodes.conf would be written again after each one's first packet
                }
            }
        }
    }

    /** Knows the new member that {@code line} of a nodes.conf describes, as if they had met. */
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

    /** Knows the member of that id no more, nor lets it in again for a minute: {@code CLUSTER FORGET}. */
    void forget(String id) {
        KnownNode node = state().lookup(id);
        if (node != null && !node.isMyself()) {
            long nowMs = ports.clock().nowMs();
            brain.membership().forget(node, nowMs);
            brain.endOfTurn(nowMs);
        }
    }

    /** Knows nobody and owns nothing, as a node of Redis that starts in an empty directory; its id stays. */
    public void beAlone() {
        beginning = Beginning.ALONE;
        if (state().nodes().size() > 1
                || state().currentEpoch() != 0
                || !state().myself().slots().isEmpty()) {
            brain = brain.anew(trace, ports.clock().nowMs());
        }
    }

    /** Goes on in the cluster that it remembers, whose nodes all begin again. Called before any {@link #start}. */
    void goOn(Beginning how) {
        beginning = how;
        if (state().myself().isMaster()) {
            replication.assumePing();
        }
        brain.save(true);
    }

    /** Begins to gossip: opens links, follows the master when the node is a replica, and starts the cron. */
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

    /** Whether it serves and gossips; before, it loads its data, and its cluster is down for its clients. */
    boolean takesPart() {
        return takesPart;
    }

    /** Leaves its cluster without a word: links end, the cron stops, the bus listens on. {@link #adopt} may follow. */
    public void leave() {
        state().newIdentity(id(), Ids.random(ports.random())); // its shard may be that of a master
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

    /**
     * Gossips. What cannot be said or decided now for want of memory will be the next time: others hear it late, as
     * over a bad link.
     */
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

    /** A master whose data say more than its nodes.conf: slots that hold keys are its own, or are being imported. */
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

    // ---- for tests' questions and for the rooms above

    /** The node's id. */
    public String id() {
        return state().myself().id();
    }

    /** The id of the node's shard. */
    public String shardId() {
        return state().myself().shardId();
    }

    /** The address of the bus with the port that was chosen. */
    public Address busAddress() {
        return busAddress;
    }

    /** What the node knows of its cluster. */
    public ClusterState state() {
        return brain.state();
    }

    /** Its links to other nodes. */
    public BusLinks links() {
        return links;
    }

    /** The brain. */
    public ClusterBrain brain() {
        return brain;
    }

    /** Begins to meet another node, as {@code CLUSTER MEET} does. */
    public void meet(Address other, int busPort) {
        brain.membership()
                .meet(other.host(), other.port(), busPort, ports.clock().nowMs());
    }

    /** Whether it hands keys over by {@code MIGRATE}, and does nothing else meanwhile. */
    public boolean handsOver() {
        return migrations.areUnderWay();
    }

    /** Lets many orders of an operator be one turn: nodes.conf is written, and others are told, when it ends. */
    public void together(boolean isOneTurn) {
        brain.together(isOneTurn);
        brain.endOfTurn(ports.clock().nowMs());
    }

    /** Tells all nodes about this one at once, which otherwise they hear with the next ping. */
    public void announce() {
        brain.membership().announce(ports.clock().nowMs());
    }

    /**
     * Whether it names every living replica to its clients; one whose offset it has not heard yet counts as loading.
     */
    public boolean listsReplicas() {
        return state().nodes().stream()
                .allMatch(node -> !node.isReplica() || node.isMyself() || node.isFailed() || node.offset() > 0);
    }

    /** Says that the replication offset moved on; a manual failover may wait for it. Called at the end of each turn. */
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
