package io.clusterjar.engine.core;

import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.store.ValueType;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The engine's implementation of {@link Call}. One instance is reused for each nesting depth ({@code EXEC}, scripts).
 *
 * <p>Handlers that need the connection obtain it with {@link #of}.
 */
public final class EngineCall implements Call {
    /** Request buffers above this size are released after the call instead of being retained until the next one. */
    private static final int LONG_REQUEST_BYTES = 1 << 18;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final Expiry expiry;
    private final Dispatcher dispatcher;
    private final Clients clients;
    private final BlockedClients blockedClients;
    private final Reply reply;
    private final CommandRewrite rewrite = new CommandRewrite();
    private final Request request;
    private final KeyAccess keys;
    private Args args;
    private Database db;
    private long dirty;
    private boolean mayBlock;
    private boolean errorCounted;
    private boolean delegating;

    EngineCall(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            Expiry expiry,
            Dispatcher dispatcher,
            Clients clients,
            BlockedClients blockedClients,
            Request request) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.expiry = expiry;
        this.dispatcher = dispatcher;
        this.clients = clients;
        this.blockedClients = blockedClients;
        this.request = request;
        args = request.args();
        db = dataset.database(0);
        reply = new Reply(request.caller().out());
        keys = new KeyAccess(env, dataset, expiry, blockedClients, request);
    }

    public static EngineCall of(Call call) {
        return (EngineCall) call;
    }

    Request request() {
        return request;
    }

    /** Resets this object for the current request. */
    void begin(boolean mayBlock) {
        this.mayBlock = mayBlock;
        Args current = request.args();
        if (args != current) { // avoids a GC write barrier, as in Request
            args = current;
        }
        Database selected = dataset.database(request.session().database());
        if (db != selected) {
            db = selected;
        }
        reply.setWriter(request.caller().out());
        dirty = 0;
        errorCounted = false;
        keys.begin();
        rewrite.begin();
    }

    /** Propagates the changes of this call. */
    void propagate(Propagation propagation, boolean last, boolean argsMayChange) {
        updateSizes();
        env.stats().unsavedChanges += dirty;
        int targets = caller().targets() & rewrite.targets();
        if (targets == PropagationSink.ALL) {
            rewrite.propagate(propagation, db, args, dirty > 0, last, argsMayChange);
        } else if (targets != 0) {
            propagation.setTargets(targets);
            try {
                rewrite.propagate(propagation, db, args, dirty > 0, last, argsMayChange);
            } finally {
                propagation.setTargets(PropagationSink.ALL);
            }
        }
        rewrite.release();
        if (args.buffer().length > LONG_REQUEST_BYTES) {
            keys.release();
            args = new Args();
            request.release(args);
        }
    }

    boolean hasChangedData() {
        return dirty > 0;
    }

    /** Updates the memory accounting of keys that were modified without a key event. */
    void updateSizes() {
        if (dirty > 0) {
            keys.updateUnreportedSizes(db);
        }
    }

    // ---- engine-level access

    public Caller caller() {
        return request.caller();
    }

    public Connection connection() {
        return request.client();
    }

    public Session session() {
        return request.session();
    }

    /** Returns the wall time, which is frozen during a transaction or script. */
    public long nowUs() {
        return dispatcher.nowUs();
    }

    public Command command() {
        return request.command();
    }

    /** Shows the command to monitors before its nested commands. For commands flagged {@code SKIP_MONITOR}. */
    public void feedMonitors() {
        dispatcher.feedMonitors(request);
    }

    /** Marks the reply as the error of a nested call, which is already in the statistics. */
    public void markErrorCounted() {
        errorCounted = true;
    }

    boolean isErrorCounted() {
        return errorCounted;
    }

    /** Evaluates a {@code no}, {@code yes} or {@code local} parameter for the caller. */
    public boolean isAllowedBy(ConfigKey parameter) {
        return CallerChecks.allows(config().text(parameter), connection());
    }

    /** Returns false in transactions, scripts and in-process calls. */
    public boolean mayBlock() {
        return mayBlock;
    }

    /**
     * Blocks the client until {@link BlockedClients#resume}. Requires {@link #mayBlock()}.
     *
     * @param timeoutMs 0 for no timeout
     * @param onTimeout writes the timeout reply to {@code connection().out()}; if null, {@code CLIENT UNBLOCK} cannot
     *     end the wait either
     */
    public CallOutcome park(long timeoutMs, @Nullable Runnable onTimeout) {
        return park(timeoutMs, onTimeout, null);
    }

    /** Blocks like {@link #park(long, Runnable)}, and runs {@code onEnd} when the wait ends for any reason. */
    public CallOutcome park(long timeoutMs, @Nullable Runnable onTimeout, @Nullable Runnable onEnd) {
        blockedClients.park(request.client(), timeoutMs, onTimeout, onEnd);
        return Outcomes.WAITING;
    }

    /**
     * Runs a nested command without checks or blocking. All nested writes are propagated as one unit.
     *
     * @param caller {@link #caller()} or a {@linkplain Caller#nested nested} caller; it receives the reply
     */
    public void run(Caller caller, Command command, Args args) {
        dispatcher.call(caller, command, args);
    }

    /** Runs a nested command like {@link #run}, but the statistics count its call and its time only as this command. */
    public void delegate(Command command, Args args) {
        delegating = true;
        try {
            run(caller(), command, args);
        } finally {
            delegating = false;
        }
    }

    boolean isDelegating() {
        return delegating;
    }

    // ---- call context

    @Override
    public Args args() {
        return args;
    }

    @Override
    public Reply reply() {
        return reply;
    }

    @Override
    public Database db() {
        return db;
    }

    @Override
    public Database db(int index) {
        if (index < 0 || index >= dataset.databases().count()) {
            throw new CommandError("ERR DB index is out of range");
        }
        return dataset.database(index);
    }

    @Override
    public long nowMs() {
        return env.nowMs();
    }

    /** Returns the time on the clock of {@link Connection#createdMs} and {@link Connection#lastActiveMs}. */
    public long steadyMs() {
        return env.steadyMs();
    }

    @Override
    public RandomSource random() {
        return env.random();
    }

    @Override
    public ServerConfig config() {
        return env.config();
    }

    @Override
    public boolean clusterEnabled() {
        return env.clusterEnabled();
    }

    // ---- lookups

    @Override
    public @Nullable KeyEntry readEntry(int index) {
        return keys.read(db, args.buffer(), args.offset(index), args.length(index), true);
    }

    @Override
    public @Nullable KeyEntry readEntryNoNotify(int index) {
        return keys.read(db, args.buffer(), args.offset(index), args.length(index), false);
    }

    @Override
    public @Nullable KeyEntry readEntry(Database database, byte[] key) {
        return keys.read(database, key, 0, key.length, true);
    }

    @Override
    public @Nullable KeyEntry writeEntry(int index) {
        return keys.write(db, args.buffer(), args.offset(index), args.length(index));
    }

    @Override
    public @Nullable KeyEntry writeEntry(Database database, byte[] key) {
        return keys.write(database, key, 0, key.length);
    }

    @Override
    public @Nullable KeyEntry peekEntry(int index) {
        return keys.peek(db, args.buffer(), args.offset(index), args.length(index));
    }

    // ---- modifications

    @Override
    public KeyEntry put(int index, Value value, boolean keepTtl) {
        return keys.put(db, args.buffer(), args.offset(index), args.length(index), value, keepTtl);
    }

    @Override
    public KeyEntry put(Database database, byte[] key, Value value, boolean keepTtl) {
        return keys.put(database, key, 0, key.length, value, keepTtl);
    }

    @Override
    public boolean remove(int index) {
        return keys.remove(db, args.buffer(), args.offset(index), args.length(index));
    }

    @Override
    public boolean remove(Database database, byte[] key) {
        return keys.remove(database, key, 0, key.length);
    }

    @Override
    public void changed(int index, int type, String event) {
        dirty++;
        keys.updateSize(db, args.buffer(), args.offset(index), args.length(index));
        if (dataset.hasKeyListeners()) {
            byte[] key = args.copy(index);
            dataset.keyEvents().notifyChanged(db, key);
            notify(db, key, type, event);
        }
    }

    @Override
    public void changed(Database database, byte[] key, int type, String event) {
        dirty++;
        keys.updateSize(database, key, 0, key.length);
        if (dataset.hasKeyListeners()) {
            dataset.keyEvents().notifyChanged(database, key);
            notify(database, key, type, event);
        }
    }

    @Override
    public void notify(Database database, byte[] key, int type, String event) {
        dataset.notifications().publish(database.index(), key, type, event);
    }

    @Override
    public void signalModified(Database database, byte[] key) {
        keys.updateSize(database, key, 0, key.length);
        dataset.keyEvents().notifyChanged(database, key);
    }

    @Override
    public void signalRenamed(Database database, byte[] from, byte[] to) {
        dataset.keyEvents().notifyRenamed(database, from, to);
    }

    @Override
    public boolean notifiesFields() {
        return dataset.notifications().publishesFields();
    }

    @Override
    public void notifyFields(byte[] key, String event, List<byte[]> fields) {
        dataset.notifications().publishFields(db.index(), key, event, fields);
    }

    @Override
    public boolean mayExpire() {
        return expiry.mayExpireFields();
    }

    @Override
    public boolean isImportSource() {
        return env.settings().importMode && request.client().session.isImportSource();
    }

    @Override
    public void countExpiredKey() {
        env.stats().expiredKeys++;
    }

    @Override
    public void countExpiredFields(long count) {
        env.stats().expiredFields += count;
    }

    @Override
    public void signalKeyReady(int index) {
        if (!blockedClients.hasNoBlockingKeys()) {
            blockedClients.signalKeyReady(db, args.copy(index));
        }
    }

    @Override
    public void countLazyFreed(long objects) {
        env.stats().lazilyFreed += objects;
    }

    @Override
    public void dirty(long changes) {
        dirty += changes;
    }

    @Override
    public void reserveMemory(long bytes) {
        if (!mustObey() && !env.memory().canStore(bytes)) {
            throw CommandError.outOfMemory();
        }
    }

    @Override
    public boolean hasMemoryFor(long bytes) {
        return clients.largeReplies().canAllocate(request().client(), bytes);
    }

    @Override
    public boolean isFromScript() {
        return caller().isNested();
    }

    @Override
    public boolean mustObey() {
        return caller().kind() == Caller.Kind.MASTER;
    }

    @Override
    public boolean usesModuleParameters() {
        return !mustObey() || (env.options().hasCentralServer() && connection().stream() != null);
    }

    @Override
    public boolean canReadAllKeys() {
        return !caller().isRestricted() || session().user().mayReadAnyKey(command(), args);
    }

    @Override
    public boolean canReadPrefix(byte[] prefix) {
        return !caller().isRestricted() || session().user().mayReadPrefix(prefix);
    }

    @Override
    public boolean canReadKey(byte[] key) {
        if (!caller().isRestricted()) {
            return true;
        }
        return command().hasKeys()
                ? session().user().checkPermissions(command(), Args.of(args.copy(0), key), db.index()) == null
                : session().user().mayReadKey(key);
    }

    @Override
    public @Nullable Runnable retainKeys(List<Database> flushed) {
        FollowUp.Source source = dispatcher.followUps();
        return source == null ? null : source.retainKeys(this, flushed);
    }

    @Override
    public void beforeFlush(List<Database> flushed) {
        dataset.keyEvents().notifyFlush(flushed);
        env.memory().onReleased();
    }

    @Override
    public void afterFlushAll() {
        if (!execution.isForked() && dataset.persistence().onFlushAll()) {
            // These changes are already saved, so cancel the increment at the end of this call.
            env.stats().unsavedChanges -= dirty;
            dataset.history().onSavedByCommand();
        }
    }

    @Override
    public void beforeSwap(Database first, Database second) {
        dataset.keyEvents().notifyReplace(first, second);
        dataset.keyEvents().notifyReplace(second, first);
    }

    /** Signals clients blocked on keys that were added without {@link #put}. Called after the change. */
    @Override
    public void signalDatabaseReady(Database filled) {
        blockedClients.signalAll(filled);
    }

    // ---- propagation

    @Override
    public boolean hasPropagationTarget() {
        return !dataset.propagation().isIdle();
    }

    @Override
    public void propagateAs(byte[]... argv) {
        rewrite.replace(Args.of(argv));
    }

    @Override
    public void propagateFirst(byte[]... argv) {
        dataset.propagation().add(db.index(), Args.of(argv));
    }

    @Override
    public void propagateAlso(byte[]... argv) {
        rewrite.append(Args.of(argv));
    }

    /** Propagates like {@link #propagateAlso}, but excludes this call from the AOF. */
    public void propagateToReplicas(byte[]... argv) {
        rewrite.append(Args.of(argv));
        rewrite.restrictToReplicas();
    }

    @Override
    public void propagateNothing() {
        rewrite.suppress();
    }

    // ---- blocking

    @Override
    public CallOutcome blockForKeys(int firstKey, int lastKey, ValueType type, long timeoutMs) {
        if (!mayBlock) {
            return request.command().has(CommandFlag.NULL_STRING) ? reply.nullBulk() : reply.nullArray();
        }
        return blockForKeys(args.detach(), firstKey, lastKey, type, timeoutMs, false);
    }

    @Override
    public CallOutcome blockForKeys(
            Args retryArgs, int firstKey, int lastKey, ValueType type, long timeoutMs, boolean unblockOnNoKey) {
        if (!mayBlock) {
            return reply.nullArray();
        }
        blockedClients.blockForKeys(
                request.client(), request.command(), retryArgs, firstKey, lastKey, type, timeoutMs, unblockOnNoKey);
        return Outcomes.WAITING;
    }

    @Override
    public void retryBlockedAfter(long delayMs) {
        if (mayBlock) {
            blockedClients.retryAfter(request.client(), delayMs);
        }
    }

    @Override
    public void retryAfterResetWith(Function<Database, Args> retryArgs) {
        BlockingState state = mayBlock ? request.client().blocking : null;
        if (state != null) {
            state.argsAfterReset = retryArgs;
        }
    }

    @Override
    public CallOutcome noReply() {
        return Outcomes.SILENT;
    }
}
