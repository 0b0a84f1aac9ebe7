package io.clusterjar.engine.core;

import io.clusterjar.engine.notification.KeyEvents;
import io.clusterjar.engine.notification.KeyListener;
import io.clusterjar.engine.notification.KeyName;
import io.clusterjar.engine.store.Database;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.RedisSizes;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The keys under {@code WATCH}. A transaction fails if a watched key changes or expires before {@code EXEC}. Deleting a
 * key that had already expired at {@code WATCH} does not count.
 */
public final class WatchedKeys implements KeyListener {
    static final class WatchedKey {
        final KeyName name;
        final Connection client;
        boolean expired;

        WatchedKey(KeyName name, Connection client, boolean expired) {
            this.name = name;
            this.client = client;
            this.expired = expired;
        }
    }

    /** The table entry and list of a watched key in Redis. */
    private static final int ENTRY_BYTES = 88;

    private final NodeTime time;
    private final Keyspace keyspace;
    private final KeyEvents.ListenerHandle registration;
    private final Map<KeyName, List<WatchedKey>> watchers = new LinkedHashMap<>();
    private long nameBytes;

    WatchedKeys(NodeTime time, Keyspace keyspace, KeyEvents events) {
        this.time = time;
        this.keyspace = keyspace;
        registration = events.add(this);
    }

    /** Returns the number of distinct keys that clients watch. */
    public int keyCount() {
        return watchers.size();
    }

    /** Returns the memory that Redis would use for the keys, beyond what it attributes to the clients. */
    long redisBytes() {
        return nameBytes + (long) watchers.size() * ENTRY_BYTES;
    }

    void watch(Connection client, Database db, byte[] key) {
        KeyName name = new KeyName(db.index(), key);
        List<WatchedKey> list = watchers.computeIfAbsent(name, _ -> new ArrayList<>(1));
        for (WatchedKey watched : list) {
            if (watched.client == client) {
                return;
            }
        }
        KeyEntry entry = db.find(key);
        WatchedKey watched = new WatchedKey(name, client, entry != null && entry.isExpired(time.nowMs()));
        list.add(watched);
        nameBytes += RedisSizes.string(key.length);
        registration.setEnabled(true);
        client.session.transaction.watched.add(watched);
    }

    void unwatch(Connection client) {
        for (WatchedKey watched : client.session.transaction.watched) {
            List<WatchedKey> list = watchers.get(watched.name);
            if (list != null) {
                list.remove(watched);
                nameBytes -= RedisSizes.string(watched.name.key().length);
                if (list.isEmpty()) {
                    watchers.remove(watched.name);
                }
            }
        }
        client.session.transaction.watched.clear();
        registration.setEnabled(!watchers.isEmpty());
    }

    /** Fails the transaction of every watcher, because any key may have changed unnoticed. */
    public void invalidateAll() {
        for (List<WatchedKey> sameKey : watchers.values()) {
            sameKey.forEach(watched -> watched.client.session.transaction.markDirtyWatch());
        }
    }

    /** Discards the client's transaction and watched keys. */
    void discard(Connection client) {
        client.session.transaction.end();
        unwatch(client);
    }

    @Override
    public void onChanged(Database db, byte[] key) {
        List<WatchedKey> list = watchers.get(new KeyName(db.index(), key));
        if (list == null) {
            return;
        }
        KeyEntry entry = db.find(key);
        for (WatchedKey watched : list) {
            if (!watched.expired) {
                watched.client.session.transaction.markDirtyWatch();
            } else if (entry == null) {
                watched.expired = false; // already expired at WATCH, so nothing has changed
            } else {
                return; // Redis also skips the remaining clients
            }
        }
    }

    /** Treats keys in either database as changed, unless they are missing or expired both before and after. */
    @Override
    public void beforeReplace(Database db, @Nullable Database replacement) {
        for (List<WatchedKey> sameKey : watchers.values()) {
            for (WatchedKey watched : sameKey) {
                if (watched.name.database() == db.index()) {
                    byte[] key = watched.name.key();
                    replaced(watched, db.find(key), replacement == null ? null : replacement.find(key));
                }
            }
        }
    }

    private void replaced(WatchedKey watched, @Nullable KeyEntry before, @Nullable KeyEntry after) {
        if (before == null && after == null) {
            return;
        }
        boolean afterExpired = after != null && after.isExpired(time.nowMs());
        if (watched.expired && after == null) {
            watched.expired = false;
        } else if (before == null && afterExpired) {
            watched.expired = true;
        } else if (!(watched.expired && afterExpired)) {
            watched.client.session.transaction.markDirtyWatch();
        }
    }

    /** Returns true if a watched key has expired since {@code WATCH}. */
    boolean anyExpired(Connection client) {
        for (WatchedKey watched : client.session.transaction.watched) {
            if (watched.expired) {
                continue;
            }
            KeyEntry entry = keyspace.db(watched.name.database()).find(watched.name.key());
            if (entry != null && entry.isExpired(time.nowMs())) {
                return true;
            }
        }
        return false;
    }
}
