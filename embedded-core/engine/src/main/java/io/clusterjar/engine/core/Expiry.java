package io.clusterjar.engine.core;

import io.clusterjar.engine.command.CommandFlag;
import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.config.InjectedBug;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import org.jspecify.annotations.Nullable;

/**
 * Key expiry: lazily on access, and actively in a sampling cycle.
 *
 * <p>While a clock advance skips idle time, the cycle deletes expired keys in the order of their expiry times instead.
 * Sampling needs many seconds to find one expired key among thousands, and all of them would have to be played.
 *
 * <p>A replica expires only keys written by its own clients. Other expired keys are hidden from clients, but stay
 * visible to the replication stream until the master deletes them.
 */
public final class Expiry {
    /** Keys sampled per round. */
    static final int SAMPLE_SIZE = 20;
    /** Sampling continues while more than this share of a sample has expired. */
    static final int ACCEPTED_STALE_PERCENT = 10;
    /** Maximum number of keys sampled per cycle. Redis uses a time limit instead. */
    static final int CYCLE_LIMIT = 20_000;
    /** The weight of the previous estimate in {@link #stalePercent}. */
    private static final double STALE_DECAY = 0.95;
    /** How long ordered expiry outlasts the search for a deadline. Exceeds the longest interval between searches. */
    private static final long ORDERED_EXPIRY_MS = 20_000;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeRole role;
    private final RandomSource random;
    private final ReplicaExpiry replicaExpiry;
    /** Created on first use. */
    private @Nullable FieldExpiry fieldExpiry;

    private boolean active = true;
    private int nextDatabase;
    private double stalePercent;
    /** True from a skip until the first cycle after {@link #orderedUntilMs}. */
    private boolean ordered;

    private long orderedUntilMs;

    Expiry(NodeEnvironment env, Dataset dataset, ExecutionState execution, NodeRole role, RandomSource random) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.role = role;
        this.random = random;
        replicaExpiry = new ReplicaExpiry(env, dataset, execution, role, this);
    }

    /** Called when the role or {@code replica-read-only} may have changed. */
    void refresh() {
        replicaExpiry.refresh();
    }

    /** Implements {@code DEBUG SET-ACTIVE-EXPIRE}. */
    public void setActive(boolean active) {
        this.active = active;
    }

    /** Returns the estimated percentage of volatile keys that have expired. */
    public double stalePercent() {
        return stalePercent;
    }

    /** Restores the initial state when the deployment is reset. */
    public void reset() {
        setActive(true);
        stalePercent = 0;
        ordered = false;
    }

    /**
     * Returns true if the entry has expired for this client, and deletes it where allowed, like Redis'
     * {@code expireIfNeeded}.
     */
    boolean expireIfNeeded(Database db, KeyEntry entry, Connection client, boolean forWriting) {
        boolean seesAll = client.kind() == Caller.Kind.MASTER
                || client.kind()
                        == Caller.Kind.NODE; // its deletions must apply during a pause too, as they do on replicas
        if (!entry.isExpired(env.nowMs()) || seesAll) {
            return false;
        }
        if (env.settings().importMode && !role.isReplica()) {
            if (client.session.isImportSource()) {
                return false;
            }
            if (!forWriting || (client.lastCommand != null && client.lastCommand.has(CommandFlag.READONLY))) {
                return true; // hidden, but kept for the import source
            }
        }
        if (role.isReplica() && !(forWriting && !env.settings().replicaReadOnly)) {
            return true;
        }
        if (!execution.pauses().stopsDeletions()) {
            remove(db, entry);
        }
        return true;
    }

    /** Returns true if a command may delete the expired hash fields that it finds. */
    boolean mayExpireFields() {
        return !role.isReplica() && !execution.pauses().stopsDeletions() && !env.settings().importMode;
    }

    /** Returns true if the entry has expired and this node is a master. Has no side effects. */
    boolean isExpiredOnMaster(KeyEntry entry) {
        return entry.isExpired(env.nowMs()) && !role.isReplica();
    }

    void remove(Database db, KeyEntry entry) {
        byte[] key = entry.key();
        KeyGuard guard = dataset.guard();
        if (guard != null) {
            guard.beforeExpiry(db, entry);
        }
        env.stats().expiredKeys++;
        dataset.remove(db, entry, key, env.settings().lazyExpire);
        dataset.notifications().publish(db.index(), key, KeyEvent.EXPIRED, "expired");
    }

    /** Deletes and propagates a key that an active cycle has found. */
    void removeActively(Database db, KeyEntry entry) {
        env.stats().activelyExpiredKeys++;
        remove(db, entry);
        dataset.propagation().end(false);
    }

    /** Returns true if any key or hash field has a TTL. */
    boolean hasWork() {
        for (int i = 0; i < dataset.databases().count(); i++) {
            if (dataset.database(i).expiresCount() > 0 || dataset.database(i).hashesWithFieldTtls() > 0) {
                return true;
            }
        }
        return replicaExpiry.hasAny();
    }

    /** Runs one active expiry cycle over all databases. */
    void cycle() {
        if (ordered && env.monotonicMs() > orderedUntilMs) {
            ordered = false;
            for (int i = 0; i < dataset.databases().count(); i++) {
                dataset.database(i).releaseExpiryQueue();
            }
        }
        if (isSuspended()) {
            return;
        }
        if (expiresOwnKeysOnly()) {
            replicaExpiry.cycle();
            return;
        }
        int budget = CYCLE_LIMIT;
        for (int i = 0; i < dataset.databases().count() && budget > 0; i++) {
            Database db = dataset.database(nextDatabase);
            budget = ordered && db.expiresCount() > SAMPLE_SIZE ? cycleInOrder(db, budget) : cycle(db, budget);
            nextDatabase = (nextDatabase + 1) % dataset.databases().count();
        }
        if (budget <= 0) {
            env.stats().expireCyclesCapped++;
        }
        cycleFields();
    }

    private boolean isSuspended() {
        return !active
                || env.settings().importMode
                || role.replicator().isLoading()
                || execution.pauses().stopsDeletions();
    }

    private boolean expiresOwnKeysOnly() {
        return role.isReplica() && !env.config().isInjected(InjectedBug.EXPIRES_ON_REPLICAS);
    }

    /** Returns the time during which {@link #cycle} deletes nothing, as defined by {@link Skippable#idleForMs}. */
    long idleForMs(long nowMs) {
        if (ordered && env.monotonicMs() <= orderedUntilMs) { // the advance that skipped is still running
            orderedUntilMs = env.monotonicMs() + ORDERED_EXPIRY_MS;
        }
        if (isSuspended()) {
            return Skippable.NO_DEADLINE; // a pause ends with a timer, and the other causes with a command
        }
        long earliestMs = Long.MAX_VALUE;
        if (expiresOwnKeysOnly()) {
            earliestMs = replicaExpiry.earliestExpiryMs(nowMs);
        } else {
            for (int i = 0; i < dataset.databases().count() && earliestMs > nowMs; i++) {
                earliestMs = Math.min(earliestMs, dataset.database(i).earliestExpiryMs(nowMs));
            }
        }
        if (earliestMs <= nowMs) {
            return Skippable.NOT_NOW;
        }
        return earliestMs == Long.MAX_VALUE ? Skippable.NO_DEADLINE : earliestMs - nowMs;
    }

    /** Accounts for skipped cycles, whose samples would have contained no expired key, and starts ordered expiry. */
    void onCyclesSkipped(long cycles) {
        ordered = true;
        orderedUntilMs = env.monotonicMs() + ORDERED_EXPIRY_MS;
        if (isSuspended() || expiresOwnKeysOnly()) {
            return;
        }
        for (int i = 0; i < dataset.databases().count(); i++) {
            if (dataset.database(i).expiresCount() > 0) {
                stalePercent *= StrictMath.pow(STALE_DECAY, (double) cycles);
            }
        }
    }

    private void cycleFields() {
        for (int i = 0; i < dataset.databases().count(); i++) {
            if (dataset.database(i).hashWithExpiredField(env.nowMs()) != null) {
                if (fieldExpiry == null) {
                    fieldExpiry = new FieldExpiry(env, dataset, this);
                }
                fieldExpiry.cycle();
                return;
            }
        }
    }

    /** Returns how many keys with a TTL the clients of this replica have written. */
    public int replicaTrackedKeys() {
        return replicaExpiry.expiringCount();
    }

    private int cycleInOrder(Database db, int budget) {
        stalePercent *= STALE_DECAY;
        for (int remaining = budget; remaining > 0; remaining--) {
            KeyEntry entry = db.firstExpired(env.nowMs());
            if (entry == null) {
                return remaining;
            }
            removeActively(db, entry);
        }
        return 0;
    }

    private int cycle(Database db, int budget) {
        int remaining = budget;
        while (remaining > 0 && db.expiresCount() > 0) {
            int sample = Math.min(SAMPLE_SIZE, db.expiresCount());
            boolean all = db.expiresCount() <= SAMPLE_SIZE;
            int expired = 0;
            for (int i = sample - 1; i >= 0; i--) {
                KeyEntry entry = all ? db.expiring(i) : randomKey(db);
                if (entry != null && entry.isExpired(env.nowMs())) {
                    removeActively(db, entry);
                    expired++;
                }
            }
            remaining -= sample;
            stalePercent = stalePercent * STALE_DECAY + 5.0 * expired / sample;
            if (all || expired * 100 <= sample * ACCEPTED_STALE_PERCENT) {
                break;
            }
        }
        return remaining;
    }

    private @Nullable KeyEntry randomKey(Database db) {
        return db.randomExpiring(random);
    }
}
