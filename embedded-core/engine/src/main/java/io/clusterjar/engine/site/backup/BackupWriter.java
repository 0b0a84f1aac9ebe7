package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.KeyspaceWriter;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.persistence.rdb.RdbWriter;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.profile.ServerProfile;
import io.clusterjar.engine.site.events.EventKeys;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;

/**
 * Writes the users' data of an edge node as an RDB: without the site's library, the {@link ReservedKeys} and a
 * replication ID. Confined to the node's thread.
 */
public final class BackupWriter implements KeyspaceWriter {
    private final RdbWriter out;
    private final boolean withEvents;

    private BackupWriter(RdbWriter out, boolean withEvents) {
        this.out = out;
        this.withEvents = withEvents;
    }

    /** Starts a snapshot. {@code snapshots} must be idle. */
    public static void start(Engine engine, SnapshotWriter snapshots, RdbSink sink, SnapshotWriter.Callback onWritten) {
        start(engine, snapshots, sink, false, onWritten);
    }

    /** Starts a snapshot that can include the queued events, for a node that is about to discard them. */
    static void start(
            Engine engine,
            SnapshotWriter snapshots,
            RdbSink sink,
            boolean withEvents,
            SnapshotWriter.Callback onWritten) {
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
        snapshots.start(SnapshotWriter.Task.BACKUP, new BackupWriter(out, withEvents), onWritten);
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
        byte[] key = entry.key();
        if (!ReservedKeys.contains(key) || (withEvents && Bytes.startsWith(key, 0, key.length, EventKeys.PREFIX))) {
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
