package io.clusterjar.engine.core;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.notification.KeyEvents;
import io.clusterjar.engine.notification.KeyspaceNotifications;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.recording.DataHistory;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.MemoryUsage;
import io.clusterjar.engine.store.VisibleKeys;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The keys and function libraries of one node, and the observers of their changes: key listeners, keyspace
 * notifications and propagation. Its methods change the data outside commands. Confined to the node's thread.
 */
public final class Dataset {
    private static final byte[] DEL = Bytes.latin1("DEL");
    private static final byte[] UNLINK = Bytes.latin1("UNLINK");

    private final NodeEnvironment env;
    private final ExecutionState execution;
    private final NodeRole role;
    private final Keyspace databases;
    private final FunctionLibraries libraries = new FunctionLibraries();
    private final KeyEvents keyEvents = new KeyEvents();
    private final KeyspaceNotifications notifications = new KeyspaceNotifications();
    private final Propagation propagation = new Propagation();
    private final VisibleKeys visibleKeys = new VisibleKeys();
    private final WatchedKeys watchedKeys;
    private final KeyUsageTracker keyUsage;
    private Persistence persistence = Persistence.NONE;
    private DataHistory history = DataHistory.NONE;
    private @Nullable KeyGuard guard;
    private @Nullable SkippedWrite skippedWrite;

    Dataset(
            NodeEnvironment env,
            ExecutionState execution,
            NodeRole role,
            Keyspace databases,
            KeyUsageTracker keyUsage) {
        this.env = env;
        this.execution = execution;
        this.role = role;
        this.databases = databases;
        this.keyUsage = keyUsage;
        watchedKeys = new WatchedKeys(env.time(), databases, keyEvents);
        notifications.setClasses(env.settings().keyspaceEvents);
    }

    public Database database(int index) {
        return databases.db(index);
    }

    /** Returns null unless the node is that of an edge machine without peers. */
    public @Nullable SkippedWrite skippedWrite() {
        return skippedWrite;
    }

    public void attachSkippedWrite(SkippedWrite record) {
        skippedWrite = record;
    }

    /** Called when a full resync has replaced the data. */
    public void onResynced() {
        if (skippedWrite != null) {
            skippedWrite.onResynced();
        }
    }

    public VisibleKeys visibleKeys() {
        return visibleKeys;
    }

    public Keyspace databases() {
        return databases;
    }

    public FunctionLibraries libraries() {
        return libraries;
    }

    public KeyEvents keyEvents() {
        return keyEvents;
    }

    public KeyspaceNotifications notifications() {
        return notifications;
    }

    public Propagation propagation() {
        return propagation;
    }

    public WatchedKeys watchedKeys() {
        return watchedKeys;
    }

    KeyUsageTracker keyUsage() {
        return keyUsage;
    }

    public Persistence persistence() {
        return persistence;
    }

    /** Sets the subsystem that saves the data after {@code FLUSHALL} and after a full resync. */
    public void attachPersistence(Persistence persistence) {
        this.persistence = persistence;
    }

    public DataHistory history() {
        return history;
    }

    /** Sets the listener that tracks which recorded writes this data set holds. */
    public void attachHistory(DataHistory history) {
        this.history = history;
    }

    @Nullable
    KeyGuard guard() {
        return guard;
    }

    public void attachGuard(KeyGuard guard) {
        this.guard = guard;
    }

    /** Returns true if key changes have any listener. Otherwise the key need not be copied. */
    boolean hasKeyListeners() {
        return !keyEvents.isIdle() || notifications.isAnyEnabled();
    }

    /** Reports that keys may have changed without propagation. Replicas need a full resync and the AOF a rewrite. */
    void forceFullResync() {
        role.replicator().forceFullResync();
        propagation.notifyUnpropagatedChange();
    }

    /** Reports that the data set was emptied for a snapshot. It is invalid until {@link #notifyReplaced}. */
    public void notifyDiscarded() {
        propagation.notifyDataDiscarded();
    }

    /** Reports that the data set was replaced without commands. */
    public void notifyReplaced() {
        propagation.notifyUnpropagatedChange();
    }

    /** Reports that the master's snapshot replaced the data set. */
    public void notifyReceived() {
        notifyReplaced();
        persistence.onFullSync();
    }

    /**
     * Removes all keys and functions and the unpropagated writes of a suspended command, before a snapshot load or a
     * reset. Key listeners are notified.
     */
    public void clear() {
        propagation.discardSuspended();
        keyEvents.notifyFlush(databases.all());
        keyEvents.notifyLoad();
        databases.clear();
        libraries.clear();
    }

    /** Removes all keys and functions like {@link #clear}, and propagates that. */
    public void flush() {
        clear();
        propagate(Args.of(Bytes.latin1("FLUSHALL")));
        propagate(Args.of(Bytes.latin1("FUNCTION"), Bytes.latin1("FLUSH")));
    }

    /** Sends a command without keys to the replicas and the AOF now. No command may be suspended. */
    public void propagate(Args command) {
        env.stats().unsavedChanges++;
        propagation.add(Propagation.NO_DATABASE, command);
        propagation.end(false);
    }

    /**
     * Replaces all keys and functions with previously loaded ones. Key listeners are notified, and the keys that
     * {@code waiting} clients are blocked on become ready if they now exist.
     */
    public void replace(Keyspace keys, FunctionLibraries functions, BlockedClients waiting) {
        keyEvents.notifyFlush(databases.all());
        keyEvents.notifyLoad();
        databases.replaceWith(keys);
        libraries.replaceWith(functions);
        databases.all().forEach(waiting::signalAll);
    }

    /**
     * Deletes keys of one slot that now belongs to another node. The deletions are propagated and reach key listeners, but
     * publish no keyspace notification.
     */
    public void deleteMovedKeys(int database, List<byte[]> keys) {
        execution.startBatch();
        boolean inSuspendedUnit = propagation.isSuspended();
        if (inSuspendedUnit) {
            propagation.resume(); // keep the order: a suspended script may have written the same keys
        }
        Database db = database(database);
        for (byte[] key : keys) {
            try {
                KeyEntry entry = db.find(key);
                if (entry != null) {
                    env.stats().unsavedChanges++;
                    remove(db, entry, key, env.config().flag(ConfigKey.LAZYFREE_LAZY_SERVER_DEL));
                    if (!inSuspendedUnit) {
                        propagation.end(false);
                    }
                }
            } catch (OutOfMemoryError _) { // continue, because nothing retries the remaining keys
                env.memory().await();
                propagation.discard();
                forceFullResync();
            }
        }
        if (inSuspendedUnit) {
            propagation.suspend();
        }
        if (!keys.isEmpty()) {
            history.onSlotDeleted(Slots.slotOf(keys.getFirst()));
        }
    }

    /**
     * Removes a key outside a command, propagates the deletion and notifies key listeners. The caller publishes any
     * keyspace notification.
     */
    void remove(Database db, KeyEntry entry, byte[] key, boolean lazily) {
        if (lazily && MemoryUsage.isSlowToFree(entry)) {
            env.stats().lazilyFreed++;
        }
        db.remove(entry);
        propagation.add(db.index(), Args.of(lazily ? UNLINK : DEL, key));
        keyEvents.notifyExpiredOrEvicted(db, key);
    }

    void inlineValues() {
        try {
            databases.inlineValues();
        } catch (OutOfMemoryError _) {
            env.memory().await(); // the data stays valid; the next iteration retries
        }
    }
}
