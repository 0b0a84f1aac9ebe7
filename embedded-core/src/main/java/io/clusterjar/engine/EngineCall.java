package io.clusterjar.engine;

import io.clusterjar.command.Call;
import io.clusterjar.command.CallOutcome;
import io.clusterjar.command.CommandError;
import io.clusterjar.command.CommandFlag;
import io.clusterjar.command.Reply;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.protocol.Args;
import io.clusterjar.store.Database;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.store.Value;
import io.clusterjar.store.ValueType;
import io.clusterjar.time.RandomSource;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The engine's implementation of {@link Call}. One instance is reused for each nesting depth ({@code EXEC}, scripts).
 *
 * <p>Handlers that need the connection or the engine obtain it with {@link #of}.
 */
public final class EngineCall implements Call {
    /** Request buffers above this size are released after the call instead of being retained until the next one. */
    private static final int LONG_REQUEST_BYTES = 1 << 18;

    private final Engine engine;
    private final Reply reply;
    private final Wording wording = new Wording();
    private final Request request;
    private final KeyAccess keys;
    private Args args;
    private Database db;
    private long dirty;
    private boolean mayWait;
    private boolean errorCounted;

    EngineCall(Engine engine, Request request) {
        this.engine = engine;
        this.request = request;
        args = request.args();
        db = engine.database(0);
        reply = new Reply(request.caller().out());
        keys = new KeyAccess(engine, request);
    }

    public static EngineCall of(Call call) {
        return (EngineCall) call;
    }

    Request request() {
        return request;
    }

    /** Resets this object for the current request. */
    void begin(boolean mayWait) {
        this.mayWait = mayWait;
        Args words = request.args();
        if (args != words) { // avoids a GC write barrier, as in Request
            args = words;
        }
        Database selected = engine.database(request.session().database());
        if (db != selected) {
            db = selected;
        }
        reply.to(request.caller().out());
        dirty = 0;
        errorCounted = false;
        keys.begin();
        wording.begin();
    }

    /** Propagates the changes of this call. */
    void propagate(Propagation propagation, boolean last, boolean wordsMayChange) {
        settle();
        engine.stats.unsavedChanges += dirty;
        int audience = caller().audience() & wording.audience();
        if (audience == Feed.ALL) {
            wording.tell(propagation, db, args, dirty > 0, last, wordsMayChange);
        } else if (audience != 0) {
            propagation.audience(audience);
            try {
                wording.tell(propagation, db, args, dirty > 0, last, wordsMayChange);
            } finally {
                propagation.audience(Feed.ALL);
            }
        }
        wording.letGo();
        if (args.buffer().length > LONG_REQUEST_BYTES) {
            keys.letGo();
            args = new Args();
            request.letGo(args);
        }
    }

    /** Updates the memory accounting of keys that were modified without a key event. */
    void settle() {
        if (dirty > 0) {
            keys.weighUntold(db);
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

    public Engine engine() {
        return engine;
    }

    /** Returns the wall time, which is frozen during a transaction or script. */
    public long nowUs() {
        return engine.dispatcher().nowUs();
    }

    public Command command() {
        return request.command();
    }

    /** Shows the command to monitors before its nested commands. For commands flagged {@code SKIP_MONITOR}. */
    public void show() {
        engine.dispatcher().show(request);
    }

    /** Marks the reply as the error of a nested call, which is already in the statistics. */
    public void errorIsCounted() {
        errorCounted = true;
    }

    boolean isErrorCounted() {
        return errorCounted;
    }

    /** Evaluates a {@code no}, {@code yes} or {@code local} parameter for the caller. */
    public boolean isAllowedBy(ConfigKey guard) {
        return CallerChecks.allows(config().text(guard), connection());
    }

    /** Returns false in transactions, scripts and in-process calls. */
    public boolean mayWait() {
        return mayWait;
    }

    /**
     * Blocks the client until {@link Waiters#resume}. Requires {@link #mayWait()}.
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
        engine.waiters().park(request.client(), timeoutMs, onTimeout, onEnd);
        return Outcomes.WAITING;
    }

    /**
     * Runs a nested command without checks or blocking. All nested writes are propagated as one unit.
     *
     * @param caller {@link #caller()} or a {@linkplain Caller#within nested} caller; it receives the reply
     */
    public void run(Caller caller, Command command, Args args) {
        engine.dispatcher().call(caller, command, args);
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
        if (index < 0 || index >= engine.databases().count()) {
            throw new CommandError("ERR DB index is out of range");
        }
        return engine.database(index);
    }

    @Override
    public long nowMs() {
        return engine.nowMs();
    }

    @Override
    public RandomSource random() {
        return engine.random();
    }

    @Override
    public ServerConfig config() {
        return engine.config();
    }

    @Override
    public boolean clusterEnabled() {
        return engine.clusterEnabled();
    }

    // ---- lookups

    @Override
    public @Nullable KeyEntry readEntry(int word) {
        return keys.read(db, args.buffer(), args.offset(word), args.length(word), true);
    }

    @Override
    public @Nullable KeyEntry readEntryUntold(int word) {
        return keys.read(db, args.buffer(), args.offset(word), args.length(word), false);
    }

    @Override
    public @Nullable KeyEntry readEntry(Database in, byte[] key) {
        return keys.read(in, key, 0, key.length, true);
    }

    @Override
    public @Nullable KeyEntry writeEntry(int word) {
        return keys.write(db, args.buffer(), args.offset(word), args.length(word));
    }

    @Override
    public @Nullable KeyEntry writeEntry(Database in, byte[] key) {
        return keys.write(in, key, 0, key.length);
    }

    @Override
    public @Nullable KeyEntry peekEntry(int word) {
        return keys.peek(db, args.buffer(), args.offset(word), args.length(word));
    }

    // ---- modifications

    @Override
    public KeyEntry put(int word, Value value, boolean keepTtl) {
        return keys.put(db, args.buffer(), args.offset(word), args.length(word), value, keepTtl);
    }

    @Override
    public KeyEntry put(Database in, byte[] key, Value value, boolean keepTtl) {
        return keys.put(in, key, 0, key.length, value, keepTtl);
    }

    @Override
    public boolean remove(int word) {
        return keys.remove(db, args.buffer(), args.offset(word), args.length(word));
    }

    @Override
    public boolean remove(Database in, byte[] key) {
        return keys.remove(in, key, 0, key.length);
    }

    @Override
    public void changed(int word, int type, String event) {
        dirty++;
        keys.weigh(db, args.buffer(), args.offset(word), args.length(word));
        if (engine.hearsChanges()) {
            byte[] key = args.copy(word);
            engine.keyEvents().changed(db, key);
            notify(db, key, type, event);
        }
    }

    @Override
    public void changed(Database in, byte[] key, int type, String event) {
        dirty++;
        keys.weigh(in, key, 0, key.length);
        if (engine.hearsChanges()) {
            engine.keyEvents().changed(in, key);
            notify(in, key, type, event);
        }
    }

    @Override
    public void notify(Database in, byte[] key, int type, String event) {
        engine.notifications().event(in.index(), key, type, event);
    }

    @Override
    public void touched(Database in, byte[] key) {
        keys.weigh(in, key, 0, key.length);
        engine.keyEvents().changed(in, key);
    }

    @Override
    public void awaken(int word) {
        if (!engine.waiters().noKeys()) {
            engine.waiters().awaken(db, args.copy(word));
        }
    }

    @Override
    public void lazilyFreed(long objects) {
        engine.stats.lazilyFreed += objects;
    }

    @Override
    public void dirty(long changes) {
        dirty += changes;
    }

    @Override
    public void claim(long bytes) {
        if (!obeysMaster() && !engine.memory().keeps(bytes)) {
            throw CommandError.outOfMemory();
        }
    }

    @Override
    public boolean lends(long bytes) {
        return engine.clients().longReplies().lends(request().client(), bytes);
    }

    @Override
    public boolean isOfScript() {
        return caller().isWithin();
    }

    @Override
    public boolean obeysMaster() {
        return caller().kind() == Caller.Kind.MASTER;
    }

    @Override
    public boolean mayReadAnyKey() {
        return !caller().isRestricted() || session().user().mayReadAnyKey(command(), args);
    }

    @Override
    public void flushing(List<Database> going) {
        engine.keyEvents().flushing(going);
        engine.memory().released();
    }

    @Override
    public void flushedAll() {
        if (!engine.innerCalls().isForked() && engine.persistence().flushedAll()) {
            // These changes are already saved, so cancel the increment at the end of this call.
            engine.stats.unsavedChanges -= dirty;
        }
    }

    @Override
    public void swapping(Database first, Database second) {
        engine.keyEvents().replacing(first, second);
        engine.keyEvents().replacing(second, first);
    }

    /** Signals clients blocked on keys that were added without {@link #put}. Called after the change. */
    @Override
    public void databaseFilled(Database filled) {
        engine.waiters().signalAll(filled);
    }

    // ---- propagation

    @Override
    public void propagateAs(byte[]... words) {
        wording.instead(Args.of(words));
    }

    @Override
    public void propagateAlso(byte[]... words) {
        wording.also(Args.of(words));
    }

    /** Propagates like {@link #propagateAlso}, but excludes this call from the AOF. */
    public void propagateToReplicas(byte[]... words) {
        wording.also(Args.of(words));
        wording.forReplicas();
    }

    @Override
    public void propagateNothing() {
        wording.nothing();
    }

    // ---- blocking

    @Override
    public CallOutcome waitForKeys(int firstKey, int lastKey, ValueType type, long timeoutMs) {
        if (!mayWait) {
            return request.command().has(CommandFlag.NULL_STRING) ? reply.nullBulk() : reply.nullArray();
        }
        return waitForKeys(args.detach(), firstKey, lastKey, type, timeoutMs, false);
    }

    @Override
    public CallOutcome waitForKeys(
            Args again, int firstKey, int lastKey, ValueType type, long timeoutMs, boolean whenGone) {
        if (!mayWait) {
            return reply.nullArray();
        }
        engine.waiters()
                .waitForKeys(request.client(), request.command(), again, firstKey, lastKey, type, timeoutMs, whenGone);
        return Outcomes.WAITING;
    }

    @Override
    public CallOutcome noReply() {
        return Outcomes.SILENT;
    }
}
