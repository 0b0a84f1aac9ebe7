package io.clusterjar.engine;

import io.clusterjar.base.Bytes;
import io.clusterjar.base.Memory;
import io.clusterjar.base.NodeLog;
import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.CommandGroup;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.keys.KeyEvents;
import io.clusterjar.engine.keys.KeyListener;
import io.clusterjar.engine.keys.Notifications;
import io.clusterjar.engine.keys.Publisher;
import io.clusterjar.net.Net;
import io.clusterjar.net.Stream;
import io.clusterjar.protocol.Args;
import io.clusterjar.requests.Exchange;
import io.clusterjar.requests.Watchlist;
import io.clusterjar.store.Database;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.store.Keyspace;
import io.clusterjar.store.Libraries;
import io.clusterjar.store.MemoryUsage;
import io.clusterjar.time.Clock;
import io.clusterjar.time.RandomSource;
import io.clusterjar.time.Timers;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The engine of one node: takes requests from connections, judges and runs them, wakes those who wait, lets keys
 * expire, hands what changed to the replicator. Single-threaded; everything from outside comes through its ports.
 *
 * <p>Replies gather while callbacks run. {@link #endTurn()}, called once after a batch of callbacks, lets replication
 * and persistence have their turn and then sends them all: no reply leaves before what it promises is on its way.
 */
public final class Engine implements Net.StreamAcceptor {
    /** Room for all commands of 7.2, so that the table of a new node need not grow. */
    private static final int COMMAND_SLOTS = 512;
    /** What the names begin with that sentinels give their connections. */
    private static final String SENTINEL = "sentinel-";

    private static final byte[] DEL = Bytes.latin1("DEL");
    private static final byte[] UNLINK = Bytes.latin1("UNLINK");

    /** What the engine sees of the world. */
    public record Ports(Clock clock, Timers timers, RandomSource random, Memory memory) {}

    private final Ports ports;
    private final ServerConfig config;
    private final NodeTime time;
    private final Settings settings;
    private final Access access;
    private final Keyspace keyspace;
    private final Libraries libraries = new Libraries();
    private final ServerMode mode;
    private final CommandTable commands;
    private final KeyEvents keyEvents = new KeyEvents();
    private final Watches watches;
    private final Waiters waiters = new Waiters(this);
    private final Expiry expiry;
    private final Accesses accesses;
    private final Notifications notifications = new Notifications();
    private final Propagation propagation = new Propagation();
    private final Monitors monitors = new Monitors();
    private final Gate gate = new Gate();
    private final Pauses pauses;
    private final Cron cron;
    private final Clients clients;
    private final Dispatcher dispatcher;
    private final InnerCalls innerCalls = new InnerCalls(this);

    final Stats stats = new Stats();

    private final UsedMemory usedMemory = new UsedMemory(this);
    private final Eviction eviction;
    private final ClientEviction clientEviction = new ClientEviction(this);
    private final MemoryCheck memoryCheck;
    private @Nullable Redirects redirects;
    private Replicator replicator = Replicator.ALONE;
    private Persistence persistence = Persistence.NONE;
    private NodeLog log = new NodeLog() {};
    private boolean closed;

    /**
     * An engine without keys and clients, whose cron begins to run at once. It knows transactions; {@link #add} teaches
     * it the rest.
     */
    public Engine(Ports ports, ServerConfig config) {
        this(ports, config, config.flag(ConfigKey.CLUSTER_ENABLED) ? ServerMode.CLUSTER : ServerMode.STANDALONE);
    }

    /**
     * As {@link #Engine(Ports, ServerConfig)}; one for a sentinel learns only the commands that sentinels know, and keeps
     * the first of two with the same name.
     */
    public Engine(Ports ports, ServerConfig config, ServerMode mode) {
        this.mode = mode;
        commands = new CommandTable(COMMAND_SLOTS, mode == ServerMode.SENTINEL ? CommandFlag.SENTINEL : 0);
        this.ports = ports;
        this.config = config;
        time = new NodeTime(ports.clock());
        pauses = new Pauses(time, ports.timers(), gate::look, this::pauseEnded);
        settings = new Settings(config, this::settingsChanged);
        access = new Access(config, commands.byOwnNames());
        keyspace = new Keyspace(
                config.integer(ConfigKey.DATABASES),
                ports.random().nextLong(),
                settings.clusterEnabled,
                ports.memory());
        watches = new Watches(time, keyspace, keyEvents);
        commands.add(new TransactionCommands());
        expiry = new Expiry(this, ports.random().fork("expire"));
        accesses = new Accesses(time, settings, ports.random().fork("lfu"));
        notifications.classes(settings.keyspaceEvents);
        CallerChecks.addTo(gate, settings, access);
        gate.set(Check.Stage.PAUSE, new PauseCheck(pauses));
        eviction = new Eviction(this, ports.random().fork("evict"));
        memoryCheck = new MemoryCheck(ports.memory(), gate, eviction);
        gate.set(Check.Stage.MEMORY, memoryCheck);
        clients = new Clients(this);
        dispatcher = new Dispatcher(this);
        cron = new Cron(this);
        cron.start();
    }

    /** Lets whatever is done at regular intervals rest, or go on: {@code DEBUG PAUSE-CRON}. */
    public void pauseCron(boolean paused) {
        cron.pause(paused);
    }

    /** Whether whatever is done at regular intervals rests. */
    public boolean cronPaused() {
        return cron.isPaused();
    }

    private void settingsChanged() {
        gate.look();
        expiry.look();
        notifications.classes(settings.keyspaceEvents);
        clients.settingsChanged();
    }

    // ---- what the rooms above plug in

    /** Knows the commands of {@code group} from now on. For those who build a node, before its first client comes. */
    public void add(CommandGroup group) {
        commands.add(group);
    }

    /** Asks {@code check} at its stage from now on, in the place of the one that was asked there. */
    public void check(Check.Stage stage, Check check) {
        gate.set(stage, check);
    }

    /** Says that something has changed by which a {@link Check} goes: this node's role, whether it can save, ... */
    public void conditionsChanged() {
        gate.look();
        expiry.look();
    }

    /** Asks {@code redirects} before every command with keys from now on, and about those who wait for keys. */
    public void setRedirects(Redirects redirects) {
        this.redirects = redirects;
        gate.set(Check.Stage.SLOTS, redirects);
    }

    /** Asks {@code replicator} for this node's role from now on. */
    public void setReplicator(Replicator replicator) {
        this.replicator = replicator;
        RoleChecks.addTo(gate, settings, replicator);
    }

    /** Tells {@code feed}, after those that were added before, what changes from now on. */
    public void addFeed(Feed feed) {
        propagation.add(feed);
    }

    /** Tells the feeds what came from our master and has been applied. */
    public void relay(byte[] bytes, int offset, int length) {
        propagation.relay(bytes, offset, length);
    }

    /** Keys may have changed without the feeds being told. */
    void loseTrack() {
        replicator.loseTrack();
        propagation.lostTrack();
    }

    /** Says that all data were replaced otherwise than by commands. */
    public void dataReplaced() {
        propagation.lostTrack();
    }

    /** The same, by the snapshot of a master. */
    public void dataReceived() {
        dataReplaced();
        persistence.dataReceived();
    }

    /** Does again what a log says, until it is closed, beginning in {@code database}. */
    public Replay replay(int database) {
        time.read();
        return new Replay(this, database);
    }

    /**
     * What was changed is being made to last: replies that are written from now on wait, and so do those of this turn.
     * Requests go on being run.
     */
    public void holdReplies() {
        clients.hold();
    }

    /** Whether replies may be held: not while tests look at what becomes of single ones. */
    public boolean mayHoldReplies() {
        return dispatcher.scrutiny() == null;
    }

    /** What was changed when replies were held lasts now: those of then leave. */
    public void releaseReplies() {
        clients.release();
    }

    /** Tells who watches how long something took that has a name in {@code LATENCY}. */
    public void took(String event, long spentNs) {
        dispatcher.took(event, spentNs);
    }

    /** Tells {@code listener}, whenever the ear that is returned is open, what becomes of keys. */
    public KeyEvents.Ear addKeyListener(KeyListener listener) {
        return keyEvents.add(listener);
    }

    /** Asks {@code persistence} whether clients may write from now on. */
    public void setPersistence(Persistence persistence) {
        this.persistence = persistence;
    }

    /** Sets the node's log. */
    public void setLog(NodeLog log) {
        this.log = log;
    }

    /** Returns the node's log. */
    public NodeLog log() {
        return log;
    }

    /** Sends keyspace notifications to {@code publisher} from now on. */
    public void setPublisher(Publisher publisher) {
        notifications.publisher(publisher);
    }

    /** Tells {@code listener} about every call from now on: the slow log, client-side caching. */
    public void addCallListener(CallListener listener) {
        dispatcher.add(listener);
    }

    /** Lets tests see single requests and act on them from now on; {@code libraries}: what clients are made with. */
    public void watch(Watchlist wanted, Function<Connection, String> libraries) {
        dispatcher.watch(wanted, libraries);
    }

    /** The requests of clients that have no reply yet, as long as tests see requests. */
    public List<Exchange> waitingRequests() {
        Scrutiny scrutiny = dispatcher.scrutiny();
        return scrutiny == null ? List.of() : scrutiny.waiting();
    }

    // ---- what it is made of

    /** The parameters. */
    public ServerConfig config() {
        return config;
    }

    /** All databases. */
    public Keyspace databases() {
        return keyspace;
    }

    /** The libraries of functions. */
    public Libraries libraries() {
        return libraries;
    }

    /** Database {@code index}. */
    public Database database(int index) {
        return keyspace.db(index);
    }

    /** The command table. */
    public CommandTable commands() {
        return commands;
    }

    /** Counters. */
    public Stats stats() {
        return stats;
    }

    /** Chance. */
    public RandomSource random() {
        return ports.random();
    }

    /** Timers. */
    public Timers timers() {
        return ports.timers();
    }

    /** What the node may claim of memory. */
    public Memory memory() {
        return ports.memory();
    }

    /** The clock. */
    public Clock clock() {
        return ports.clock();
    }

    /** Wall time in milliseconds as read last: at the beginning of a batch of requests, and by the cron. */
    public long nowMs() {
        return time.nowMs();
    }

    /** Monotonic time in milliseconds. */
    public long monotonicMs() {
        return time.monotonicMs();
    }

    /** What the server is for. */
    public ServerMode mode() {
        return mode;
    }

    /** Whether the node runs in cluster mode. */
    public boolean clusterEnabled() {
        return settings.clusterEnabled;
    }

    /** Who may come in, and what he may do. */
    public Access access() {
        return access;
    }

    /** Calls within the one that runs. */
    public InnerCalls innerCalls() {
        return innerCalls;
    }

    /** Pauses in force. */
    public Pauses pauses() {
        return pauses;
    }

    NodeTime time() {
        return time;
    }

    /** What the node uses. */
    public UsedMemory usedMemory() {
        return usedMemory;
    }

    /** Who closes clients that take too much. */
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

    Watches watches() {
        return watches;
    }

    /** Clients that wait. */
    public Waiters waiters() {
        return waiters;
    }

    /** What becomes of keys whose time has come. */
    public Expiry expiry() {
        return expiry;
    }

    Notifications notifications() {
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

    Gate gate() {
        return gate;
    }

    Dispatcher dispatcher() {
        return dispatcher;
    }

    // ---- connections

    /** Takes a client; {@link Net#listen} calls it. One too many is told so and closed. */
    @Override
    public Connection onAccept(Stream stream) {
        time.read();
        Connection client = clients.accept(stream);
        if (stream.isAdministrative()) {
            client.session.makeAdministrative(access().users().superuser());
        }
        client.touch(); // it takes memory
        return client;
    }

    /** Takes a client that comes by a door for TLS. */
    public Connection acceptTls(Stream stream) {
        Connection client = onAccept(stream);
        client.usesTls(true);
        return client;
    }

    /**
     * A connection without checks and replies, whose requests the caller feeds with {@link Connection#feed}: the link
     * from our master. The caller ends it with {@link Connection#kill()}.
     *
     * @param stream the link, for {@code CLIENT LIST}; the engine neither reads nor writes it
     */
    public Connection openMaster(Stream stream) {
        return clients.open(stream, Caller.Kind.MASTER);
    }

    /** All connections in the order of their ids. */
    public Collection<Connection> connections() {
        return clients.all();
    }

    /** How many connections the cluster has beside them, which {@code maxclients} counts as well; 0 without one. */
    public int clusterConnections() {
        Redirects cluster = redirects;
        return cluster == null ? 0 : cluster.connections();
    }

    /** The connection with that id. */
    public @Nullable Connection connection(long id) {
        return clients.byId(id);
    }

    /** Closes the replica {@code client} when {@code pendingBytes} of the stream are more than it may leave unread. */
    public void checkReplicaOutput(Connection client, long pendingBytes) {
        clients.checkOutput(client, pendingBytes);
    }

    /** Requests are about to be run. */
    void startBatch() {
        time.read();
        dispatcher.startClock();
    }

    /** Whether data are being loaded, so that there is no telling what the node has. */
    public boolean isLoading() {
        return replicator.loading() || replicator.loadingBeside();
    }

    /** Bytes of the replication stream so far. */
    public long streamOffset() {
        return replicator.offset();
    }

    /** Whether this node is a replica. */
    public boolean isReplica() {
        return replicator.isReplica();
    }

    /**
     * Runs a command for somebody who stands beside the node and has no connection ({@link Caller.Kind#GUEST}): judged
     * as that of a client that may everything and reads from replicas, too; one that would wait answers as in a
     * transaction.
     *
     * @return the reply as RESP2 bytes, an error when it was refused
     */
    public byte[] execute(int database, Args args) {
        startBatch();
        return dispatcher.ask(Caller.Kind.GUEST, false, database, args);
    }

    /** Runs a command like {@link #execute} in database 0, but under its original name. */
    public byte[] administer(Args args) {
        startBatch();
        return dispatcher.ask(Caller.Kind.GUEST, true, 0, args);
    }

    /**
     * Memory ran out in {@link #execute}, or after it. Whether all values are whole, so that the node can go on; what was
     * going on is given up then.
     */
    public boolean survives(OutOfMemoryError error) {
        try {
            dispatcher.giveUp(error);
            return true;
        } catch (OutOfMemoryError e) {
            return false;
        }
    }

    /** Runs a command for the node itself, whatever state it is in; nobody hears the reply. */
    public void carryOut(int database, Args args) {
        startBatch();
        byte[] reply = dispatcher.ask(Caller.Kind.NODE, true, database, args);
        assert reply[0] != '-' : Bytes.text(reply);
    }

    /** {@link #carryOut} what {@code client} has asked for: it is his own write, for which {@code WAIT} waits. */
    public void carryOutFor(Connection client, int database, Args args) {
        carryOut(database, args);
        client.lastWriteOffset(replicator.offset());
    }

    // ---- keys

    /** Whose command is running; null when none is. */
    public @Nullable Connection running() {
        return dispatcher.running();
    }

    /** Who changes keys now by a command of his own; null when a script does it for him, or nobody. */
    public @Nullable Connection changing() {
        return dispatcher.changing();
    }

    /** Whether anybody hears of changed keys, so that it is worth copying the key. */
    boolean hearsChanges() {
        return !keyEvents.isIdle() || notifications.any();
    }

    /**
     * Forgets all keys and functions, and what a command that is half done has changed, for a snapshot takes their place
     * or the node begins anew; watchers hear it.
     */
    public void clear() {
        propagation.forgetSuspended();
        keyEvents.flushing(keyspace.all());
        keyspace.clear();
        libraries.clear();
    }

    /**
     * Ends the connections of sentinels, who come again, and forgets clients that have left, or do so before their turn
     * comes: what they asked for in a life that is over, and what is still on its way, is not done any more.
     */
    public void leaveThoseOfBefore() {
        innerCalls.forgetWhatWaits();
        for (Connection client : new ArrayList<>(clients.all())) {
            if (client.hasLeft() || client.session().name().startsWith(SENTINEL)) {
                client.kill();
            } else if (client.blocking != null) {
                client.blocking.isOfBefore = true;
            }
        }
    }

    /** Has other keys and functions from now on, which lay ready; watchers hear it. */
    public void replaceData(Keyspace keys, Libraries functions) {
        keyEvents.flushing(keyspace.all());
        keyspace.take(keys);
        libraries.take(functions);
        keyspace.all().forEach(waiters::signalAll);
    }

    /**
     * Lets go of keys that are another node's now. Replicas and the log are told, and so is whoever watches them; but for
     * clients they are not deleted, and there is no event.
     */
    public void letGo(int database, List<byte[]> keys) {
        startBatch();
        boolean amongOthers = propagation.isSuspended();
        if (amongOthers) {
            propagation.resume(); // a script may have changed the same keys before, which others hear when it ends
        }
        Database db = database(database);
        for (byte[] key : keys) {
            try {
                KeyEntry entry = db.find(key);
                if (entry != null) {
                    stats.unsavedChanges++;
                    remove(db, entry, key, config.flag(ConfigKey.LAZYFREE_LAZY_SERVER_DEL));
                    if (!amongOthers) {
                        propagation.end(false);
                    }
                }
            } catch (OutOfMemoryError e) { // nobody says again that the others have to go
                ports.memory().await();
                propagation.forget();
                loseTrack();
            }
        }
        if (amongOthers) {
            propagation.suspend();
        }
    }

    /** Removes a key that no command deletes, and tells all but clients: what has become of it is for an event to say. */
    void remove(Database db, KeyEntry entry, byte[] key, boolean lazily) {
        if (lazily && MemoryUsage.isSlowToFree(entry)) {
            stats.lazilyFreed++;
        }
        db.remove(entry);
        propagation.add(db.index(), Args.of(lazily ? UNLINK : DEL, key));
        keyEvents.vanished(db, key);
    }

    /** Who notes the use of keys. */
    Accesses accesses() {
        return accesses;
    }

    /** A pause may be over: those whom it held go on at the end of the turn. */
    private void pauseEnded() {
        if (!dispatcher.busy()) {
            startBatch();
        }
        innerCalls.retry();
    }

    // ---- the turn

    /** Ends a batch of callbacks, in the order that makes a reply a promise that is kept. */
    public void endTurn() {
        if (closed) {
            return;
        }
        waiters.serve(); // those whose keys have come
        clients.runResumed(); // what they had sent while they waited
        clientEviction.makeRoom();
        dispatcher.endTurn();
        settle();
        propagation.endOfTurn(); // logs are written, replicas are fed
        keyEvents.endOfTurn(); // caches hear what is stale
        clients.flush(); // and only now the replies leave
        assert gate.isUpToDate();
    }

    private void settle() {
        try {
            keyspace.settle();
        } catch (OutOfMemoryError e) {
            ports.memory().await(); // the rest is as good as it is, and has its turn again
        }
    }

    /** Ends all connections and timers. */
    public void close() {
        if (closed) {
            return;
        }
        clients.closeAll();
        closed = true;
        cron.stop();
        waiters.close();
        pauses.stop();
    }
}
