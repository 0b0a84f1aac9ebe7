package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.persistence.snapshot.IncrementalFsyncSink;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.TemporarySpace;
import io.clusterjar.engine.site.space.ReplicaSpace;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to write a {@link ResyncBackupFile} while the node serves clients. Confined to the node's thread.
 */
final class ResyncBackup {

    /** Has the prefix of the files of a full resync, which a node deletes at its start. */
    private static final String TEMPORARY = "temp-sync-before-resync.rdb";

    private static final long WAIT_MS = 50;

    private final Engine engine;
    private final SnapshotWriter snapshots;
    private final Disk disk;
    private final ReplicaSpace space;
    private final ResyncCopies copies;
    private final boolean withEvents;
    private final Consumer<@Nullable Throwable> onWritten;
    private final SnapshotWriter.Callback onSnapshotEnded = this::sync;
    private Disk.@Nullable Appender file;
    private @Nullable IncrementalFsyncSink sink;
    private TemporarySpace taken = TemporarySpace.UNLIMITED;
    private boolean discarded;

    /** Creates an attempt. {@code onWritten} receives null or a failure, and calls {@link #commit} or {@link #discard}. */
    ResyncBackup(
            Engine engine,
            SnapshotWriter snapshots,
            Disk disk,
            ReplicaSpace space,
            ResyncCopies copies,
            boolean withEvents,
            Consumer<@Nullable Throwable> onWritten) {
        this.engine = engine;
        this.snapshots = snapshots;
        this.disk = disk;
        this.space = space;
        this.copies = copies;
        this.withEvents = withEvents;
        this.onWritten = onWritten;
    }

    /** Writes and fsyncs the temporary file, once no other snapshot or script runs. */
    void start() {
        if (discarded) {
            return;
        } else if (snapshots.task() != null || engine.execution().isSuspended()) {
            engine.env().timers().after(WAIT_MS, this::start);
            return;
        }
        try {
            copies.free(space.missingForBackup());
            file = disk.createPrivate(TEMPORARY);
        } catch (UncheckedIOException e) {
            end(e);
            return;
        }
        IncrementalFsyncSink to = new IncrementalFsyncSink(snapshots, file, true);
        sink = to;
        taken = space.forBackup();
        RdbSink limited = (bytes, offset, length) -> {
            taken.take(length);
            to.write(bytes, offset, length);
        };
        BackupWriter.start(engine, snapshots, limited, withEvents, onSnapshotEnded);
    }

    private void sync(@Nullable UncheckedIOException failure) {
        if (failure == null && file != null && sink != null) {

            sink.syncAsync(this::end);
        } else {
            end(failure);
        }
    }

    private void end(@Nullable Throwable failure) {
        engine.nestedCalls().runWhenIdle(() -> {
            if (!discarded) {
                onWritten.accept(failure);
            }
        });
    }

    /** Gives the file its name durably, and returns that name, or throws an {@link UncheckedIOException}. */
    String commit(boolean hasOwnWrites, long events) {
        closeFile();
        List<ResyncBackupFile> existing = ResyncBackupFile.among(disk.list());

        String name = ResyncBackupFile.nextName(existing, engine.env().clock().nowMs(), hasOwnWrites, events);
        disk.rename(TEMPORARY, name);
        taken.release();
        copies.limit();
        return name;
    }

    void discard() {
        discarded = true;
        if (snapshots.isWritingFor(onSnapshotEnded)) {
            snapshots.cancel();
        }
        if (file != null) {
            closeFile();
            disk.deleteTemporary(TEMPORARY);
        }
        taken.release();
    }

    private void closeFile() {
        if (file != null) {
            file.close();
        }
    }
}
