package io.clusterjar.engine.core;

import io.clusterjar.engine.notification.KeyEvents;
import io.clusterjar.engine.notification.KeyListener;
import io.clusterjar.engine.notification.KeyName;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import java.util.LinkedHashSet;
import java.util.SequencedSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Active expiry of keys written by the clients of a writable replica, which the master never deletes. The counterpart
 * of Redis' {@code expireSlaveKeys}.
 */
final class ReplicaExpiry implements KeyListener {
    /** Maximum number of keys examined per cycle. */
    private static final int CYCLE_LIMIT = 1000;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeRole role;
    private final Expiry expiry;
    private final KeyEvents.ListenerHandle registration;
    /** Keys changed since the last cycle, with or without a TTL. */
    private final Set<KeyName> changed = new LinkedHashSet<>();
    /** Keys with a TTL, least recently examined first. */
    private final SequencedSet<KeyName> expiring = new LinkedHashSet<>();

    ReplicaExpiry(NodeEnvironment env, Dataset dataset, ExecutionState execution, NodeRole role, Expiry expiry) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.role = role;
        this.expiry = expiry;
        registration = dataset.keyEvents().add(this);
    }

    /** Called when the role or {@code replica-read-only} may have changed. */
    void refresh() {
        boolean replica = role.isReplica();
        registration.setEnabled(replica && !env.settings().replicaReadOnly);
        if (!replica) {
            changed.clear(); // a master expires all keys in the normal cycle
            expiring.clear();
        }
    }

    boolean hasAny() {
        return !changed.isEmpty() || !expiring.isEmpty();
    }

    /** Returns how many of the keys have a TTL. Keys from earlier cycles are not looked up again. */
    int expiringCount() {
        int count = expiring.size();
        for (KeyName name : changed) {
            KeyEntry entry = dataset.database(name.database()).find(name.key());
            if (entry != null && entry.expireAtMs() != KeyEntry.NEVER && !expiring.contains(name)) {
                count++;
            }
        }
        return count;
    }

    /** Returns the earliest expiry time of the keys, or any time up to {@code nowMs} if a cycle has work. */
    long earliestExpiryMs(long nowMs) {
        if (!changed.isEmpty()) {
            return nowMs;
        }
        long earliestMs = Long.MAX_VALUE;
        for (KeyName name : expiring) {
            KeyEntry entry = dataset.database(name.database()).find(name.key());
            if (entry == null || entry.expireAtMs() == KeyEntry.NEVER || entry.isExpired(nowMs)) {
                return nowMs;
            }
            earliestMs = Math.min(earliestMs, entry.expireAtMs());
        }
        return earliestMs;
    }

    @Override
    public void onChanged(Database db, byte[] key) {
        Connection client = execution.running();
        if (client != null && client.kind() != Caller.Kind.MASTER) {
            changed.add(new KeyName(db.index(), key));
        }
    }

    @Override
    public void beforeReplace(Database db, @Nullable Database replacement) {
        changed.removeIf(name -> name.database() == db.index());
        expiring.removeIf(name -> name.database() == db.index());
    }

    /** Deletes expired keys and stops tracking keys without a TTL. */
    void cycle() {
        for (KeyName name : changed) {
            KeyEntry entry = dataset.database(name.database()).find(name.key());
            if (entry != null && entry.expireAtMs() != KeyEntry.NEVER) {
                expiring.add(name);
            }
        }
        changed.clear();
        for (int remaining = Math.min(expiring.size(), CYCLE_LIMIT); remaining > 0; remaining--) {
            KeyName name = expiring.removeFirst();
            Database db = dataset.database(name.database());
            KeyEntry entry = db.find(name.key());
            if (entry == null || entry.expireAtMs() == KeyEntry.NEVER) {
                continue;
            }
            if (entry.isExpired(env.nowMs())) {
                expiry.remove(db, entry);
                dataset.propagation().end(false);
            } else {
                expiring.add(name);
            }
        }
    }
}
