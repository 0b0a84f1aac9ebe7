package io.clusterjar.engine.replication;

import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbSnapshots;
import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.store.Keyspace;
import java.io.UncheckedIOException;

/** The RDB metadata and temporary storage for full resyncs. */
final class SyncSnapshots {
    private static final String FILE_PREFIX = "temp-sync-";
    private final Replication replication;
    private final Disk disk;
    private long spoolCount;

    SyncSnapshots(Replication replication, Disk disk) {
        this.replication = replication;
        this.disk = disk;
    }

    RdbSpool newSpool() {
        return new RdbSpool(disk, FILE_PREFIX + ++spoolCount + ".rdb");
    }

    /** Deletes temporary files left by a process that ended during a full resync. */
    void deleteTempFiles() {
        for (String name : disk.list()) {
            if (name.startsWith(FILE_PREFIX)) {
                disk.delete(name);
            }
        }
    }

    /** Returns the metadata for a snapshot taken now. */
    RdbInfo info() {
        return new RdbInfo(
                replication.config().profile().version(),
                replication.nowMs(),
                0,
                replication.streamDb(),
                replication.replState().id(),
                replication.offset(),
                false);
    }

    /**
     * Writes an RDB that contains only the function libraries, for {@code rdb-filter-only}.
     *
     * @throws UncheckedIOException if it cannot be stored
     */
    RdbSpool writeFunctions() {
        Engine engine = replication.engine();
        RdbSpool spool = newSpool();
        try {
            RdbSnapshots.write(
                    new Keyspace(1, 0, false),
                    engine.libraries().sources(),
                    info(),
                    replication.config(),
                    engine.memory(),
                    spool);
            return spool;
        } catch (UncheckedIOException e) {
            spool.close();
            throw e;
        }
    }
}
