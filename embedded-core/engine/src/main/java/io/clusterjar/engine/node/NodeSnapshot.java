package io.clusterjar.engine.node;

import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.site.backup.BackupWriter;
import io.clusterjar.engine.site.backup.ReservedKeys;

/**
 * A point-in-time RDB that a node writes to a caller's sink while it serves clients. The RDB has no replication ID, so a
 * server that loads it never continues the history of this node. Used at a safepoint.
 */
public final class NodeSnapshot {
    private final Engine engine;
    private final SnapshotWriter writer;
    private final RdbSink sink;
    private final SnapshotWriter.Callback onWritten;

    /** Creates a snapshot that has not started. The node's thread calls {@code sink} and {@code onWritten}. */
    NodeSnapshot(Engine engine, SnapshotWriter writer, RdbSink sink, SnapshotWriter.Callback onWritten) {
        this.engine = engine;
        this.writer = writer;
        this.sink = sink;
        this.onWritten = onWritten;
    }

    /** Returns the reason why the data must not become a backup, or an empty string. */
    public String refusal() {
        return ReservedKeys.hasUnfinishedRestore(engine.dataset().databases())
                ? ReservedKeys.UNFINISHED_RESTORE_REASON
                : "";
    }

    /** Starts the snapshot. Returns false, without any effect, during a load, a paused script or another snapshot. */
    public boolean tryStart() {
        if (writer.task() != null
                || engine.execution().isSuspended()
                || engine.role().isLoading()) {
            return false;
        }
        BackupWriter.start(engine, writer, sink, onWritten);
        return true;
    }

    /** Returns true if the snapshot is in progress. The callback is not called if the node stops or is reset. */
    public boolean isRunning() {
        return writer.isWritingFor(onWritten);
    }

    /** Returns the number of keys written by this snapshot, or by the one that it waits for. */
    public long keysWritten() {
        return writer.keysWritten();
    }

    /** Aborts the snapshot if it is in progress. */
    public void cancel() {
        if (isRunning()) {
            writer.cancel();
        }
    }
}
