package io.clusterjar.engine;

import io.clusterjar.engine.keys.KeyEvents;
import io.clusterjar.engine.keys.KeyListener;
import io.clusterjar.engine.keys.KeyName;
import io.clusterjar.store.Database;
import io.clusterjar.store.KeyEntry;
import java.util.LinkedHashSet;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The keys of a writable replica that its own clients have changed: when their time comes, no master says that they are
 * gone.
 */
final class OwnKeys implements KeyListener {
    /** So many are looked at in a cycle. */
    private static final int CYCLE_LIMIT = 1000;

    private final Engine engine;
    private final KeyEvents.Ear ear;
    /** Since the last cycle; among them are some that do not expire. */
    private final Set<KeyName> changed = new LinkedHashSet<>();
    /** Those that do; whoever was looked at last stands last. */
    private final Set<KeyName> expiring = new LinkedHashSet<>();

    OwnKeys(Engine engine) {
        this.engine = engine;
        ear = engine.addKeyListener(this);
    }

    /** This node's role may have changed, or whether its clients may write. */
    void look() {
        boolean follows = engine.isReplica();
        ear.listen(follows && !engine.settings().replicaReadOnly);
        if (!follows) {
            changed.clear(); // it looks after all of its keys now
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
            KeyEntry entry = engine.database(name.database()).find(name.key());
            if (entry != null && entry.expireAtMs() != KeyEntry.NEVER && !expiring.contains(name)) {
                count++;
            }
        }
        return count;
    }

    @Override
    public void changed(Database db, byte[] key) {
        Connection client = engine.running();
        if (client != null && client.kind() != Caller.Kind.MASTER) {
            changed.add(new KeyName(db.index(), key));
        }
    }

    @Override
    public void replacing(Database going, @Nullable Database replacement) {
        changed.removeIf(name -> name.database() == going.index());
        expiring.removeIf(name -> name.database() == going.index());
    }

    /** Removes some whose time has come, and forgets those that are not to expire. */
    void cycle() {
        for (KeyName name : changed) {
            KeyEntry entry = engine.database(name.database()).find(name.key());
            if (entry != null && entry.expireAtMs() != KeyEntry.NEVER) {
                expiring.add(name);
            }
        }
        changed.clear();
        for (int left = Math.min(expiring.size(), CYCLE_LIMIT); left > 0; left--) {
            KeyName name = expiring.iterator().next();
            expiring.remove(name);
            Database db = engine.database(name.database());
            KeyEntry entry = db.find(name.key());
            if (entry == null || entry.expireAtMs() == KeyEntry.NEVER) {
                continue;
            }
            if (entry.isExpired(engine.nowMs())) {
                engine.expiry().remove(db, entry);
                engine.propagation().end(false);
            } else {
                expiring.add(name);
            }
        }
    }
}
