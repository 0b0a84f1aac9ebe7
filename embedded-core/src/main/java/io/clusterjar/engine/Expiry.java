package io.clusterjar.engine;

import io.clusterjar.command.KeyEvent;
import io.clusterjar.config.Flaw;
import io.clusterjar.store.Database;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.time.RandomSource;
import org.jspecify.annotations.Nullable;

/**
 * Removes keys whose time has come: when somebody looks them up, and in a cycle that samples those that expire.
 *
 * <p>A replica removes nothing by itself but what its own clients made: its master tells it what is gone. Until then
 * the key is missing for its clients and there for its master's stream.
 */
public final class Expiry {
    /** Keys looked at in one round over a database. */
    static final int SAMPLE = 20;
    /** Rounds go on while more than this part of a sample, in percent, had expired. */
    static final int ACCEPTED_STALE_PERCENT = 10;
    /** Most keys looked at in one cycle: the bound that Redis sets by time. */
    static final int CYCLE_LIMIT = 20_000;

    private final Engine engine;
    private final RandomSource random;
    private final OwnKeys own;
    private boolean active = true;
    private int nextDatabase;
    private double stalePercent;

    Expiry(Engine engine, RandomSource random) {
        this.engine = engine;
        this.random = random;
        own = new OwnKeys(engine);
    }

    /** This node's role may have changed, or whether its clients may write. */
    void look() {
        own.look();
    }

    /** Whether the cycle runs: {@code DEBUG SET-ACTIVE-EXPIRE}. */
    public void active(boolean active) {
        this.active = active;
    }

    /** Estimated part of the expiring keys whose time has come, in percent. */
    public double stalePercent() {
        return stalePercent;
    }

    /** Whether an entry that expires is as good as gone for {@code reader}; where this node decides, it is removed. */
    boolean isGone(Database db, KeyEntry entry, Connection reader, boolean forWriting) {
        boolean seesAll = reader.kind() == Caller.Kind.MASTER
                || reader.kind()
                        == Caller.Kind.NODE; // what it deletes has to go in a pause as well, as with its replicas
        if (!entry.isExpired(engine.nowMs()) || seesAll) {
            return false;
        }
        if (engine.isReplica() && !(forWriting && !engine.settings().replicaReadOnly)) {
            return true;
        }
        if (!engine.pauses().any()) {
            remove(db, entry);
        }
        return true;
    }

    /** Whether an entry's time has come on a node that decides so itself; without any effect. */
    boolean isPast(KeyEntry entry) {
        return entry.isExpired(engine.nowMs()) && !engine.isReplica();
    }

    /** Removes an entry whose time has come. */
    void remove(Database db, KeyEntry entry) {
        byte[] key = entry.key();
        engine.stats.expiredKeys++;
        engine.remove(db, entry, key, engine.settings().lazyExpire);
        engine.notifications().event(db.index(), key, KeyEvent.EXPIRED, "expired");
    }

    /** Whether any key has a time to live, so that a cycle could find something. */
    boolean hasWork() {
        for (int i = 0; i < engine.databases().count(); i++) {
            if (engine.database(i).expiresCount() > 0) {
                return true;
            }
        }
        return own.hasAny();
    }

    /** One cycle over all databases. */
    void cycle() {
        if (!active || engine.replicator().loading() || engine.pauses().any()) {
            return;
        }
        if (engine.isReplica() && !engine.config().has(Flaw.EXPIRES_ON_REPLICAS)) {
            own.cycle();
            return;
        }
        int budget = CYCLE_LIMIT;
        for (int i = 0; i < engine.databases().count() && budget > 0; i++) {
            budget = cycle(engine.database(nextDatabase), budget);
            nextDatabase = (nextDatabase + 1) % engine.databases().count();
        }
        if (budget <= 0) {
            engine.stats.expireCyclesCapped++;
        }
    }

    /** Returns how many keys with a TTL the clients of this replica have written. */
    public int replicaTrackedKeys() {
        return own.expiringCount();
    }

    private int cycle(Database db, int budget) {
        int left = budget;
        while (left > 0 && db.expiresCount() > 0) {
            int sample = Math.min(SAMPLE, db.expiresCount());
            boolean all = db.expiresCount() <= SAMPLE;
            int expired = 0;
            for (int i = sample - 1; i >= 0; i--) {
                KeyEntry entry = all ? db.expiring(i) : any(db);
                if (entry != null && entry.isExpired(engine.nowMs())) {
                    remove(db, entry);
                    engine.propagation().end(false);
                    expired++;
                }
            }
            left -= sample;
            stalePercent = stalePercent * 0.95 + 5.0 * expired / sample;
            if (all || expired * 100 <= sample * ACCEPTED_STALE_PERCENT) {
                break;
            }
        }
        return left;
    }

    private @Nullable KeyEntry any(Database db) {
        return db.randomExpiring(random);
    }
}
