package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.KeyspaceWriter;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.persistence.rdb.RdbWriter;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.store.KeyEntry;
import java.io.UncheckedIOException;

/**
 * Writes the users' data of an edge node as an RDB: without the site's library, the {@link ReservedKeys} and a
 * replication ID. Confined to the node's thread.
 */
public final class BackupWriter implements KeyspaceWriter {
    private final RdbWriter out;

    private BackupWriter(RdbWriter out) {
        this.out = out;
    }

    /** Starts a snapshot. {@code snapshots} must be idle. */
    public static void start(Engine engine, SnapshotWriter snapshots, RdbSink sink, SnapshotWriter.Callback onWritten) {
        NodeEnvironment env = engine.env();
        ServerProfile profile = env.config().profile();
        long nowMs = env.clock().nowMs();
        RdbWriter out = new RdbWriter(sink, profile.rdbDialect(), env.config(), env.memory(), nowMs);
        try {
            out.begin(RdbInfo.of(profile.version(), nowMs, 0).auxiliary());
            engine.dataset().libraries().clientSources().forEach(out::function);
            engine.dataset().databases().auxiliary().forEach(out::moduleAuxiliary);
        } catch (UncheckedIOException e) {
            onWritten.onWritten(e);
            return;
        }
        snapshots.start(SnapshotWriter.Task.BACKUP, new BackupWriter(out), onWritten);
    }

    @Override
    public void database(int index, long keys, long expires) {
        out.database(index, keys, expires);
    }

    @Override
    public void select(int index) {
        out.select(index);
    }

    @Override
    public void entry(KeyEntry entry) {
        if (!ReservedKeys.contains(entry.key())) {
            out.entry(entry);
        }
    }

    @Override
    public void end() {
        out.end();
    }

    @Override
    public long lengthBytes() {
        return out.lengthBytes();
    }
}
