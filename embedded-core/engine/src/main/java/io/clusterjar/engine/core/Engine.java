package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.DatabaseCount;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.store.Keyspace;
import java.util.ArrayList;

/**
 * Creates the core components of one node and ends its event-loop iterations. Only the code that assembles a node
 * refers to this class; it passes each subsystem the components that it uses. The engine is single-threaded and reaches
 * its host only through {@link NodeEnvironment.Ports}.
 *
 * <p>Replies are buffered while callbacks run. {@link #endIteration()} passes the writes to replication and the AOF
 * before it sends any reply.
 */
public final class Engine implements Settings.Listener, Pauses.Listener {
    /** Large enough for all Redis 7.2 commands without resizing. */
    private static final int COMMAND_SLOTS = 512;

    private final CommandChecks checks = new CommandChecks();
    private final CallListeners callListeners = new CallListeners();
    private final NodeEnvironment env;
    private final CommandTable commands;
    private final AccessControl access;
    private final ExecutionState execution;
    private final NodeRole role;
    private final Connections connections;
    private final Dataset dataset;
    private final Expiry expiry;
    private final NodeConditions conditions;
    private final UsedMemory usedMemory;
    private final MemoryCheck memoryCheck;
    private final Dispatcher dispatcher;
    private final Clients clients;
    private final BlockedClients blockedClients;
    private final ClientEviction clientEviction;
    private final ClientAcceptor acceptor;
    private final NestedCalls nestedCalls;
    private final InProcessCalls inProcessCalls;
    private final Cron cron;
    private boolean closed;

    /** Creates an empty engine with only the transaction commands, and starts its cron. */
    public Engine(NodeEnvironment.Ports ports, ServerConfig config) {
        this(ports, config, CoreOptions.REDIS);
    }

    public Engine(NodeEnvironment.Ports ports, ServerConfig config, CoreOptions options) {
        this(
                ports,
                config,
                config.flag(ConfigKey.CLUSTER_ENABLED) ? ServerMode.CLUSTER : ServerMode.STANDALONE,
                options);
    }

    /**
     * Creates an engine in the given mode. A sentinel engine registers only Sentinel's commands, and the first
     * registration of a name wins.
     */
    public Engine(NodeEnvironment.Ports ports, ServerConfig config, ServerMode mode) {
        this(ports, config, mode, CoreOptions.REDIS);
    }

    private Engine(NodeEnvironment.Ports ports, ServerConfig config, ServerMode mode, CoreOptions options) {
        Settings settings = new Settings(config, this);
        env = new NodeEnvironment(ports, config, settings, mode, options);
        commands = new CommandTable(
                config.profile(), COMMAND_SLOTS, mode == ServerMode.SENTINEL ? CommandFlag.SENTINEL : 0);
        access = new AccessControl(config, commands.byOriginalNames());
        Pauses pauses = new Pauses(env.time(), ports.timers(), checks, this);
        execution = new ExecutionState(env, pauses);
        role = new NodeRole(settings, checks);
        connections = new Connections(env);

        Keyspace keyspace = new Keyspace(
                DatabaseCount.of(config), ports.random().nextLong(), settings.clusterEnabled, ports.memory());
        RandomSource expiryRandom = ports.random().fork("expire");
        KeyUsageTracker keyUsage =
                new KeyUsageTracker(env.time(), settings, ports.random().fork("lfu"));
        dataset = new Dataset(env, execution, role, keyspace, keyUsage);
        expiry = new Expiry(env, dataset, execution, role, expiryRandom);
        conditions = new NodeConditions(checks, expiry);
        usedMemory = new UsedMemory(env, dataset, role, connections);
        Eviction eviction = new Eviction(
                env,
                dataset,
                execution,
                role,
                callListeners,
                usedMemory,
                ports.random().fork("evict"));

        CallerChecks.addTo(checks, settings, access, commands);
        checks.set(CommandCheck.Stage.PAUSE, new PauseCheck(pauses, options.readsUseStream()));
        memoryCheck = new MemoryCheck(
                env.time(), ports.memory(), checks, eviction, env.config().profile());
        checks.set(CommandCheck.Stage.MEMORY, memoryCheck);

        dispatcher = new Dispatcher(
                env,
                dataset,
                execution,
                role,
                access,
                commands,
                checks,
                connections,
                callListeners,
                expiry,
                memoryCheck);
        clients = dispatcher.clients();
        blockedClients = clients.blockedClients();
        clientEviction = new ClientEviction(env, connections, clients);
        acceptor = new ClientAcceptor(env, role, access, connections, clients);
        nestedCalls = new NestedCalls(
                env, dataset, execution, role, checks, connections, callListeners, dispatcher, clients, blockedClients);
        inProcessCalls = new InProcessCalls(
                env,
                dataset,
                execution,
                role,
                access,
                commands,
                expiry,
                dispatcher,
                clients,
                blockedClients,
                nestedCalls);
        commands.add(new TransactionCommands(dataset, callListeners, nestedCalls));
        cron = new Cron(
                env,
                dataset,
                execution,
                role,
                connections,
                callListeners,
                expiry,
                usedMemory,
                eviction,
                memoryCheck,
                clients,
                blockedClients);
        cron.start();
        ports.timers().allowSkipping(new CommandSkipping(commands, dispatcher, pauses));
    }

    @Override
    public void onSettingsChanged() {
        conditions.refresh();
        dataset.notifications().setClasses(env.settings().keyspaceEvents);
        connections.onSettingsChanged();
    }

    /** Schedules paused clients to retry at the end of the iteration. */
    @Override
    public void onPauseEnded() {
        if (!dispatcher.isBusy()) {
            execution.startBatch();
        }
        nestedCalls.retry();
    }

    /**
     * Ends an event-loop iteration, like Redis' {@code beforeSleep}. Writes are propagated before they are
     * acknowledged.
     */
    public void endIteration() {
        if (closed) {
            return;
        }
        blockedClients.serve(); // clients whose keys are ready
        clients.runResumed(); // requests that arrived while they were blocked
        clientEviction.evictIfNeeded();
        execution.endIteration();
        dataset.inlineValues();
        dataset.propagation().endIteration(); // feed the replicas and write the AOF
        dataset.keyEvents().endIteration(); // send tracking invalidations
        clients.flush(); // replies go last
        assert checks.isUpToDate();
    }

    /**
     * Ensures that no request from before a reset runs after it. Closes sentinels, which reconnect, and disconnected
     * clients. The request of a blocked client is dropped if that client disconnects later.
     */
    public void dropRequestsOnReset() {
        nestedCalls.clearDeferred();
        for (Connection client : new ArrayList<>(connections.all())) {
            if (client.isPeerClosed() || client.session().isSentinel()) {
                client.kill();
            } else if (client.blocking != null) {
                client.blocking.predatesReset = true;
            }
        }
    }

    /** Closes all connections and cancels all timers. */
    public void close() {
        if (closed) {
            return;
        }
        clients.closeAll();
        closed = true;
        cron.stop();
        blockedClients.close();
        execution.pauses().stop();
    }

    // ---- components

    public NodeEnvironment env() {
        return env;
    }

    public Dataset dataset() {
        return dataset;
    }

    public ExecutionState execution() {
        return execution;
    }

    public NodeRole role() {
        return role;
    }

    public NodeConditions conditions() {
        return conditions;
    }

    public AccessControl access() {
        return access;
    }

    public CommandTable commands() {
        return commands;
    }

    public Connections connections() {
        return connections;
    }

    public CallListeners callListeners() {
        return callListeners;
    }

    public Expiry expiry() {
        return expiry;
    }

    public UsedMemory usedMemory() {
        return usedMemory;
    }

    /** See {@link MemoryCheck#isHeapFull}. */
    public boolean isHeapFull() {
        return memoryCheck.isHeapFull();
    }

    /** See {@link MemoryCheck#isMaxMemoryReached}. */
    public boolean isMaxMemoryReached() {
        return memoryCheck.isMaxMemoryReached();
    }

    public Dispatcher dispatcher() {
        return dispatcher;
    }

    public Clients clients() {
        return clients;
    }

    public BlockedClients blockedClients() {
        return blockedClients;
    }

    public ClientEviction clientEviction() {
        return clientEviction;
    }

    public ClientAcceptor acceptor() {
        return acceptor;
    }

    public NestedCalls nestedCalls() {
        return nestedCalls;
    }

    public InProcessCalls inProcessCalls() {
        return inProcessCalls;
    }
}
