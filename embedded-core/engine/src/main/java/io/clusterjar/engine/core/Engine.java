package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.intercept.JournalRecord;
import io.clusterjar.engine.intercept.RequestRules;
import io.clusterjar.engine.notification.KeyEvents;
import io.clusterjar.engine.notification.KeyListener;
import io.clusterjar.engine.notification.KeyspaceNotifications;
import io.clusterjar.engine.notification.Publisher;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.port.net.Stream;
import io.clusterjar.engine.port.time.Clock;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.MemoryUsage;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.NodeLog;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The command engine of one node. It accepts connections, checks and runs requests, serves blocked clients, expires
 * keys and propagates writes. It is single-threaded and reaches its environment only through {@link Ports}.
 *
 * <p>Replies are buffered while callbacks run. {@link #endIteration()} passes the writes to replication and the AOF
 * before it sends any reply.
 */
public final class Engine implements Net.StreamAcceptor {
    /** Large enough for all Redis 7.2 commands without resizing. */
    private static final int COMMAND_SLOTS = 512;
    /** The prefix of the client names that sentinels use. */
    private static final String SENTINEL_NAME_PREFIX = "sentinel-";

    private static final byte[] DEL = Bytes.latin1("DEL");
    private static final byte[] UNLINK = Bytes.latin1("UNLINK");

    /** The engine's interfaces to its environment. */
    public record Ports(Clock clock, Timers timers, RandomSource random, Memory memory) {}

    private final Ports ports;
    private final ServerConfig config;
    private final NodeTime time;
    private final Settings settings;
    private final AccessControl access;
    private final Keyspace keyspace;
    private final FunctionLibraries libraries = new FunctionLibraries();
    private final ServerMode mode;
    private final CommandTable commands;
    private final KeyEvents keyEvents = new KeyEvents();
    private final WatchedKeys watchedKeys;
    private final BlockedClients blockedClients = new BlockedClients(this);
    private final Expiry expiry;
    private final KeyUsageTracker keyUsage;
    private final KeyspaceNotifications notifications = new KeyspaceNotifications();
    private final Propagation propagation = new Propagation();
    private final Monitors monitors = new Monitors();
    private final CommandChecks checks = new CommandChecks();
    private final Pauses pauses;
    private final Cron cron;
    private final Clients clients;
    private final Dispatcher dispatcher;
    private final NestedCalls nestedCalls = new NestedCalls(this);

    final Stats stats = new Stats();

    private final UsedMemory usedMemory = new UsedMemory(this);
    private final Eviction eviction;
    private final ClientEviction clientEviction = new ClientEviction(this);
    private final MemoryCheck memoryCheck;
    private @Nullable Redirects redirects;
    private Replicator replicator = Replicator.NONE;
    private Persistence persistence = Persistence.NONE;
    private NodeLog log = new NodeLog() {};
    private boolean closed;

    /**
     * Creates an empty engine and starts its cron. Only the transaction commands are registered; {@link #addCommands}
     * registers others.
     */
    public Engine(Ports ports, ServerConfig config) {
        this(ports, config, config.flag(ConfigKey.CLUSTER_ENABLED) ? ServerMode.CLUSTER : ServerMode.STANDALONE);
    }

    /**
     * Creates an engine in the given mode. A sentinel engine registers only Sentinel's commands, and the first
     * registration of a name wins.
     */
    public Engine(Ports ports, ServerConfig config, ServerMode mode) {
        this.mode = mode;
        commands = new CommandTable(
                config.profile(), COMMAND_SLOTS, mode == ServerMode.SENTINEL ? CommandFlag.SENTINEL : 0);
        this.ports = ports;
        this.config = config;
        time = new NodeTime(ports.clock());
        pauses = new Pauses(time, ports.timers(), checks::refresh, this::onPauseEnded);
        settings = new Settings(config, this::onSettingsChanged);
        access = new AccessControl(config, commands.byOriginalNames());
        keyspace = new Keyspace(
                config.integer(ConfigKey.DATABASES),
                ports.random().nextLong(),
                settings.clusterEnabled,
                ports.memory());
        watchedKeys = new WatchedKeys(time, keyspace, keyEvents);
        commands.add(new TransactionCommands());
        expiry = new Expiry(this, ports.random().fork("expire"));
        keyUsage = new KeyUsageTracker(time, settings, ports.random().fork("lfu"));
        notifications.setClasses(settings.keyspaceEvents);
        CallerChecks.addTo(checks, settings, access);
        checks.set(CommandCheck.Stage.PAUSE, new PauseCheck(pauses));
        eviction = new Eviction(this, ports.random().fork("evict"));
        memoryCheck = new MemoryCheck(ports.memory(), checks, eviction);
        checks.set(CommandCheck.Stage.MEMORY, memoryCheck);
        clients = new Clients(this);
        dispatcher = new Dispatcher(this);
        cron = new Cron(this);
        cron.start();
    }

    /** Implements {@code DEBUG PAUSE-CRON}. */
    public void pauseCron(boolean paused) {
        cron.setPaused(paused);
    }

    public boolean isCronPaused() {
        return cron.isPaused();
    }

    private void onSettingsChanged() {
        checks.refresh();
        expiry.refresh();
        notifications.setClasses(settings.keyspaceEvents);
        clients.onSettingsChanged();
    }

    // ---- extension points

    /** Registers a command group. Must be called before the first client connects. */
    public void addCommands(CommandGroup group) {
        commands.add(group);
    }

    /** Sets or replaces the check of a stage. */
    public void setCheck(CommandCheck.Stage stage, CommandCheck check) {
        checks.set(stage, check);
    }

    /**
     * Must be called when state that a {@link CommandCheck} depends on changes, such as the role or a persistence
     * error.
     */
    public void conditionsChanged() {
        checks.refresh();
        expiry.refresh();
    }

    /** Sets the cluster check for commands with keys and for clients blocked on keys. */
    public void setRedirects(Redirects redirects) {
        this.redirects = redirects;
        checks.set(CommandCheck.Stage.SLOTS, redirects);
    }

    /** Sets the source of the replication state and installs the role checks. */
    public void setReplicator(Replicator replicator) {
        this.replicator = replicator;
        RoleChecks.addTo(checks, settings, replicator);
    }

    /** Adds a propagation target. Targets are called in registration order. */
    public void addSink(PropagationSink sink) {
        propagation.add(sink);
    }

    /** Forwards applied bytes of the master's stream to the propagation targets. */
    public void relay(byte[] bytes, int offset, int length) {
        propagation.relay(bytes, offset, length);
    }

    /** Reports that keys may have changed without propagation. Replicas need a full resync and the AOF a rewrite. */
    void forceFullResync() {
        replicator.forceFullResync();
        propagation.notifyUnpropagatedChange();
    }

    /** Reports that the data set was replaced without commands. */
    public void dataReplaced() {
        propagation.notifyUnpropagatedChange();
    }

    /** Reports that the master's snapshot replaced the data set. */
    public void dataReceived() {
        dataReplaced();
        persistence.onFullSync();
    }

    /** Starts replaying AOF commands in the given database. */
    public CommandReplayer replay(int database) {
        time.update();
        return new CommandReplayer(this, database);
    }

    /** Holds the replies of this and later iterations during an AOF fsync. Requests continue to run. */
    public void holdReplies() {
        clients.holdReplies();
    }

    /** Returns false while requests are intercepted, because request faults depend on when replies are sent. */
    public boolean mayHoldReplies() {
        return dispatcher.interceptor() == null;
    }

    /** Sends the held replies whose writes are now durable. */
    public void releaseReplies() {
        clients.releaseReplies();
    }

    /** Reports an event to the latency monitor. */
    public void recordLatency(String event, long spentNs) {
        dispatcher.notifyLatencyEvent(event, spentNs);
    }

    /** Adds a key listener. It receives events only while the returned registration is enabled. */
    public KeyEvents.ListenerHandle addKeyListener(KeyListener listener) {
        return keyEvents.add(listener);
    }

    public void setPersistence(Persistence persistence) {
        this.persistence = persistence;
    }

    public void setLog(NodeLog log) {
        this.log = log;
    }

    public NodeLog log() {
        return log;
    }

    public void setPublisher(Publisher publisher) {
        notifications.setPublisher(publisher);
    }

    public void addCallListener(CallListener listener) {
        dispatcher.addListener(listener);
    }

    /**
     * Sets the request faults and journals.
     *
     * @param libraries returns the name of a client's library
     */
    public void setRequestRules(RequestRules rules, Function<Connection, String> libraries) {
        dispatcher.setRequestRules(rules, libraries);
    }

    /** Returns the blocked requests, or an empty list unless requests are intercepted. */
    public List<JournalRecord> blockedRequests() {
        RequestInterceptor interceptor = dispatcher.interceptor();
        return interceptor == null ? List.of() : interceptor.blockedRequests();
    }

    // ---- components

    public ServerConfig config() {
        return config;
    }

    public Keyspace databases() {
        return keyspace;
    }

    public FunctionLibraries libraries() {
        return libraries;
    }

    public Database database(int index) {
        return keyspace.db(index);
    }

    public CommandTable commands() {
        return commands;
    }

    public Stats stats() {
        return stats;
    }

    public RandomSource random() {
        return ports.random();
    }

    public Timers timers() {
        return ports.timers();
    }

    public Memory memory() {
        return ports.memory();
    }

    public Clock clock() {
        return ports.clock();
    }

    /** Returns the cached wall time, which is refreshed for each batch of requests and each cron run. */
    public long nowMs() {
        return time.nowMs();
    }

    public long monotonicMs() {
        return time.monotonicMs();
    }

    public ServerMode mode() {
        return mode;
    }

    public boolean clusterEnabled() {
        return settings.clusterEnabled;
    }

    public AccessControl access() {
        return access;
    }

    public NestedCalls nestedCalls() {
        return nestedCalls;
    }

    public Pauses pauses() {
        return pauses;
    }

    NodeTime time() {
        return time;
    }

    public UsedMemory usedMemory() {
        return usedMemory;
    }

    public ClientEviction clientEviction() {
        return clientEviction;
    }

    Eviction eviction() {
        return eviction;
    }

    MemoryCheck memoryCheck() {
        return memoryCheck;
    }

    Settings settings() {
        return settings;
    }

    WatchedKeys watchedKeys() {
        return watchedKeys;
    }

    public BlockedClients blockedClients() {
        return blockedClients;
    }

    public Expiry expiry() {
        return expiry;
    }

    KeyspaceNotifications notifications() {
        return notifications;
    }

    Propagation propagation() {
        return propagation;
    }

    Monitors monitors() {
        return monitors;
    }

    Replicator replicator() {
        return replicator;
    }

    Persistence persistence() {
        return persistence;
    }

    @Nullable
    Redirects redirects() {
        return redirects;
    }

    KeyEvents keyEvents() {
        return keyEvents;
    }

    Clients clients() {
        return clients;
    }

    CommandChecks checks() {
        return checks;
    }

    Dispatcher dispatcher() {
        return dispatcher;
    }

    // ---- connections

    /** Accepts a client. A client beyond {@code maxclients} gets an error and is closed. */
    @Override
    public Connection onAccept(Stream stream) {
        time.update();
        Connection client = clients.accept(stream);
        if (stream.isAdministrative()) {
            client.session.makeAdministrative(access().users().superuser());
        }
        client.markPending(); // count it for client eviction
        return client;
    }

    /** Accepts a client from a TLS listener. */
    public Connection acceptTls(Stream stream) {
        Connection client = onAccept(stream);
        client.setTls(true);
        return client;
    }

    /**
     * Opens the connection for the master link, which has no checks or replies. The caller supplies its input with
     * {@link Connection#feed} and ends it with {@link Connection#kill()}.
     *
     * @param stream used only for {@code CLIENT LIST}; the engine neither reads nor writes it
     */
    public Connection openMaster(Stream stream) {
        return clients.open(stream, Caller.Kind.MASTER);
    }

    /** Returns all connections in ID order. */
    public Collection<Connection> connections() {
        return clients.all();
    }

    /** Returns the number of cluster bus connections, which count towards {@code maxclients}. */
    public int clusterConnections() {
        Redirects cluster = redirects;
        return cluster == null ? 0 : cluster.connections();
    }

    public @Nullable Connection connection(long id) {
        return clients.byId(id);
    }

    /** Closes a replica whose pending stream exceeds its output buffer limit. */
    public void checkReplicaOutput(Connection client, long pendingBytes) {
        clients.checkOutput(client, pendingBytes);
    }

    void startBatch() {
        time.update();
        dispatcher.startBatch();
    }

    /** Returns true during synchronous or asynchronous loading. */
    public boolean isLoading() {
        return replicator.isLoading() || replicator.isAsyncLoading();
    }

    /** Returns the replication offset. */
    public long replicationOffset() {
        return replicator.offset();
    }

    public boolean isReplica() {
        return replicator.isReplica();
    }

    /**
     * Runs a command for an {@linkplain Caller.Kind#IN_PROCESS in-process caller}. It is checked like an unrestricted
     * {@code READONLY} client. Blocking commands behave as in a transaction.
     *
     * @return the RESP2 reply
     */
    public byte[] execute(int database, Args args) {
        startBatch();
        return dispatcher.executeDetached(Caller.Kind.IN_PROCESS, false, database, args);
    }

    /** Runs a command like {@link #execute} in database 0, but under its original name. */
    public byte[] executeAsAdmin(Args args) {
        startBatch();
        return dispatcher.executeDetached(Caller.Kind.IN_PROCESS, true, 0, args);
    }

    /**
     * Abandons the current request after heap exhaustion in or after {@link #execute}. Returns true if the data is
     * consistent and the node can continue.
     */
    public boolean tryRecover(OutOfMemoryError error) {
        try {
            dispatcher.abortOnOutOfMemory(error);
            return true;
        } catch (OutOfMemoryError e) {
            return false;
        }
    }

    /** Runs a command for the node itself, without checks. The reply is discarded. */
    public void executeInternal(int database, Args args) {
        startBatch();
        byte[] reply = dispatcher.executeDetached(Caller.Kind.NODE, true, database, args);
        assert reply[0] != '-' : Bytes.text(reply);
    }

    /** Runs a command like {@link #executeInternal} and counts it as the client's write for {@code WAIT}. */
    public void executeInternalFor(Connection client, int database, Args args) {
        executeInternal(database, args);
        client.setLastWriteOffset(replicator.offset());
    }

    // ---- keys

    /** Returns the client whose command is running, or null. */
    public @Nullable Connection running() {
        return dispatcher.running();
    }

    /** Returns the client whose own command is running, or null inside a script or outside any command. */
    public @Nullable Connection directClient() {
        return dispatcher.directClient();
    }

    /** Returns true if key changes have any listener. Otherwise the key need not be copied. */
    boolean hasKeyListeners() {
        return !keyEvents.isIdle() || notifications.isAnyEnabled();
    }

    /**
     * Removes all keys and functions and the unpropagated writes of a suspended command, before a snapshot load or a
     * reset. Key listeners are notified.
     */
    public void clear() {
        propagation.discardSuspended();
        keyEvents.notifyFlush(keyspace.all());
        keyspace.clear();
        libraries.clear();
    }

    /**
     * Ensures that no request from before a reset runs after it. Closes sentinels, which reconnect, and disconnected
     * clients. The request of a blocked client is dropped if that client disconnects later.
     */
    public void dropRequestsOnReset() {
        nestedCalls.clearDeferred();
        for (Connection client : new ArrayList<>(clients.all())) {
            if (client.isPeerClosed() || client.session().name().startsWith(SENTINEL_NAME_PREFIX)) {
                client.kill();
            } else if (client.blocking != null) {
                client.blocking.predatesReset = true;
            }
        }
    }

    /** Replaces all keys and functions with previously loaded ones. Key listeners are notified. */
    public void replaceData(Keyspace keys, FunctionLibraries functions) {
        keyEvents.notifyFlush(keyspace.all());
        keyspace.replaceWith(keys);
        libraries.replaceWith(functions);
        keyspace.all().forEach(blockedClients::signalAll);
    }

    /**
     * Deletes keys whose slot now belongs to another node. The deletions are propagated and reach key listeners, but
     * publish no keyspace notification.
     */
    public void deleteMovedKeys(int database, List<byte[]> keys) {
        startBatch();
        boolean inSuspendedUnit = propagation.isSuspended();
        if (inSuspendedUnit) {
            propagation.resume(); // keep the order: a suspended script may have written the same keys
        }
        Database db = database(database);
        for (byte[] key : keys) {
            try {
                KeyEntry entry = db.find(key);
                if (entry != null) {
                    stats.unsavedChanges++;
                    remove(db, entry, key, config.flag(ConfigKey.LAZYFREE_LAZY_SERVER_DEL));
                    if (!inSuspendedUnit) {
                        propagation.end(false);
                    }
                }
            } catch (OutOfMemoryError e) { // continue, because nothing retries the remaining keys
                ports.memory().await();
                propagation.discard();
                forceFullResync();
            }
        }
        if (inSuspendedUnit) {
            propagation.suspend();
        }
    }

    /**
     * Removes a key outside a command, propagates the deletion and notifies key listeners. The caller publishes any
     * keyspace notification.
     */
    void remove(Database db, KeyEntry entry, byte[] key, boolean lazily) {
        if (lazily && MemoryUsage.isSlowToFree(entry)) {
            stats.lazilyFreed++;
        }
        db.remove(entry);
        propagation.add(db.index(), Args.of(lazily ? UNLINK : DEL, key));
        keyEvents.notifyExpiredOrEvicted(db, key);
    }

    KeyUsageTracker keyUsage() {
        return keyUsage;
    }

    /** Schedules paused clients to retry at the end of the iteration. */
    private void onPauseEnded() {
        if (!dispatcher.isBusy()) {
            startBatch();
        }
        nestedCalls.retry();
    }

    // ---- event loop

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
        dispatcher.endIteration();
        settle();
        propagation.endIteration(); // write the AOF and feed the replicas
        keyEvents.endIteration(); // send tracking invalidations
        clients.flush(); // replies go last
        assert checks.isUpToDate();
    }

    private void settle() {
        try {
            keyspace.inlineValues();
        } catch (OutOfMemoryError e) {
            ports.memory().await(); // the data stays valid; the next iteration retries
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
        pauses.stop();
    }
}
