package io.clusterjar.internal.findings;

import io.clusterjar.engine.recording.KeyChange;
import io.clusterjar.engine.recording.RecordedRequest;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Finds the discarded writes whose loss changed nothing: when they were lost, each of their keys had expired or been
 * deleted, and the surviving data had no earlier value of it.
 */
final class ObsoleteWrites {
    private static final double NANOS_PER_MILLI = 1e6;

    /** The node and time at which a sequence of writes was lost. */
    private record Branch(String node, int database, long lostNs) {}

    /** The discarded writes to one key since it last did not exist. */
    private static final class Lifetime {
        final List<RecordedRequest> writes = new ArrayList<>();
        /** The time by which the key must have gone. */
        final long deadlineNs;

        long endNs;

        Lifetime(long deadlineNs) {
            this.deadlineNs = deadlineNs;
        }
    }

    /** By branch and key hash. The maps are iterated only to fill a set. */
    private final Map<Branch, Map<Long, Lifetime>> lifetimes = new HashMap<>();

    private final IdentityHashMap<RecordedRequest, Set<Long>> significant = new IdentityHashMap<>();

    /**
     * Adds a discarded write. Must be called in the order of execution, also for unacknowledged writes.
     *
     * @param lostNs when the deployment continued without it, which may be before the write
     */
    void add(RecordedRequest write, long lostNs) {
        if (write.keys().stream().noneMatch(KeyChange::isWritten)) {
            significant.put(write, Set.of());
            endFlushedKeys(write, lostNs);
            return;
        }
        Map<Long, Lifetime> keys =
                lifetimes.computeIfAbsent(new Branch(write.node(), write.database(), lostNs), _ -> new HashMap<>());
        long deadlineNs = Math.max(lostNs, write.atNs());
        for (KeyChange key : write.keys()) {
            if (!key.isWritten()) {
                continue;
            }
            Lifetime lifetime = keys.get(key.hash());
            if (lifetime == null) {
                boolean restored = endNs(write, key.ttlBeforeMs()) > deadlineNs;
                lifetime = new Lifetime(restored ? Long.MIN_VALUE : deadlineNs);
            } else if (key.ttlBeforeMs() == KeyChange.ABSENT && lifetime.deadlineNs != Long.MIN_VALUE) {
                close(key.hash(), lifetime);
                lifetime = new Lifetime(deadlineNs);
            }
            lifetime.writes.add(write);
            lifetime.endNs = endNs(write, key.ttlAfterMs());
            keys.put(key.hash(), lifetime);
        }
    }

    private void endFlushedKeys(RecordedRequest write, long lostNs) {
        boolean all = write.command().equals("flushall");
        if (!all && !write.command().equals("flushdb")) {
            return;
        }
        lifetimes.forEach((branch, keys) -> {
            if (branch.equals(new Branch(write.node(), all ? branch.database : write.database(), lostNs))) {
                keys.values().forEach(lifetime -> lifetime.endNs = Math.min(lifetime.endNs, write.atNs()));
            }
        });
    }

    /** Returns when a key with that TTL at the time of the write is gone. */
    private static long endNs(RecordedRequest write, float ttlMs) {
        long ttlNs = (long) (ttlMs * NANOS_PER_MILLI);
        return ttlNs > Long.MAX_VALUE / 2 ? Long.MAX_VALUE : write.atNs() + ttlNs;
    }

    private void close(long keyHash, Lifetime lifetime) {
        if (lifetime.endNs > lifetime.deadlineNs) {
            for (RecordedRequest write : lifetime.writes) {
                significant.computeIfAbsent(write, _ -> new HashSet<>()).add(keyHash);
            }
        }
    }

    /** Returns the added writes that are not obsolete, each with the hashes of the keys whose loss matters. */
    IdentityHashMap<RecordedRequest, Set<Long>> significant() {
        lifetimes.values().forEach(keys -> keys.forEach(this::close));
        return significant;
    }
}
