package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.persistence.rdb.UnreadEntry;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import java.util.function.Consumer;

/**
 * Counts the keys of a node that an RDB has too, in constant memory. Expired keys do not count, because a replica keeps
 * them while its link is down. Confined to the node's thread.
 */
final class KeyComparison implements Consumer<UnreadEntry> {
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
        if (2 * shared < total && received.database() < keys.count()) {
            KeyEntry entry = keys.db(received.database()).find(received.key());
            shared += entry != null && !entry.isExpired(nowMs) ? 1 : 0;
        }
    }

    /** Returns true if the RDB, which has been read completely, lacks more than half of the keys. */
    boolean lacksMostKeys() {
        return 2 * shared < total && 2 * shared < total - countExpired();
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
