package io.clusterjar.engine.site.backup;

import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.persistence.rdb.BackupSpace;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.persistence.snapshot.IncrementalFsyncSink;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One attempt to write a {@link ResyncBackupFile} while the node serves clients. Confined to the node's thread.
 *
 * <p>Beyond {@link #MAX_FILES}, the new file replaces the smallest one that is at most twice as large, and has no writes
 * of the machine itself. The oldest and the largest file stay. Without such a file, the attempt fails.
 */
final class ResyncBackup {
    static final int MAX_FILES = 4;

    /** Has the prefix of the files of a full resync, which a node deletes at its start. */
    private static final String TEMPORARY = "temp-sync-before-resync.rdb";

    private static final long WAIT_MS = 50;

    private final Engine engine;
    private final SnapshotWriter snapshots;
    private final Disk disk;
    private final boolean withEvents;
    private final Consumer<@Nullable Throwable> onWritten;
    private final SnapshotWriter.Callback onSnapshotEnded = this::sync;
    private Disk.@Nullable Appender file;
    private @Nullable IncrementalFsyncSink sink;
    private long lengthBytes;
    private boolean discarded;

    /** Creates an attempt. {@code onWritten} receives null or a failure, and calls {@link #commit} or {@link #discard}. */
    ResyncBackup(
            Engine engine,
            SnapshotWriter snapshots,
            Disk disk,
            boolean withEvents,
            Consumer<@Nullable Throwable> onWritten) {
        this.engine = engine;
        this.snapshots = snapshots;
        this.disk = disk;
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
            var _ = selectReplaced(ResyncBackupFile.among(disk.list()), Long.MAX_VALUE); // fails early
            file = disk.createPrivate(TEMPORARY);
        } catch (UncheckedIOException e) {
            end(e);
            return;
        }
        sink = new IncrementalFsyncSink(snapshots, file, true);
        RdbSink limited = new BackupSpace(sink, disk::volume, RdbSpool.MAX_IN_MEMORY_BYTES);
        BackupWriter.start(engine, snapshots, limited, withEvents, onSnapshotEnded);
    }

    private void sync(@Nullable UncheckedIOException failure) {
        if (failure == null && file != null && sink != null) {
            lengthBytes = file.lengthBytes();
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
        List<String> replaced = selectReplaced(existing, lengthBytes);
        String name = ResyncBackupFile.nextName(existing, engine.env().clock().nowMs(), hasOwnWrites, events);
        disk.rename(TEMPORARY, name);
        for (String old : replaced) {
            disk.delete(old);
            engine.env().log().warning("Deleted " + old + ", because only " + MAX_FILES + " such backups are kept");
        }
        return name;
    }

    private List<String> selectReplaced(List<ResyncBackupFile> existing, long newBytes) {
        int surplus = existing.size() + 1 - MAX_FILES;
        if (surplus <= 0) {
            return List.of();
        }
        List<String> candidates = new ArrayList<>();
        long largestBytes = newBytes;
        for (ResyncBackupFile old : existing) {
            largestBytes = Math.max(largestBytes, lengthBytesOf(old.name()));
        }
        long limitBytes = Math.max(newBytes, Math.min(2 * newBytes, largestBytes - 1));
        for (ResyncBackupFile old : existing.subList(1, existing.size())) {
            if (!old.hasOwnWrites() && lengthBytesOf(old.name()) <= limitBytes) {
                candidates.add(old.name());
            }
        }
        if (candidates.size() < surplus) {
            throw Disk.failure("the directory already has " + existing.size() + " such backups. Move the files"
                    + " before-resync-* away");
        }
        candidates.sort(Comparator.comparingLong(this::lengthBytesOf));
        return candidates.subList(0, surplus);
    }

    private long lengthBytesOf(String name) {
        try (ByteSource source = disk.open(name)) {
            return source == null ? 0 : source.lengthBytes();
        }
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
    }

    private void closeFile() {
        if (file != null) {
            file.close();
        }
    }
}
