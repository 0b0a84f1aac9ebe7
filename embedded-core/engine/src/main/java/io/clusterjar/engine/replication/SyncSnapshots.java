package io.clusterjar.engine.replication;

import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbSnapshots;
import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.TemporarySpace;
import io.clusterjar.engine.store.Keyspace;
import java.io.UncheckedIOException;

/** The RDB metadata and temporary storage for full resyncs. */
final class SyncSnapshots {
    private static final String FILE_PREFIX = "temp-sync-";
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final Replication replication;
    private final Disk disk;
    private long spoolCount;

    SyncSnapshots(NodeEnvironment env, Dataset dataset, Replication replication, Disk disk) {
        this.env = env;
        this.dataset = dataset;
        this.replication = replication;
        this.disk = disk;
    }

    RdbSpool newSpool() {
        return newSpool(replication.space().forSentSnapshot());
    }

    RdbSpool newSpool(TemporarySpace space) {
        return new RdbSpool(disk, FILE_PREFIX + ++spoolCount + ".rdb", space);
    }

    /** Deletes temporary files left by a process that ended during a full resync. */
    void deleteTempFiles() {
        for (String name : disk.list()) {
            if (name.startsWith(FILE_PREFIX)) {
                disk.deleteTemporary(name);
            }
        }
    }

    /** Returns the metadata for a snapshot taken now. */
    RdbInfo info() {
        return new RdbInfo(
                replication.config().profile().version(),
                replication.wallMs(),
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
        RdbSpool spool = newSpool();
        try {
            RdbSnapshots.write(
                    new Keyspace(1, 0, false),
                    dataset.libraries().sources(),
                    info(),
                    replication.config(),
                    env.memory(),
                    spool);
            return spool;
        } catch (UncheckedIOException e) {
            spool.close();
            throw e;
        }
    }
}
