package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.persistence.rdb.UnreadEntry;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;

/**
 * Counts the keys of a node that an RDB has too, in constant memory. Expired keys do not count, because a replica keeps
 * them while its link is down. Confined to the node's thread.
 */
final class KeyComparison implements SnapshotLoader.KeyObserver {
    private final Keyspace keys;
    private final long nowMs;
    private final long total;
    private long shared;

    KeyComparison(Keyspace keys, long nowMs) {
        this.keys = keys;
        this.nowMs = nowMs;
        total = keys.size();
    }

    @Override
    public void accept(UnreadEntry received) {
        if (needsMore() && received.database() < keys.count()) {
            KeyEntry entry = keys.db(received.database()).find(received.key());
            shared += entry != null && !entry.isExpired(nowMs) ? 1 : 0;
        }
    }

    @Override
    public boolean needsMore() {
        return 2 * shared < total;
    }

    /** Returns true if the RDB that has been read lacks more than half of the keys. */
    boolean lacksMostKeys() {
        return needsMore() && 2 * shared < total - countExpired();
    }

    private long countExpired() {
        long expired = 0;
        for (Database database : keys.all()) {
            for (int i = 0; i < database.expiresCount(); i++) {
                expired += database.expiring(i).isExpired(nowMs) ? 1 : 0;
            }
        }
        return expired;
    }
}
