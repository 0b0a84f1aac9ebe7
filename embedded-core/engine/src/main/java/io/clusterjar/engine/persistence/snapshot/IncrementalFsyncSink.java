package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.port.disk.Disk;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A file sink for a {@link SnapshotWriter} that syncs periodically, as with {@code rdb-save-incremental-fsync}. This
 * avoids a large backlog of dirty pages, which would stall the node's other writes. The snapshot pauses during each
 * fsync.
 */
public final class IncrementalFsyncSink implements RdbSink {
    /** Redis uses 4 MB, but its fsync blocks only the child process. */
    private static final int SYNC_BYTES = 16 * 1024 * 1024;

    private final SnapshotWriter snapshotWriter;
    private final Disk.Appender file;
    private final boolean incrementalFsync;
    private long unsyncedBytes;
    private boolean syncing;
    private @Nullable Throwable failure;
    /** Runs when the current fsync completes. */
    private Runnable afterSync = () -> {};

    /** Creates a sink. Without {@code incrementalFsync}, the file is synced only by {@link #syncAsync}. */
    public IncrementalFsyncSink(SnapshotWriter snapshotWriter, Disk.Appender file, boolean incrementalFsync) {
        this.snapshotWriter = snapshotWriter;
        this.file = file;
        this.incrementalFsync = incrementalFsync;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        Throwable thrown = failure;
        if (thrown != null) {
            throw thrown instanceof UncheckedIOException known ? known : new IllegalStateException(thrown);
        }
        file.write(bytes, offset, length);
        unsyncedBytes += length;
        if (incrementalFsync && !syncing && unsyncedBytes >= SYNC_BYTES) {
            unsyncedBytes = 0;
            syncing = true;
            Runnable resume = snapshotWriter.pause();
            file.syncAsync(syncFailure -> {
                syncing = false;
                failure = syncFailure;
                resume.run();
                afterSync.run();
            });
        }
    }

    /** Syncs the completed file. {@code onDone} receives null or the failure, including that of an earlier fsync. */
    public void syncAsync(Consumer<@Nullable Throwable> onDone) {
        if (syncing) { // wait for its result, because the operating system reports a failure only once
            afterSync = () -> syncAsync(onDone);
        } else if (failure != null) {
            onDone.accept(failure);
        } else {
            file.syncAsync(onDone);
        }
    }
}
