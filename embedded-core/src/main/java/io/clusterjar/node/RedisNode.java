package io.clusterjar.node;

import io.clusterjar.client.LocalStream;
import io.clusterjar.cluster.ClusterAgent;
import io.clusterjar.cluster.ClusterPlan;
import io.clusterjar.cluster.ClusterTrace;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.command.CommandSpec;
import io.clusterjar.command.bitmap.BitmapCommands;
import io.clusterjar.command.dump.DumpCommands;
import io.clusterjar.command.generic.GenericCommands;
import io.clusterjar.command.geo.GeoCommands;
import io.clusterjar.command.hash.HashCommands;
import io.clusterjar.command.hyperloglog.HyperLogLogCommands;
import io.clusterjar.command.list.ListCommands;
import io.clusterjar.command.set.SetCommands;
import io.clusterjar.command.stream.StreamCommands;
import io.clusterjar.command.string.StringCommands;
import io.clusterjar.command.zset.SortedSetCommands;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.aof.AppendOnlyFile;
import io.clusterjar.engine.cellar.Checkpoints;
import io.clusterjar.engine.saving.Child;
import io.clusterjar.engine.saving.Loading;
import io.clusterjar.engine.saving.SaveCommands;
import io.clusterjar.engine.saving.Saving;
import io.clusterjar.engine.scripting.Scripts;
import io.clusterjar.engine.server.EngineCommands;
import io.clusterjar.engine.server.InfoSections;
import io.clusterjar.gossip.Announcement;
import io.clusterjar.gossip.ClusterState;
import io.clusterjar.gossip.Identity;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.gossip.NodeFlag;
import io.clusterjar.net.Address;
import io.clusterjar.persistence.Annex;
import io.clusterjar.protocol.Args;
import io.clusterjar.replication.Replication;
import io.clusterjar.replication.ReplicationCommands;
import io.clusterjar.requests.Exchange;
import io.clusterjar.requests.Watchlist;
import io.clusterjar.slot.SlotSet;
import io.clusterjar.slot.SlotSpan;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * One Redis node put together: engine, replication, and in cluster mode its part of the cluster. A state machine
 * without threads; whoever hosts it calls {@link #endTurn()} after each batch of callbacks. Used on the node's own
 * thread, or while it stands still.
 */
public final class RedisNode implements RedisResident {
    /** The commands on keys and values: they know nothing of the node. */
    private static final List<CommandGroup> DATA_COMMANDS = List.of(
            new StringCommands(),
            new HashCommands(),
            new ListCommands(),
            new SetCommands(),
            new SortedSetCommands(),
            new BitmapCommands(),
            new HyperLogLogCommands(),
            new StreamCommands(),
            new GeoCommands(),
            new GenericCommands(),
            new DumpCommands());

    private final ServerConfig config;
    private final ClientDoors doors;
    private final Engine engine;
    private final EngineCommands commands;
    private final Child child;
    private final Replication replication;
    private final Saving saving;
    private final AppendOnlyFile log;
    /** Only where values may be elsewhere than on the heap. */
    private final @Nullable Checkpoints checkpoints;

    private final Shutdown shutdown;
    private final Scripts scripts;
    private final @Nullable ClusterAgent cluster;
    private final Loading loading;
    private final ClusterTrace trace;
    /** What it loads before it takes part in anything. */
    private @Nullable FirstLoad firstLoad;

    private boolean takesPart;

    /**
     * A node that listens, but does not take part in anything before {@link #start()}.
     *
     * @param ports what it sees of the world
     * @param config its parameters; the client port is set to the one that it listens on
     * @param address where its clients connect; port 0 lets the network choose
     * @param trace hears what happens to it as a member of a cluster
     * @param life what it can do to itself
     * @throws java.io.UncheckedIOException when a port is taken
     */
    public RedisNode(NodePorts ports, ServerConfig config, Address address, ClusterTrace trace, NodeLife life) {
        this.config = config;
        this.trace = trace;
        haveOneDatabaseInACluster();
        engine = new Engine(new Engine.Ports(ports.clock(), ports.timers(), ports.random(), ports.memory()), config);
        engine.setLog(trace);
        DATA_COMMANDS.forEach(engine::add);
        child = new Child(engine, config);
        loading = new Loading(engine, config);
        replication = new Replication(engine, child, loading, config, ports.net(), ports.disk());
        engine.setReplicator(replication);
        engine.addFeed(replication);
        engine.add(new ReplicationCommands(replication));
        saving = new Saving(engine, child, loading, config, ports.disk(), replication::origin);
        engine.setPersistence(saving);
        engine.add(new SaveCommands(saving));
        log = new AppendOnlyFile(engine, child, saving, ports.disk(), replication::logLasts);
        replication.logsUpTo(log::lastingOffset);
        Annex annex = ports.disk().annex();
        checkpoints = annex == null
                ? null
                : new Checkpoints(
                        engine,
                        ports.disk(),
                        annex,
                        log,
                        replication::origin,
                        () -> replication.loading() || replication.loadingBeside());
        if (checkpoints != null) {
            saving.whenSaved(checkpoints::saved);
        }
        shutdown = new Shutdown(engine, replication, saving, log, life);
        engine.add(shutdown);
        commands = new EngineCommands(engine);
        scripts = new Scripts(engine);
        commands.info().set(InfoSections.Name.REPLICATION, replication::writeInfo);
        commands.info().set(InfoSections.Name.PERSISTENCE, log::writeInfo);
        Encryption.begin(ports.net(), config, trace);
        doors = new ClientDoors(ports.net(), config, address, engine);
        if (config.flag(ConfigKey.CLUSTER_ENABLED)) {
            cluster = new ClusterAgent(
                    new ClusterAgent.Ports(ports.clock(), ports.timers(), ports.random(), ports.net(), ports.disk()),
                    engine,
                    replication,
                    commands.pubSub(),
                    busAddress(),
                    doors.hosts(),
                    trace);
        } else {
            cluster = null;
            ClusterAgent.commandsWithoutCluster(ports.net(), engine).forEach(engine::add);
        }
        engine.commands().rename(config.renamed());
        commands.host(new NodeServer(life, replication, saving, log, cluster, ports.disk()));
        commands.users().load();
        loading.first(FirstLoad.TO_COME); // before it has what was there, nobody is served, and nothing saved over that
    }

    /** Whatever {@code databases} says. */
    private void haveOneDatabaseInACluster() {
        if (config.flag(ConfigKey.CLUSTER_ENABLED)) {
            config.set(ConfigKey.DATABASES, 1);
        }
    }

    private Address busAddress() {
        int port = config.integer(ConfigKey.CLUSTER_PORT);
        int clients = config.integer(config.flag(ConfigKey.TLS_CLUSTER) ? ConfigKey.TLS_PORT : ConfigKey.PORT);
        return address().withPort(port != 0 ? port : clients + Address.BUS_PORT_OFFSET);
    }

    // ---- life

    /**
     * Loads on what was logged or saved.
     *
     * @throws io.clusterjar.persistence.CorruptRdb when the file is damaged; the file is left as it was
     * @throws io.clusterjar.engine.aof.CorruptAof the same of the log
     */
    @Override
    public boolean load() {
        return firstLoad().load();
    }

    @Override
    public long loadDelayMs() {
        return firstLoad == null ? 0 : firstLoad.delayMs();
    }

    private FirstLoad firstLoad() {
        FirstLoad begun = firstLoad;
        if (begun == null) {
            begun = new FirstLoad(engine, loading, saving, log, checkpoints, !isMaster(), trace::log);
            firstLoad = begun;
        }
        return begun;
    }

    /** Takes part: in replication, and in its cluster. As {@link #load}, if that has not loaded all. */
    @Override
    public void start() {
        FirstLoad loaded = firstLoad();
        loaded.finish();
        firstLoad = null;
        takesPart = true;
        loaded.end();
        saving.start();
        replication.start();
        replication.resume(loaded.origin(), loaded.gone(), !isMaster());
        if (checkpoints != null) {
            checkpoints.start();
        }
        if (cluster != null) {
            cluster.brain().membership().announceAnew();
            cluster.start();
        }
    }

    /** The end of a batch of callbacks: replicas are fed, then the replies leave. */
    @Override
    public void endTurn() {
        if (cluster != null && takesPart) {
            cluster.endOfTurn();
        }
        engine.endTurn();
    }

    @Override
    public void prepareToEnd() {
        if (engine.innerCalls().isSuspended()) {
            scripts.finish();
            engine.endTurn();
        }
        if (!engine.innerCalls().isSuspended()) { // else what was saved before is whole, and this is not
            shutdown.saveAsOnSigterm();
            if (checkpoints == null) { // which have all data at the end, too
                log.writeFirstBase();
            }
        }
        log.makeLast(replication.origin());
    }

    /**
     * Its process got a signal to end: ends it as {@code SHUTDOWN} does, with what {@code shutdown-on-sigterm} or
     * {@code shutdown-on-sigint} says.
     *
     * @return whether it will; else the data could not be saved, and it lives on
     */
    public boolean onSignal(boolean interrupt) {
        return shutdown.onSignal(interrupt ? ConfigKey.SHUTDOWN_ON_SIGINT : ConfigKey.SHUTDOWN_ON_SIGTERM);
    }

    @Override
    public void leaveInOrder() {
        if (checkpoints != null) {
            checkpoints.end();
        }
    }

    @Override
    public void close() {
        stopLoading();
        shutdown.stop();
        saving.close();
        log.close();
        child.cancel();
        if (checkpoints != null) {
            checkpoints.stop();
        }
        engine.close();
        replication.close();
        if (cluster != null) {
            cluster.close();
        }
        doors.close();
    }

    private void stopLoading() {
        FirstLoad ended = firstLoad;
        if (ended != null) {
            firstLoad = null;
            ended.close();
            loading.first(null);
        }
    }

    // ---- what it is told from outside

    /**
     * Forgets everything but who it is and who is connected: keys, history, role, cluster, and what was changed of
     * {@code first}, the parameters that it began with. {@link #adopt} and {@link #start()} may follow.
     */
    @Override
    public void beginAnew(ServerConfig first) {
        boolean paused = engine.pauses().any();
        if (cluster != null) {
            cluster.leave();
        }
        stopLoading();
        takesPart = false;
        shutdown.callOff();
        if (paused) {
            engine.pauses().endAll();
            engine.endTurn(); // who waited writes among the keys that are about to go, not among the next
        }
        engine.pauseCron(false); // this and the next as DEBUG may have left it
        engine.expiry().active(true);
        saving.beginAnew();
        log.beginAnew();
        child.cancel();
        if (checkpoints != null) {
            checkpoints.beginAnew();
        }
        replication.beginAnew();
        engine.leaveThoseOfBefore();
        engine.clear();
        scripts.beginAnew();
        config.restore(doors.atHome(first));
        saving.removeFile(); // it may have been saved under this name before it had another
        haveOneDatabaseInACluster();
        commands.beginAnew();
    }

    @Override
    public void releaseMovedPorts() {
        doors.releaseMovedPorts();
    }

    /** Takes a place in a new cluster, before {@link #start()}. */
    public void adopt(ClusterPlan plan, int index) {
        cluster().adopt(plan, index);
        if (plan.hasReplicas(index)) {
            replication.assumePing();
        }
    }

    /** The first replica is about to come: clients are to hear of it at once, not after a ping in ten seconds. */
    public void expectReplica() {
        replication.pingAtFirst();
    }

    /**
     * Describes this node to the other nodes of a cluster that is being formed or extended.
     *
     * @param hasReplicas true if replicas must connect to it now, which they may be unable to do at an announced port
     */
    public ClusterPlan.Member planMember(boolean hasReplicas) {
        ClusterAgent agent = cluster();
        int port = hasReplicas ? 0 : config.integer(ConfigKey.CLUSTER_ANNOUNCE_PORT);
        int tlsPort = hasReplicas ? 0 : config.integer(ConfigKey.CLUSTER_ANNOUNCE_TLS_PORT);
        String host = ClientDoors.hostForPeers(config, address(), config.text(ConfigKey.CLUSTER_ANNOUNCE_IP));
        return new ClusterPlan.Member(
                new Identity(agent.id(), host),
                agent.shardId(),
                new Address(host, port != 0 ? port : config.integer(ConfigKey.PORT)),
                tlsPort != 0 ? tlsPort : config.integer(ConfigKey.TLS_PORT),
                agent.busAddress().port(),
                new Announcement(
                        config.text(ConfigKey.CLUSTER_ANNOUNCE_HOSTNAME),
                        config.text(ConfigKey.CLUSTER_ANNOUNCE_HUMAN_NODENAME),
                        config.flag(ConfigKey.CLUSTER_REPLICA_NO_FAILOVER)));
    }

    @Override
    public void replicateFrom(Address master) {
        replication.replicateFrom(master);
    }

    @Override
    public LocalStream connectLocally() {
        return new LocalStream(address(), doors.acceptor());
    }

    /** Opens an in-JVM connection that is exempt from ACL rules and from {@code rename-command}. */
    public LocalStream connectAsAdministrator() {
        return new LocalStream(address(), doors.acceptor(), true);
    }

    @Override
    public Supplier<List<CommandSpec>> commands() {
        List<CommandSpec> specs = engine.commands().specs();
        return () -> specs;
    }

    /** Lets tests see the requests of its clients, and do things to them, from now on. */
    public void watch(Watchlist wanted) {
        engine.watch(wanted, commands::libraryOf);
    }

    /** The requests of clients that have no reply yet, as long as tests see requests. */
    public List<Exchange> waitingRequests() {
        return engine.waitingRequests();
    }

    @Override
    public byte[] execute(Args words) {
        scripts.hurry();
        return engine.execute(0, words);
    }

    @Override
    public byte[] administer(Args words) {
        scripts.hurry();
        return engine.administer(words);
    }

    @Override
    public boolean survives(OutOfMemoryError error) {
        return engine.survives(error);
    }

    @Override
    public void inTurn(Runnable visit) {
        if (scripts.keepWaiting()) {
            engine.innerCalls().atRetry(() -> inTurn(visit)); // that may be because a pause is over
        } else {
            visit.run();
        }
    }

    @Override
    public @Nullable BooleanSupplier promise(boolean now) {
        if (now) {
            log.keepPromise();
            return null;
        }
        return log.promise();
    }

    /** Runs a command of the node itself, which is not asked whether it may. */
    public void carryOut(Args words) {
        engine.carryOut(0, words);
    }

    /**
     * Its part in its cluster.
     *
     * @throws IllegalStateException when cluster mode is off
     */
    public ClusterAgent cluster() {
        ClusterAgent agent = cluster;
        if (agent == null) {
            throw new IllegalStateException("cluster mode is off");
        }
        return agent;
    }

    // ---- how it stands

    @Override
    public Address address() {
        return doors.address();
    }

    @Override
    public boolean listensAt(Address place) {
        return place.port() != 0
                && (place.port() == config.integer(ConfigKey.PORT)
                        || place.port() == config.integer(ConfigKey.TLS_PORT))
                && ClientDoors.isBoundTo(config, address(), place.host());
    }

    /** Returns the address by which the deployment knows a peer. All its nodes are bound to the same hosts. */
    private Address addressOf(KnownNode peer) {
        String ip = peer.ip();
        boolean isAlias = !ip.equals(address().host()) && ClientDoors.isBoundTo(config, address(), ip);
        return new Address(isAlias ? address().host() : ip, peer.anyPort());
    }

    @Override
    public NodeFacts facts() {
        boolean master = !replication.isReplica();
        Optional<Address> followed = Optional.ofNullable(replication.master());
        long keys = engine.databases().size();
        ClusterAgent agent = cluster;
        if (agent == null) {
            return new NodeFacts(
                    commands.runId(),
                    master,
                    followed,
                    replication.masterLinkUp(),
                    replication.offset(),
                    keys,
                    0,
                    0,
                    List.of(),
                    true,
                    Set.of(),
                    Set.of());
        }
        ClusterState state = agent.state();
        KnownNode myself = state.myself();
        return new NodeFacts(
                myself.id(),
                myself.isMaster(),
                followed,
                replication.masterLinkUp(),
                replication.offset(),
                keys,
                myself.effectiveEpoch(),
                state.currentEpoch(),
                myself.slots().ranges().stream().map(SlotSpan::toString).toList(),
                state.ok(),
                flagged(state, NodeFlag.PFAIL),
                flagged(state, NodeFlag.FAIL));
    }

    private Set<Address> flagged(ClusterState state, int flag) {
        Set<Address> found = new LinkedHashSet<>();
        for (KnownNode node : state.nodes()) {
            if (node.is(flag) && !node.ip().isEmpty()) {
                found.add(addressOf(node));
            }
        }
        return found;
    }

    /** Its node id, or its run id in standalone mode. */
    public String id() {
        return cluster == null ? commands.runId() : cluster.state().myself().id();
    }

    /** Whether it holds itself for a master. */
    public boolean isMaster() {
        return cluster == null
                ? !replication.isReplica()
                : cluster.state().myself().isMaster();
    }

    /** Whom it follows, or null. */
    public @Nullable Address master() {
        return replication.master();
    }

    /** As {@link Replication#hasSteppedBack}. */
    public boolean hasSteppedBack() {
        return replication.hasSteppedBack();
    }

    /** Whether it is in sync with its master. */
    public boolean masterLinkUp() {
        return replication.masterLinkUp();
    }

    /** How many snapshots it has loaded from masters. */
    public long fullSyncs() {
        return replication.fullSyncs();
    }

    /** What only watchers of mistakes ask. */
    public NodeInside inside() {
        return new NodeInside(engine, replication, cluster);
    }

    @Override
    public String historyId() {
        return replication.historyId();
    }

    /** Bytes of replication stream that its data are made of. */
    public long offset() {
        return replication.offset();
    }

    /** Its epoch, its master's when it is a replica; 0 in standalone mode. */
    public long configEpoch() {
        return cluster == null ? 0 : cluster.state().myself().effectiveEpoch();
    }

    /** The greatest epoch that it has seen; 0 in standalone mode. */
    public long currentEpoch() {
        return cluster == null ? 0 : cluster.state().currentEpoch();
    }

    /** Another number whenever the owner of a slot, or who is a member, changed. */
    public long slotGeneration() {
        return cluster == null ? 0 : cluster.state().generation();
    }

    /** A copy of the slots that it holds itself for the owner of. */
    public SlotSet ownSlots() {
        return cluster == null
                ? new SlotSet()
                : new SlotSet(cluster.state().myself().slots());
    }

    /** Whether {@link #ownSlots} are these. */
    public boolean ownsExactly(SlotSet slots) {
        return cluster == null
                ? slots.isEmpty()
                : cluster.state().myself().slots().equals(slots);
    }

    @Override
    public boolean owns(int slot) {
        return cluster != null && cluster.state().owner(slot) == cluster.state().myself();
    }

    @Override
    public Optional<Address> ownerOf(int slot) {
        KnownNode owner = cluster == null ? null : cluster.state().owner(slot);
        return owner == null ? Optional.empty() : Optional.of(addressOf(owner));
    }

    @Override
    public boolean hasOpenSlots() {
        return cluster != null && !cluster.state().openSlots().isEmpty();
    }

    @Override
    public void announce() {
        if (cluster != null) {
            cluster.announce();
        }
    }

    @Override
    public boolean listsReplicas() {
        return cluster == null || cluster.listsReplicas();
    }

    @Override
    public long slotMapDigest() {
        if (cluster == null) {
            return 0;
        }
        long digest = 1;
        for (KnownNode node : cluster.state().nodes()) {
            if (!node.slots().isEmpty()) {
                digest += (node.id().hashCode() * 31L + 1) * node.slots().hashCode(); // whatever the order of nodes
            }
        }
        return digest;
    }
}
