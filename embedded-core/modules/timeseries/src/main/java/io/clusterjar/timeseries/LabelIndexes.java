package io.clusterjar.timeseries;

import io.clusterjar.engine.module.KeyspaceListener;
import io.clusterjar.engine.store.Database;
import java.util.HashMap;
import java.util.Map;
import java.util.NavigableSet;

/**
 * The label indexes of a node's databases, on the node's thread. The first query of a database builds its index, which
 * then follows each change. An index is discarded when its whole database is replaced.
 */
final class LabelIndexes implements KeyspaceListener {
    private final Map<Integer, LabelIndex> byDatabase = new HashMap<>(); // never iterated

    /** Returns the keys of the matching series in byte order, including those that have expired but still exist. */
    NavigableSet<String> find(Database db, LabelFilter filter) {
        return byDatabase.computeIfAbsent(db.index(), _ -> new LabelIndex(db)).find(filter);
    }

    @Override
    public void onChanged(Database db, byte[] key) {
        LabelIndex index = byDatabase.get(db.index());
        if (index == null) {
            return;
        }
        try {
            index.update(key, db.find(key));
        } catch (OutOfMemoryError _) {
            byDatabase.remove(db.index()); // The write has succeeded. The next query builds the index again, or fails.
        }
    }

    @Override
    public void onFlushed(Database db) {
        byDatabase.remove(db.index());
    }

    @Override
    public void onSwapped(Database first, Database second) {
        onFlushed(first);
        onFlushed(second);
    }

    @Override
    public void onLoaded() {
        byDatabase.clear();
    }
}
