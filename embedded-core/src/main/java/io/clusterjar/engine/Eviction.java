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
 * Removes keys while the node uses more than {@code maxmemory}, by {@code maxmemory-policy}
 * (<a href="https://redis.io/docs/latest/develop/reference/eviction/">Key eviction</a>). As in Redis the best of a few keys drawn
 * by chance goes, and good ones that were seen are kept in mind.
 */
final class Eviction {
    /** How many keys are kept in mind. */
    private static final int CANDIDATES = 16;
    /** {@code maxmemory-eviction-tenacity} from which there is no limit. */
    private static final int BOUNDLESS = 100;

    /** A key that might go: the one of highest rank first. */
    private record Candidate(KeyName name, long rank) {}

    private final Engine engine;
    private final Settings settings;
    private final RandomSource random;
    private final List<Candidate> candidates = new ArrayList<>(); // the lowest rank first
    private int nextDatabase;
    private boolean full;

    Eviction(Engine engine, RandomSource random) {
        this.engine = engine;
        this.settings = engine.settings();
        this.random = random;
    }

    /** Whether there is a limit. */
    boolean isOn() {
        return settings.maxMemoryBytes > 0;
    }

    /** Whether there was too little room when {@link #makeRoom} was called last. */
    boolean isFull() {
        return full;
    }

    /**
     * Removes keys until the node uses no more than it may, or has done enough for now; false when nothing is left that
     * may go. In the midst of a script that others have their turn beside, all keys stay: replicas would hear of what went
     * before they hear of what the script has written.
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

    /** Whether it is for this node to say which keys go, and now. */
    private boolean decides() {
        return !(engine.isReplica() && settings.replicaIgnoresMaxMemory)
                && !engine.replicator().loading()
                && !engine.pauses().any();
    }

    /**
     * Redis stops after some microseconds, half a millisecond by default; as many keys are as good, and repeated runs
     * are alike.
     */
    private static int mostAtOnce(int tenacity) {
        return tenacity >= BOUNDLESS
                ? Integer.MAX_VALUE
                : tenacity <= 10 ? 16 + 50 * tenacity : (int) Math.min(1e9, 500 * Math.pow(1.15, tenacity - 10.0));
    }

    /** Removes one key; whether there was one that may go. */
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

    /** Looks at some keys of each database; whether there are any that may go. */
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

    /** The higher, the sooner it goes: what was not used for long, is seldom used, or has not long to live. */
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
