package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.util.Bytes;

/** The keys that hold an edge node's own state. A backup omits them, and a restore leaves them alone. */
public final class ReservedKeys {
    /** Exists from the first change of a restore until all its writes are confirmed. */
    public static final String UNFINISHED_RESTORE = "clusterjar:unfinished-restore";

    /** The reason for refusing a backup while {@link #UNFINISHED_RESTORE} exists. */
    public static final String UNFINISHED_RESTORE_REASON = "a restore has not finished, so the data may be incomplete."
            + " Repeat the restore, or delete the key " + UNFINISHED_RESTORE + " to keep the data";

    private ReservedKeys() {}

    public static boolean contains(byte[] key) {
        return startsWith(key, EventKeys.PREFIX)
                || (key.length == UNFINISHED_RESTORE.length() && startsWith(key, UNFINISHED_RESTORE));
    }

    private static boolean startsWith(byte[] key, String prefix) {
        return Bytes.startsWith(key, 0, key.length, prefix);
    }

    public static boolean hasUnfinishedRestore(Keyspace keys) {
        return keys.db(0).find(Bytes.latin1(UNFINISHED_RESTORE)) != null;
    }
}
