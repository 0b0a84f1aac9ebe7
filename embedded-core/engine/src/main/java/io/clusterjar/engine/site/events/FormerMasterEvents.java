package io.clusterjar.engine.site.events;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.util.Bytes;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The events that a machine without peers has queued before it became a replica. Its first full resync deletes them.
 * After a resync, its list is a copy of the master's, whose loss does not matter. Confined to the node's thread.
 */
public final class FormerMasterEvents {
    /** The file that a machine keeps beside the data that it has received as a replica. */
    public static final String SYNC_FILE = "last-sync";

    private final Engine engine;
    private boolean ownsList;
    private long countBeforeLoad;
    private byte @Nullable [] newestBeforeLoad;

    public FormerMasterEvents(Engine engine, Disk disk) {
        this.engine = engine;
        ownsList = engine.env().config().text(ConfigKey.REPLICAOF).isEmpty()
                || !disk.list().contains(SYNC_FILE);
    }

    /** Returns the events that this replica has queued itself, and cannot deliver. */
    public long count() {
        ListValue list = list();
        return list != null && ownsList && engine.role().isReplica() ? list.size() : 0;
    }

    public void beforeSnapshotLoad() {
        ListValue list = list();
        if (list != null && ownsList) {
            countBeforeLoad = list.size();
            newestBeforeLoad = list.get(list.size() - 1);
        }
    }

    /** Called when the node has its master's data, or has become a master. A list with the newest event has lost none. */
    public void settle() {
        ListValue list = list();
        if (countBeforeLoad > 0 && (list == null || list.forEachWhile(it -> !Arrays.equals(it, newestBeforeLoad)))) {
            engine.env().config().lostEvents().add(countBeforeLoad, "A full resync");
        }
        countBeforeLoad = 0;
        newestBeforeLoad = null;
        ownsList = !engine.role().isReplica();
    }

    private @Nullable ListValue list() {
        KeyEntry entry = engine.dataset().database(0).find(Bytes.latin1(EventKeys.FIRST_KEY));
        return entry != null && entry.value() instanceof ListValue list ? list : null;
    }
}
