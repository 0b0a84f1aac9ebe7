package io.clusterjar.engine.command;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.profile.Feature;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Value;
import io.clusterjar.engine.store.ValueType;
import java.util.List;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * The context of one command execution: arguments, reply and keyspace access. Valid only while the handler runs.
 *
 * <p>Arguments are addressed by index; 0 is the command name. Lookups treat an expired key as missing. On a master they
 * also delete it and propagate the deletion.
 */
public interface Call {
    Args args();

    Reply reply();

    /** Returns the client's selected database. */
    Database db();

    /** Returns a database by index. Throws {@link CommandError} if the index is out of range. */
    Database db(int index);

    /** Returns the wall-clock time, which is constant for the whole command, transaction or script. */
    long nowMs();

    RandomSource random();

    ServerConfig config();

    /** Returns the server version that this node emulates. */
    default ServerProfile profile() {
        return config().profile();
    }

    default boolean has(Feature feature) {
        return profile().has(feature);
    }

    boolean clusterEnabled();

    /**
     * Returns true if the command comes from the master or the AOF and must be applied regardless of this node's clock
     * and limits, like {@code mustObeyClient}.
     */
    default boolean mustObey() {
        return false;
    }

    /**
     * Returns true if the parameters of a module apply to this command. Our own masters and AOFs make their effect
     * explicit, but a central server may be a Redis, which does not.
     */
    default boolean usesModuleParameters() {
        return !mustObey();
    }

    default boolean isFromScript() {
        return false;
    }

    /** Returns true if the caller's ACL rules allow reading every key. */
    default boolean canReadAllKeys() {
        return true;
    }

    /** Returns true if the caller's ACL rules allow reading every key with a prefix. */
    default boolean canReadPrefix(byte[] prefix) {
        return true;
    }

    /**
     * Returns true if the caller's ACL rules allow this command with another key as its first argument. For a command
     * without key arguments, returns true if they allow reading the key.
     */
    default boolean canReadKey(byte[] key) {
        return true;
    }

    /**
     * Reserves memory for data that will be stored. Call it before modifying anything.
     *
     * @throws CommandError if there is not enough memory
     */
    default void reserveMemory(long bytes) {}

    /** Returns true if there is enough memory for a temporary allocation, such as a reply. */
    default boolean hasMemoryFor(long bytes) {
        return true;
    }

    // ---- Lookups

    /** Looks up a key for reading. Counts a hit or miss and updates the access time. */
    @Nullable
    KeyEntry readEntry(int argIndex);

    /** Same as {@link #readEntry(int)}, but without the key-miss notification. */
    default @Nullable KeyEntry readEntryNoNotify(int argIndex) {
        return readEntry(argIndex);
    }

    /** Looks up a key for writing. */
    @Nullable
    KeyEntry writeEntry(int argIndex);

    @Nullable
    KeyEntry writeEntry(Database db, byte[] key);

    @Nullable
    KeyEntry readEntry(Database db, byte[] key);

    /** Looks up a key without side effects: no statistics, access time update or deletion. */
    @Nullable
    KeyEntry peekEntry(int argIndex);

    /** Returns the value for reading, or null if the key is missing. Throws {@code WRONGTYPE} for another type. */
    default <T extends Value> @Nullable T read(int argIndex, Class<T> type) {
        return cast(readEntry(argIndex), type);
    }

    /** Returns the value for writing, or null if the key is missing. Throws {@code WRONGTYPE} for another type. */
    default <T extends Value> @Nullable T write(int argIndex, Class<T> type) {
        return castForWrite(writeEntry(argIndex), type);
    }

    /**
     * Same as {@link #cast}, but prepares the value for modification. Entries of the same key yield the same object.
     */
    static <T extends Value> @Nullable T castForWrite(@Nullable KeyEntry entry, Class<T> type) {
        T value = cast(entry, type);
        if (value != null && entry != null) {
            value.makeWritable();
            entry.beforeModify();
        }
        return value;
    }

    /** Returns the entry's value, or null for a null entry. Throws {@code WRONGTYPE} for another type. */
    static <T extends Value> @Nullable T cast(@Nullable KeyEntry entry, Class<T> type) {
        if (entry == null) {
            return null;
        }
        Value value = entry.value();
        if (!type.isInstance(value)) {
            throw CommandError.wrongType();
        }
        return type.cast(value);
    }

    // ---- Modifications: change the store through these methods or the value itself, then signal the change

    /** Adds or replaces a key. Clears its TTL unless {@code keepTtl} is set. */
    KeyEntry put(int argIndex, Value value, boolean keepTtl);

    KeyEntry put(Database db, byte[] key, Value value, boolean keepTtl);

    /** Removes a key without signalling the change. Returns true if it existed. */
    boolean remove(int argIndex);

    boolean remove(Database db, byte[] key);

    /** Removes a collection that has lost its last element, and publishes {@code del}. */
    default void removeEmptied(int argIndex) {
        remove(argIndex);
        notify(db(), args().copy(argIndex), KeyEvent.GENERIC, "del");
    }

    /**
     * Signals a modified key to {@code WATCH}, client tracking and keyspace notifications, and to clients blocked in
     * {@code XREADGROUP} if the stream is gone. Increments {@code dirty}, so the command is propagated.
     *
     * @param type a {@link KeyEvent} class
     * @param event the name in {@code __keyevent@0__:<event>}
     */
    void changed(int argIndex, int type, String event);

    void changed(Database db, byte[] key, int type, String event);

    /** Publishes a keyspace notification only. */
    void notify(Database db, byte[] key, int type, String event);

    /** Same as {@link #changed(int, int, String)}, but without a notification or a {@code dirty} increment. */
    void signalModified(Database db, byte[] key);

    /** Signals a renamed key to modules. Call it before signalling the changes of both names. */
    default void signalRenamed(Database db, byte[] from, byte[] to) {}

    /** Returns true if {@link #notifyFields} publishes anything. */
    default boolean notifiesFields() {
        return false;
    }

    /** Publishes a subkey notification for a hash of the selected database. */
    default void notifyFields(byte[] key, String event, List<byte[]> fields) {}

    /** Returns true if this node may delete expired hash fields now: it is a master and is not paused. */
    default boolean mayExpire() {
        return true;
    }

    /** Returns true if the client sees expired data, because it is the source of a node in {@code import-mode}. */
    default boolean isImportSource() {
        return false;
    }

    default void countExpiredKey() {}

    default void countExpiredFields(long count) {}

    /** Retries the clients that are blocked on a stream. Not needed for a newly added key. */
    void signalKeyReady(int argIndex);

    /** Signals an imminent flush to {@code WATCH} and, once, to tracking clients, even if there are no keys. */
    void beforeFlush(List<Database> databases);

    /** Copies the keys that must outlive a flush, and returns the task that puts them back, or null. */
    default @Nullable Runnable retainKeys(List<Database> flushed) {
        return null;
    }

    /** Signals that {@code FLUSHALL} has completed, which makes saved data obsolete. */
    default void afterFlushAll() {}

    /** Signals an imminent {@code SWAPDB} to {@code WATCH}. */
    void beforeSwap(Database first, Database second);

    /** Serves the clients blocked on keys that entered {@code db} other than through {@link #put}. */
    void signalDatabaseReady(Database db);

    /** Counts values, or keys of flushed databases, that Redis would free in the background. */
    void countLazyFreed(long objects);

    /** Adds to the change counter. A command without changes is not propagated. */
    void dirty(long changes);

    // ---- Propagation: by default, the request itself is propagated if it made changes

    /** Returns false if no replica, backlog or AOF receives commands, so that a handler can skip a costly rewrite. */
    default boolean hasPropagationTarget() {
        return true;
    }

    /** Propagates the given command instead of the request. */
    void propagateAs(byte[]... argv);

    /**
     * Propagates an additional command, like {@code alsoPropagate}. Combine with {@link #propagateNothing()} to omit
     * the request.
     */
    void propagateAlso(byte[]... argv);

    /** Propagates the deletion of expired data before this command, even if the command itself is not propagated. */
    default void propagateFirst(byte[]... argv) {
        propagateAlso(argv);
    }

    /** Prevents propagation of the request itself. */
    void propagateNothing();

    // ---- Blocking

    /**
     * Blocks the client until one of the keys at arguments {@code firstKey} to {@code lastKey} holds a value of
     * {@code type}, then executes the command again. A timeout replies with a null array. Where blocking is not allowed
     * (transactions and scripts), the reply is immediate, and is a null string for {@link CommandFlag#NULL_STRING}.
     *
     * @param timeoutMs 0 blocks indefinitely
     */
    CallOutcome blockForKeys(int firstKey, int lastKey, ValueType type, long timeoutMs);

    /**
     * Same as {@link #blockForKeys(int, int, ValueType, long)}, but retries with different arguments.
     *
     * @param retryArgs the command to retry, with its keys at the same positions
     * @param unblockOnDelete true to retry also when a key is deleted or changes its type
     */
    CallOutcome blockForKeys(
            Args retryArgs, int firstKey, int lastKey, ValueType type, long timeoutMs, boolean unblockOnDelete);

    /** Also retries the command that has just blocked after this delay, unless it times out first. */
    default void retryBlockedAfter(long delayMs) {}

    /** Sets how a reset recomputes the retry arguments of the command that has just blocked, from the new data. */
    default void retryAfterResetWith(Function<Database, Args> retryArgs) {}

    /** Completes the command without a reply. */
    CallOutcome noReply();
}
