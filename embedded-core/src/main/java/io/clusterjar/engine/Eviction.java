package io.clusterjar.engine;

import io.clusterjar.command.KeyEvent;
import io.clusterjar.engine.keys.KeyName;
import io.clusterjar.store.Database;
import io.clusterjar.store.Frequency;
import io.clusterjar.store.KeyEntry;
import io.clusterjar.time.RandomSource;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * <a href="https://redis.io/docs/latest/develop/reference/eviction/">Key eviction</a> under {@code maxmemory-policy}.
 * As in Redis, it samples random keys and keeps the best candidates in a pool.
 */
final class Eviction {
    private static final int CANDIDATES = 16;
    /** The {@code maxmemory-eviction-tenacity} that removes the limit per run. */
    private static final int BOUNDLESS = 100;

    /** A pool entry. The highest rank is evicted first. */
    private record Candidate(KeyName name, long rank) {}

    private final Engine engine;
    private final Settings settings;
    private final RandomSource random;
    private final List<Candidate> candidates = new ArrayList<>(); // in ascending rank
    private int nextDatabase;
    private boolean full;

    Eviction(Engine engine, RandomSource random) {
        this.engine = engine;
        this.settings = engine.settings();
        this.random = random;
    }

    boolean isOn() {
        return settings.maxMemoryBytes > 0;
    }

    /** Returns true if the last {@link #makeRoom} could not free enough memory. */
    boolean isFull() {
        return full;
    }

    /**
     * Evicts keys until memory is within {@code maxmemory} or the limit per run is reached, like Redis'
     * {@code performEvictions}. Returns false if no evictable key is left. Nothing is evicted while a script is
     * suspended, because replicas would receive the deletions before the script's writes.
     */
    boolean makeRoom() {
        if (engine.innerCalls().isSuspended()) {
            return true;
        }
        full = false;
        if (!isOn() || engine.usedMemory().countedBytes() <= settings.maxMemoryBytes || !decides()) {
            engine.stats.aboveMaxMemory(false, engine.monotonicMs());
            return true;
        }
        if (settings.evictionPolicy.equals("noeviction")) {
            engine.stats.aboveMaxMemory(true, engine.monotonicMs());
            full = true;
            return false;
        }
        long beganNs = engine.clock().monotonicNs();
        int left = mostAtOnce(settings.evictionTenacity);
        do {
            full = !evict();
        } while (!full && --left > 0 && engine.usedMemory().countedBytes() > settings.maxMemoryBytes);
        engine.stats.aboveMaxMemory(full || left == 0, engine.monotonicMs());
        engine.dispatcher().took("eviction-cycle", engine.clock().monotonicNs() - beganNs);
        return !full;
    }

    private boolean decides() {
        return !(engine.isReplica() && settings.replicaIgnoresMaxMemory)
                && !engine.replicator().loading()
                && !engine.pauses().any();
    }

    /**
     * Returns the key limit per run. Redis uses a time limit, 500 microseconds by default; a count is deterministic.
     */
    private static int mostAtOnce(int tenacity) {
        return tenacity >= BOUNDLESS
                ? Integer.MAX_VALUE
                : tenacity <= 10 ? 16 + 50 * tenacity : (int) Math.min(1e9, 500 * Math.pow(1.15, tenacity - 10.0));
    }

    /** Evicts one key. Returns false if none is evictable. */
    private boolean evict() {
        if (settings.evictionPolicy.endsWith("-random")) {
            for (int i = 0; i < engine.databases().count(); i++) {
                nextDatabase = (nextDatabase + 1) % engine.databases().count();
                Database database = engine.database(nextDatabase);
                KeyEntry any = draw(database);
                if (any != null) {
                    remove(database, any);
                    return true;
                }
            }
            return false;
        }
        while (look()) {
            while (!candidates.isEmpty()) {
                KeyName name = candidates.remove(candidates.size() - 1).name;
                Database database = engine.database(name.database());
                KeyEntry entry = database.find(name.key());
                if (entry != null && mayGo(entry)) {
                    remove(database, entry);
                    return true;
                }
            }
        }
        return false;
    }

    private boolean onlyExpiring() {
        return settings.evictionPolicy.startsWith("volatile-");
    }

    private boolean mayGo(KeyEntry entry) {
        return !onlyExpiring() || entry.expireAtMs() != KeyEntry.NEVER;
    }

    private @Nullable KeyEntry draw(Database database) {
        return onlyExpiring() ? database.randomExpiring(random) : database.random(random);
    }

    /** Samples each database. Returns false if no key is evictable. */
    private boolean look() {
        boolean any = false;
        for (Database database : engine.databases().all()) {
            int keys = onlyExpiring() ? database.expiresCount() : database.size();
            any |= keys > 0;
            for (int i = Math.min(keys, settings.evictionSamples); i > 0; i--) {
                KeyEntry entry = draw(database);
                if (entry != null) {
                    consider(database, entry);
                }
            }
        }
        return any;
    }

    private void consider(Database database, KeyEntry entry) {
        long rank = rank(entry);
        int place = 0;
        while (place < candidates.size() && candidates.get(place).rank < rank) {
            place++;
        }
        boolean isFull = candidates.size() == CANDIDATES;
        if (place > 0 || !isFull) {
            candidates.add(place, new Candidate(new KeyName(database.index(), entry.key()), rank));
            if (isFull) {
                candidates.remove(0);
            }
        }
    }

    /** Returns the idle time, inverse frequency or inverse expiry time, depending on the policy. */
    private long rank(KeyEntry entry) {
        long nowMs = engine.nowMs();
        if (settings.evictionPolicy.endsWith("-ttl")) {
            return Long.MAX_VALUE - entry.expireAtMs();
        }
        return settings.byFrequency
                ? 255 - Frequency.counter(entry.access(), nowMs, settings.frequencyDecayMinutes)
                : nowMs / 1000 - Integer.toUnsignedLong(entry.access());
    }

    private void remove(Database database, KeyEntry entry) {
        byte[] key = entry.key();
        engine.stats.evictedKeys++;
        engine.remove(database, entry, key, settings.lazyEviction);
        engine.notifications().event(database.index(), key, KeyEvent.EVICTED, "evicted");
        engine.propagation().end(false);
    }
}
