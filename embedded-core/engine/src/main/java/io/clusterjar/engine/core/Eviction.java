package io.clusterjar.engine.core;

import io.clusterjar.engine.command.KeyEvent;
import io.clusterjar.engine.notification.KeyName;
import io.clusterjar.engine.port.time.RandomSource;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.LfuCounter;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * <a href="https://redis.io/docs/latest/develop/reference/eviction/">Key eviction</a> under {@code maxmemory-policy}.
 * As in Redis, it samples random keys and keeps the best candidates in a pool.
 */
final class Eviction {
    private static final int POOL_SIZE = 16;
    /** The random keys that are tried before a search, if all are protected. */
    private static final int MAX_DRAWS = 16;
    /** The {@code maxmemory-eviction-tenacity} that removes the limit per run. */
    private static final int UNLIMITED_TENACITY = 100;

    /** A pool entry. The highest rank is evicted first. */
    private record Candidate(KeyName name, long rank) {}

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeRole role;
    private final CallListeners callListeners;
    private final UsedMemory usedMemory;
    private final Settings settings;
    private final RandomSource random;
    private final List<Candidate> candidates = new ArrayList<>(); // in ascending rank
    private int nextDatabase;
    private boolean full;
    private long lastFullMs = Long.MIN_VALUE;

    Eviction(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeRole role,
            CallListeners callListeners,
            UsedMemory usedMemory,
            RandomSource random) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.role = role;
        this.callListeners = callListeners;
        this.usedMemory = usedMemory;
        this.settings = env.settings();
        this.random = random;
    }

    boolean isEnabled() {
        return settings.maxMemoryBytes > 0;
    }

    /** Returns true if the last {@link #evictIfNeeded} could not free enough memory. */
    boolean isFull() {
        return full;
    }

    /** Returns true if {@link #isFull} holds, or has held since a monotonic time. */
    boolean wasFullSince(long sinceMs) {
        return full || lastFullMs >= sinceMs;
    }

    /**
     * Evicts keys until memory is within {@code maxmemory} or the limit per run is reached, like Redis'
     * {@code performEvictions}. Returns false if no evictable key is left. Nothing is evicted while a script is
     * suspended, because replicas would receive the deletions before the script's writes.
     */
    boolean evictIfNeeded() {
        if (execution.isSuspended()) {
            return true;
        }
        if (full) {
            lastFullMs = env.monotonicMs();
        }
        full = false;
        if (!isEnabled() || usedMemory.countedBytes() <= settings.maxMemoryBytes || !isSafeToEvict()) {
            env.stats().setAboveMaxMemory(false, env.monotonicMs());
            return true;
        }
        if (settings.evictionPolicy.equals("noeviction") || settings.importMode) {
            env.stats().setAboveMaxMemory(true, env.monotonicMs());
            full = true;
            return false;
        }
        long startNs = env.clock().monotonicNs();
        int remaining = maxKeysPerRun(settings.evictionTenacity);
        do {
            full = !evict();
        } while (!full && --remaining > 0 && usedMemory.countedBytes() > settings.maxMemoryBytes);
        env.stats().setAboveMaxMemory(full || remaining == 0, env.monotonicMs());
        callListeners.notifyLatencyEvent("eviction-cycle", env.clock().monotonicNs() - startNs);
        return !full;
    }

    /** Returns the time until keys may be evicted without a request, as defined by {@link Skippable#idleForMs}. */
    long idleForMs() {
        if (!isEnabled() || !isSafeToEvict()) {
            return Skippable.NO_DEADLINE;
        }
        long freeBytes = settings.maxMemoryBytes - usedMemory.countedBytes();
        if (freeBytes < 0) {
            return full ? Skippable.NO_DEADLINE : Skippable.NOT_NOW;
        }
        return role.replicator().timeToGrowBacklogMs(freeBytes);
    }

    private boolean isSafeToEvict() {
        return !(role.isReplica() && settings.replicaIgnoresMaxMemory)
                && !role.replicator().isLoading()
                && !execution.pauses().stopsDeletions();
    }

    /**
     * Returns the key limit per run. Redis uses a time limit, 500 microseconds by default; a count is deterministic.
     */
    private static int maxKeysPerRun(int tenacity) {
        return tenacity >= UNLIMITED_TENACITY
                ? Integer.MAX_VALUE
                : tenacity <= 10
                        ? 16 + 50 * tenacity
                        : (int) Math.min(1e9, 500 * StrictMath.pow(1.15, tenacity - 10.0));
    }

    /** Evicts one key. Returns false if none is evictable. */
    private boolean evict() {
        if (settings.evictionPolicy.endsWith("-random")) {
            for (int i = 0; i < dataset.databases().count(); i++) {
                nextDatabase = (nextDatabase + 1) % dataset.databases().count();
                Database database = dataset.database(nextDatabase);
                KeyEntry any = randomKey(database);
                if (any != null) {
                    remove(database, any);
                    return true;
                }
            }
            return false;
        }
        while (populatePool()) {
            while (!candidates.isEmpty()) {
                KeyName name = candidates.removeLast().name;
                Database database = dataset.database(name.database());
                KeyEntry entry = database.find(name.key());
                if (entry != null && isEvictable(entry)) {
                    remove(database, entry);
                    return true;
                }
            }
        }
        return false;
    }

    private boolean isVolatilePolicy() {
        return settings.evictionPolicy.startsWith("volatile-");
    }

    private boolean isEvictable(KeyEntry entry) {
        return !isVolatilePolicy() || entry.expireAtMs() != KeyEntry.NEVER;
    }

    /** Returns null if the database has no evictable key. */
    private @Nullable KeyEntry randomKey(Database database) {
        for (int draw = 0; draw < MAX_DRAWS; draw++) {
            KeyEntry entry = isVolatilePolicy() ? database.randomExpiring(random) : database.random(random);
            if (entry == null || !isProtected(database, entry)) {
                return entry;
            }
        }
        return firstUnprotected(database);
    }

    private @Nullable KeyEntry firstUnprotected(Database database) {
        if (isVolatilePolicy()) {
            return IntStream.range(0, database.expiresCount())
                    .mapToObj(database::expiring)
                    .filter(entry -> !isProtected(database, entry))
                    .findFirst()
                    .orElse(null);
        }
        List<byte[]> found = new ArrayList<>();
        database.forEachWhile(entry -> {
            if (!isProtected(database, entry)) {
                found.add(entry.key());
            }
            return found.isEmpty();
        });
        return found.isEmpty() ? null : database.find(found.getFirst());
    }

    private boolean isProtected(Database database, KeyEntry entry) {
        KeyGuard guard = dataset.guard();
        return guard != null && guard.protects(database, entry);
    }

    /** Samples each database. Returns false if no key is evictable. */
    private boolean populatePool() {
        boolean any = false;
        for (Database database : dataset.databases().all()) {
            int keys = isVolatilePolicy() ? database.expiresCount() : database.size();
            for (int i = Math.min(keys, settings.evictionSamples); i > 0; i--) {
                KeyEntry entry = randomKey(database);
                if (entry == null) {
                    break;
                }
                any = true;
                addCandidate(database, entry);
            }
        }
        return any;
    }

    private void addCandidate(Database database, KeyEntry entry) {
        long rank = rank(entry);
        int position = 0;
        while (position < candidates.size() && candidates.get(position).rank < rank) {
            position++;
        }
        boolean isFull = candidates.size() == POOL_SIZE;
        if (position > 0 || !isFull) {
            candidates.add(position, new Candidate(new KeyName(database.index(), entry.key()), rank));
            if (isFull) {
                candidates.removeFirst();
            }
        }
    }

    /** Returns the idle time, inverse frequency or inverse expiry time, depending on the policy. */
    private long rank(KeyEntry entry) {
        long nowMs = env.nowMs();
        if (settings.evictionPolicy.endsWith("-ttl")) {
            return Long.MAX_VALUE - entry.expireAtMs();
        }
        return settings.lfu
                ? 255 - LfuCounter.counter(entry.access(), nowMs, settings.lfuDecayMinutes)
                : nowMs / 1000 - Integer.toUnsignedLong(entry.access());
    }

    private void remove(Database database, KeyEntry entry) {
        byte[] key = entry.key();
        env.stats().evictedKeys++;
        dataset.remove(database, entry, key, settings.lazyEviction);
        dataset.notifications().publish(database.index(), key, KeyEvent.EVICTED, "evicted");
        dataset.propagation().end(false);
    }
}
