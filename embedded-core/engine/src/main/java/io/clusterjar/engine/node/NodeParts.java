package io.clusterjar.engine.node;

import io.clusterjar.engine.admin.EngineCommands;
import io.clusterjar.engine.admin.InfoSections;
import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.ClusterCommandSource;
import io.clusterjar.engine.cluster.ClusterTrace;
import io.clusterjar.engine.cluster.KeyMigrator;
import io.clusterjar.engine.cluster.SlotDataCommands;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.EdgeSettings;
import io.clusterjar.engine.config.MachineLink;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.CoreOptions;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.persistence.aof.AofFormat;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.aof.checked.CheckedFormat;
import io.clusterjar.engine.persistence.offheap.Checkpoints;
import io.clusterjar.engine.persistence.snapshot.RdbPersistence;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.port.disk.OffHeapConfig;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.replication.MasterRedirects;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.replication.ReplicationCommands;
import io.clusterjar.engine.scripting.ScriptingService;
import io.clusterjar.engine.site.AdminGuard;
import io.clusterjar.engine.site.MachineGuard;
import io.clusterjar.engine.site.MachineRequests;
import io.clusterjar.engine.site.SiteGuard;
import io.clusterjar.engine.site.backup.Transfers;
import io.clusterjar.engine.site.election.Admission;
import io.clusterjar.engine.site.space.NodeSpace;
import io.clusterjar.engine.site.space.SpaceCheck;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** The components of one Redis node. This class connects, resets and closes them, and {@link RedisNode} runs them. */
final class NodeParts {
    final ServerConfig config;
    final ClientListeners listeners;
    final Engine engine;
    final EngineCommands commands;
    final SnapshotWriter snapshotWriter;
    final Replication replication;
    final RdbPersistence saving;
    final AppendOnlyFile aof;
    /** Null unless the node has an off-heap store. */
    final @Nullable Checkpoints checkpoints;

    final Shutdown shutdown;
    final ScriptingService scripts;
    final @Nullable ClusterAgent cluster;

    /** Null outside an edge site. */
    @Nullable
    Admission admission;

    /** Null unless the node has modules. */
    final @Nullable ModuleHost modules;

    final SnapshotLoader loading;
    final ClusterTrace trace;
    final Disk disk;
    /** Null unless the node belongs to an edge machine. */
    private final @Nullable Transfers transfers;

    private @Nullable SiteGuard site;

    /** Null unless the node belongs to an edge machine. */
    @Nullable
    NodeSpace space;

    @Nullable
    SpaceCheck spaceCheck;

    NodeParts(NodePorts ports, ServerConfig config, Address address, ClusterTrace trace, ProcessControl process) {
        this.config = config;
        this.trace = trace;
        disk = ports.disk();
        limitDatabasesInClusterMode();
        EdgeSettings edge = config.edge();
        engine = new Engine(
                new NodeEnvironment.Ports(ports.clock(), ports.timers(), ports.random(), ports.memory(), trace),
                config,
                edge.protectsData() ? EdgeRules.coreOptions(edge) : CoreOptions.REDIS);
        NodeEnvironment env = engine.env();
        Dataset dataset = engine.dataset();
        ExecutionState execution = engine.execution();
        NodeRole role = engine.role();
        NodeConditions conditions = engine.conditions();
        CommandTable table = engine.commands();
        BlockedClients blocked = engine.blockedClients();
        NestedCalls nestedCalls = engine.nestedCalls();

        DataCommands.addTo(engine);
        snapshotWriter = new SnapshotWriter(env, dataset);
        loading = new SnapshotLoader(env, dataset, conditions, blocked, nestedCalls);
        replication = new Replication(
                env,
                dataset,
                execution,
                conditions,
                engine.clients(),
                blocked,
                snapshotWriter,
                loading,
                ports.net(),
                ports.disk());
        role.attachReplicator(replication);
        dataset.propagation().add(replication);
        table.add(new ReplicationCommands(env, replication));
        saving = new RdbPersistence(
                env, dataset, execution, role, conditions, snapshotWriter, loading, ports.disk(), replication);
        dataset.attachPersistence(saving);
        table.addOnFirstUse(saving, "server");
        AofFormat format = edge.protectsData() ? EdgeRules.aofFormat(edge, env, disk) : AofFormat.PLAIN;
        aof = new AppendOnlyFile(
                env,
                dataset,
                execution,
                role,
                conditions,
                table,
                engine.callListeners(),
                engine.clients(),
                engine.inProcessCalls(),
                snapshotWriter,
                saving,
                ports.disk(),
                format,
                replication);
        replication.setFsyncedOffsetSource(new LongSupplier() {
            @Override
            public long getAsLong() {
                return aof.fsyncedOffset();
            }
        });
        OffHeapConfig offHeap = ports.disk().offHeapConfig();
        checkpoints = offHeap == null
                ? null
                : new Checkpoints(
                        env,
                        dataset,
                        execution,
                        ports.disk(),
                        offHeap,
                        aof,
                        replication::rdbInfo,
                        () -> replication.isLoading() || replication.isAsyncLoading());
        if (checkpoints != null) {
            saving.onSaved(checkpoints::onRdbSaved);
        }
        shutdown = new Shutdown(env, execution, role, blocked, replication, saving, aof, process);
        table.add(shutdown);
        commands = new EngineCommands(engine);
        scripts = new ScriptingService(env, dataset, execution, conditions, table, blocked, nestedCalls);
        commands.info().set(InfoSections.Name.REPLICATION, replication);
        commands.info().set(InfoSections.Name.PERSISTENCE, aof);
        TlsConfigurer.install(ports.net(), config, trace);
        listeners = new ClientListeners(ports.net(), config, address, engine.acceptor());
        KeyMigrator migrations =
                new KeyMigrator(env, dataset, execution, blocked, engine.inProcessCalls(), ports.net());
        if (config.flag(ConfigKey.CLUSTER_ENABLED)) {
            cluster = new ClusterAgent(
                    ports.net(),
                    ports.disk(),
                    env,
                    dataset,
                    execution,
                    role,
                    table,
                    blocked,
                    nestedCalls,
                    replication,
                    migrations,
                    commands.pubSub(),
                    busAddress(),
                    listeners.hosts(),
                    trace);
        } else {
            cluster = null;
            table.addOnFirstUse(new ClusterCommandSource(null, migrations, env), "cluster", "generic");
        }
        installLaterClusterFeatures();
        if (edge.protectsData()) {
            installGuard(ports.net(), (CheckedFormat) format);
        }
        transfers = edge.protectsData() ? new Transfers(engine, replication, snapshotWriter, disk) : null;
        if (transfers != null) {
            replication.addMachineRequests(transfers::run);
        }
        ports.timers().allowSkipping(new NodeSkipping(saving, aof, checkpoints, commands.pubSub()));
        modules = config.hasModules() ? new ModuleHost(engine, commands.info(), cluster, ports.net()) : null;
        table.rename(config, env.options());
        commands.setHost(new NodeServerHost(process, replication, saving, aof, cluster, ports.disk()));
        commands.users().load();
        loading.setStartupLoad(
                StartupLoader.PENDING); // until the data is loaded, serve no client and do not overwrite the files
    }

    private void installLaterClusterFeatures() {
        ServerProfile profile = config.profile();
        ClusterAgent agent = cluster;
        if (profile.has(ClusterFeature.SLOT_STATS)) {
            SlotDataCommands.install(engine, replication, agent);
        }
        if (agent == null && profile.has(ClusterFeature.STANDALONE_REDIRECTS)) {
            engine.conditions().setCheck(CommandCheck.Stage.SLOTS, new MasterRedirects(replication));
        }
        if (agent != null && profile.has(ClusterFeature.SHUTDOWN_FAILOVER)) {
            replication
                    .commands()
                    .exchangeNodeIds(agent::id, id -> agent.state().lookup(id) != null);
            shutdown.setVotingMasterCheck(() -> !agent.state().myself().slots().isEmpty());
        }
    }

    private void installGuard(Net net, CheckedFormat format) {
        MachineLink machine = config.machineLink();
        DamagedFiles damaged = new DamagedFiles(disk, config);
        space = new NodeSpace(
                engine,
                aof,
                disk,
                machine == null ? new DiskBudget() : machine.diskBudget(),
                isReceiving -> damaged.deleteOneCopy(isReceiving, engine.env().log()));
        spaceCheck = new SpaceCheck(
                engine, space, config.edge().holdsOutbox(), config.edge().siteCopies());
        if (cluster != null && config.edge().siteCopies() > 0) {
            admission = new Admission(cluster, commands.runId(), disk, engine.env());
            site = new SiteGuard(
                    engine,
                    net,
                    cluster,
                    replication,
                    aof,
                    format,
                    space,
                    spaceCheck,
                    disk,
                    scripts,
                    admission,
                    () -> NodeVitals.of(this).isBlocked());
            replication.setGuard(site);
            cluster.setGuard(site);
            AdminGuard.install(engine, cluster, replication);
            replication.addMachineRequests(admission::run);
        } else {
            replication.setGuard(new MachineGuard(engine, replication, aof, snapshotWriter, disk, space));
        }
        if (machine != null) {
            replication.addMachineRequests(new MachineRequests(engine, machine)::run);
        }
    }

    /** Overrides {@code databases} in cluster mode. */
    private void limitDatabasesInClusterMode() {
        if (config.flag(ConfigKey.CLUSTER_ENABLED) && !config.profile().has(ClusterFeature.DATABASES)) {
            config.set(ConfigKey.DATABASES, 1);
        }
    }

    private Address busAddress() {
        int port = config.integer(ConfigKey.CLUSTER_PORT);
        int clients = config.integer(config.flag(ConfigKey.TLS_CLUSTER) ? ConfigKey.TLS_PORT : ConfigKey.PORT);
        return listeners.address().withPort(port != 0 ? port : clients + Address.BUS_PORT_OFFSET);
    }

    /** Discards the data and the state of every component, and restores the configuration. */
    void reset(ServerConfig initial) {
        engine.execution().pauseCron(false); // DEBUG may have changed this setting
        engine.expiry().reset();
        saving.reset();
        aof.reset();
        snapshotWriter.cancel();
        if (checkpoints != null) {
            checkpoints.reset();
        }
        replication.reset();
        engine.dropRequestsOnReset();
        engine.dataset().clear();
        engine.blockedClients().onDataReset();
        scripts.reset();
        config.restore(listeners.withInitialAddresses(initial));
        saving.removeFile(); // a file may have been saved under the restored name
        limitDatabasesInClusterMode();
        commands.reset();
        if (modules != null) {
            modules.reset();
        }
    }

    void close() {
        shutdown.stop();
        saving.close();
        aof.close();
        if (transfers != null) {
            transfers.close();
        }
        if (site != null) {
            site.close();
        }
        snapshotWriter.cancel();
        if (checkpoints != null) {
            checkpoints.stop();
        }
        engine.close();
        if (modules != null) {
            modules.close();
        }
        replication.close();
        if (cluster != null) {
            cluster.close();
        }
        listeners.close();
    }
}
