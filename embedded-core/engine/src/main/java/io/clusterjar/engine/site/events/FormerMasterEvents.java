package io.clusterjar.engine.site.events;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.store.ListValue;
import io.clusterjar.engine.util.Bytes;

/**
 * The events that a machine without peers has queued before it became a replica. Its first full resync moves them to a
 * backup. Its list is then a copy of the master's, whose loss does not matter. Confined to the node's thread.
 */
public final class FormerMasterEvents {
    /** The file that a machine keeps beside the data that it has received as a replica. */
    public static final String SYNC_FILE = "last-sync";

    private final Engine engine;
    private boolean ownsList;

    public FormerMasterEvents(Engine engine, Disk disk) {
        this.engine = engine;
        ownsList = engine.env().config().text(ConfigKey.REPLICAOF).isEmpty()
                || !disk.list().contains(SYNC_FILE);
    }

    /** Returns the events that this replica has queued itself, and cannot deliver. */
    public long count() {
        return ownsList && engine.role().isReplica() ? size() : 0;
    }

    /** Returns the length of the list, whichever node has queued the events. */
    public long size() {
        KeyEntry entry = engine.dataset().database(0).find(Bytes.latin1(EventKeys.FIRST_KEY));
        return entry != null && entry.value() instanceof ListValue list ? list.size() : 0;
    }

    /** Called when the node has its master's data, or has become a master. */
    public void settle() {
        ownsList = !engine.role().isReplica();
    }
}
