package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.rdb.BackupSpace;
import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.site.slots.SlotExporter;
import io.clusterjar.engine.site.slots.SlotRequest;
import java.io.UncheckedIOException;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * The snapshot of a transfer session. It is spooled as for a full resync, so a slow caller delays no AOF rewrite and
 * costs no memory. Confined to the node's thread.
 */
final class TransferSnapshot implements SnapshotWriter.Callback {
    /** Has the prefix of the files of a full resync, which a node deletes at its start. */
    private static final String FILE_NAME = "temp-sync-backup.rdb";

    private final SnapshotWriter snapshots;
    private final RdbSpool spool;
    private final BackupSpace sink;
    private @Nullable ByteSource source;
    private @Nullable UncheckedIOException failure;
    private boolean ended;

    TransferSnapshot(SnapshotWriter snapshots, Disk disk) {
        this.snapshots = snapshots;
        spool = new RdbSpool(disk, FILE_NAME);
        sink = new BackupSpace(spool, disk::volume, RdbSpool.MAX_IN_MEMORY_BYTES);
    }

    void start(Engine engine) {
        BackupWriter.start(engine, snapshots, sink, this);
    }

    @Override
    public void onWritten(@Nullable UncheckedIOException thrown) {
        failure = thrown;
        ended = true;
    }

    /** Returns the length, or -1 while the snapshot is being written. */
    long lengthBytes() {
        if (failure != null) {
            throw failure;
        } else if (!ended && !snapshots.isWritingFor(this)) {
            throw new CommandError(SlotRequest.REPEAT + " The snapshot has been cancelled");
        }
        return ended ? spool.lengthBytes() : -1;
    }

    /** Returns the next chunk, which is empty at the end. */
    byte[] read() {
        if (lengthBytes() < 0) {
            throw new CommandError("ERR The snapshot is not complete");
        } else if (source == null) {
            source = spool.open();
        }
        byte[] chunk = new byte[(int) Math.min(SlotExporter.CHUNK_BYTES, spool.lengthBytes())];
        return Arrays.copyOf(chunk, Math.max(0, source.read(chunk, 0, chunk.length)));
    }

    void close() {
        if (snapshots.isWritingFor(this)) {
            snapshots.cancel();
        }
        if (source != null) {
            source.close();
        }
        spool.close();
    }
}
