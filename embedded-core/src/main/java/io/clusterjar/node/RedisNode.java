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
 * One Redis node, assembled from the engine, persistence, replication and, in cluster mode, the cluster agent. It is a
 * state machine without threads, and its host calls {@link #endTurn()} after each batch of callbacks. Use it only on
 * the node's thread or at a safepoint.
 */
public final class RedisNode implements RedisResident {
    /** The data type commands, which are independent of the node. */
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
    /** Null unless the node has an off-heap store. */
    private final @Nullable Checkpoints checkpoints;

    private final Shutdown shutdown;
    private final Scripts scripts;
    private final @Nullable ClusterAgent cluster;
    private final Loading loading;
    private final ClusterTrace trace;
    private @Nullable FirstLoad firstLoad;

    private boolean takesPart;

    /**
     * Creates a node that listens but does not replicate or gossip until {@link #start()}.
     *
     * @param config the configuration; its client port is set to the bound port
     * @param address the client address; port 0 selects a free port
     * @param trace receives cluster events and log lines
     * @throws java.io.UncheckedIOException if a port is in use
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
        loading.first(FirstLoad.TO_COME); // until the data is loaded, serve no client and do not overwrite the files
    }

    /** Overrides {@code databases} in cluster mode. */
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

    // ---- lifecycle

    /**
     * Continues loading the persisted data.
     *
     * @throws io.clusterjar.persistence.CorruptRdb if the RDB is corrupt; the file is left unchanged
     * @throws io.clusterjar.engine.aof.CorruptAof if the AOF is corrupt; the files are left unchanged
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

    /** Finishes loading, with the exceptions of {@link #load}, then starts replication and gossip. */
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

    /** Sends the replication stream, then the replies. */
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
        if (!engine.innerCalls().isSuspended()) { // otherwise the last save is consistent and the current data is not
            shutdown.saveAsOnSigterm();
            if (checkpoints == null) { // a final checkpoint would already contain all data
                log.writeFirstBase();
            }
        }
        log.makeLast(replication.origin());
    }

    /**
     * Handles SIGTERM or SIGINT like {@code SHUTDOWN}, with the flags in {@code shutdown-on-sigterm} or
     * {@code shutdown-on-sigint}.
     *
     * @return false if the data could not be saved and the node keeps running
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

    // ---- external operations

    /**
     * Resets the data, replication state, role and cluster state, and restores the {@code initial} configuration. The
     * node ID and client connections are kept. {@link #adopt} and {@link #start()} may follow.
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
            engine.endTurn(); // run paused writes now, so that they do not survive the reset
        }
        engine.pauseCron(false); // DEBUG may have changed this setting and the next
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
        saving.removeFile(); // a file may have been saved under the restored name
        haveOneDatabaseInACluster();
        commands.beginAnew();
    }

    @Override
    public void releaseMovedPorts() {
        doors.releaseMovedPorts();
    }

    /** Becomes member {@code index} of a new cluster. Call this before {@link #start()}. */
    public void adopt(ClusterPlan plan, int index) {
        cluster().adopt(plan, index);
        if (plan.hasReplicas(index)) {
            replication.assumePing();
        }
    }

    /** Makes the offset non-zero, so that clients see the first replica without waiting ten seconds for a ping. */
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

    /** Enables request faults and the journal for client connections. */
    public void watch(Watchlist wanted) {
        engine.watch(wanted, commands::libraryOf);
    }

    /** Returns the intercepted requests that have no reply yet. */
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
            engine.innerCalls().atRetry(() -> inTurn(visit)); // check again: the retry may be due to the end of a pause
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

    /** Runs an internal command without permission or state checks. */
    public void carryOut(Args words) {
        engine.carryOut(0, words);
    }

    /**
     * Returns the cluster agent.
     *
     * @throws IllegalStateException if cluster mode is off
     */
    public ClusterAgent cluster() {
        ClusterAgent agent = cluster;
        if (agent == null) {
            throw new IllegalStateException("cluster mode is off");
        }
        return agent;
    }

    // ---- status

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

    /** Returns the node ID, or the run ID in standalone mode. */
    public String id() {
        return cluster == null ? commands.runId() : cluster.state().myself().id();
    }

    /** Returns true if this node is a master in its own view. */
    public boolean isMaster() {
        return cluster == null
                ? !replication.isReplica()
                : cluster.state().myself().isMaster();
    }

    /** Returns the address of the master, or null. */
    public @Nullable Address master() {
        return replication.master();
    }

    /** See {@link Replication#hasSteppedBack}. */
    public boolean hasSteppedBack() {
        return replication.hasSteppedBack();
    }

    public boolean masterLinkUp() {
        return replication.masterLinkUp();
    }

    /** Returns the number of full resyncs completed as a replica. */
    public long fullSyncs() {
        return replication.fullSyncs();
    }

    public NodeInside inside() {
        return new NodeInside(engine, replication, cluster);
    }

    @Override
    public String historyId() {
        return replication.historyId();
    }

    /** Returns the replication offset. */
    public long offset() {
        return replication.offset();
    }

    /** Returns the config epoch of this node or, for a replica, of its master; 0 in standalone mode. */
    public long configEpoch() {
        return cluster == null ? 0 : cluster.state().myself().effectiveEpoch();
    }

    /** Returns the current epoch, or 0 in standalone mode. */
    public long currentEpoch() {
        return cluster == null ? 0 : cluster.state().currentEpoch();
    }

    /** Returns a counter that changes with the node table and the slot owners. */
    public long slotGeneration() {
        return cluster == null ? 0 : cluster.state().generation();
    }

    /** Returns a copy of the slots that this node owns in its own view. */
    public SlotSet ownSlots() {
        return cluster == null
                ? new SlotSet()
                : new SlotSet(cluster.state().myself().slots());
    }

    /** Returns true if {@link #ownSlots} equals {@code slots}. */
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
                // a sum is independent of node order
                digest += (node.id().hashCode() * 31L + 1) * node.slots().hashCode();
            }
        }
        return digest;
    }
}
