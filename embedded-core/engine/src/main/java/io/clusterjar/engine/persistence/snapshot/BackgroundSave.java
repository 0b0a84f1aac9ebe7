package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.time.Timers;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One {@code BGSAVE}. The {@link SnapshotWriter} writes a temporary file, which is then synced and renamed. The save
 * takes at least as long as {@code rdb-key-save-delay} would delay Redis' child process.
 */
final class BackgroundSave {
    private static final long MIN_DURATION_MS = 1;
    private static final long MICROS_PER_MILLI = 1000;

    private final NodeEnvironment env;
    private final SnapshotWriter snapshotWriter;
    private final Consumer<@Nullable Throwable> onDone;
    private final long startMs;
    private final long dirtyAtStart;
    private final long keys;
    private final long durationMs;
    private final String fileName;
    private final Timers.Timer timer;
    private @Nullable TempRdbFile file;
    private @Nullable Throwable failure;
    private boolean delayElapsed;
    private boolean written;
    private boolean cancelled;

    /** Starts the save. Unless it is cancelled, {@code onDone} later receives null or the failure. */
    BackgroundSave(
            NodeEnvironment env,
            Dataset dataset,
            SnapshotWriter snapshotWriter,
            Disk disk,
            RdbInfo info,
            Consumer<@Nullable Throwable> onDone) {
        this.env = env;
        this.snapshotWriter = snapshotWriter;
        this.onDone = onDone;
        fileName = env.config().text(ConfigKey.DBFILENAME);
        startMs = env.clock().nowMs();
        dirtyAtStart = env.stats().unsavedChanges;
        keys = dataset.databases().size();
        durationMs = Math.max(
                MIN_DURATION_MS,
                delayMicros(env.config().number(ConfigKey.RDB_KEY_SAVE_DELAY), keys) / MICROS_PER_MILLI);
        timer = env.timers().after(durationMs, () -> {
            delayElapsed = true;
            finishIfDone();
        });
        try {
            TempRdbFile tempFile = new TempRdbFile(env.config(), disk, TempRdbFile.Kind.BACKGROUND);
            file = tempFile;
            IncrementalFsyncSink to =
                    tempFile.sink(snapshotWriter, env.config().flag(ConfigKey.RDB_SAVE_INCREMENTAL_FSYNC));
            snapshotWriter.start(SnapshotWriter.Task.SAVE, info, to, thrown -> {
                if (thrown == null) {
                    to.syncAsync(this::onWritten);
                } else {
                    onWritten(thrown);
                }
            });
        } catch (UncheckedIOException e) {
            written = true;
            failure = e; // reported after the delay, because in Redis the child starts before it can fail
        }
    }

    private void onWritten(@Nullable Throwable thrown) {
        written = true;
        failure = thrown;
        finishIfDone();
    }

    /** A negative delay means a fraction of a microsecond per key: -10 is a tenth. */
    private static long delayMicros(long delay, long keys) {
        return delay >= 0 ? delay * keys : keys / -delay;
    }

    private void finishIfDone() {
        if (!delayElapsed || !written) {
            return;
        }
        TempRdbFile tempFile = file;
        file = null;
        try {
            if (tempFile != null && failure == null) {
                tempFile.commitAsync(this::notifyDone);
                return;
            }
            if (tempFile != null) {
                tempFile.discard();
            }
        } catch (UncheckedIOException e) {
            failure = failure == null ? e : failure;
        }
        notifyDone(failure);
    }

    private void notifyDone(@Nullable Throwable thrown) {
        if (!cancelled) {
            onDone.accept(thrown);
        }
    }

    /** Aborts the save and keeps the previous file. */
    void cancel() {
        cancelled = true;
        timer.cancel();
        delayElapsed = false;
        if (snapshotWriter.task() == SnapshotWriter.Task.SAVE) {
            snapshotWriter.cancel();
        }
        TempRdbFile tempFile = file;
        file = null;
        if (tempFile != null) {
            tempFile.discard();
        }
    }

    long seconds() {
        return Math.max(0, env.clock().nowMs() - startMs) / 1000;
    }

    String fileName() {
        return fileName;
    }

    long dirtyAtStart() {
        return dirtyAtStart;
    }

    long keys() {
        return keys;
    }

    /** Returns the number of keys written, limited to the progress that the configured delay allows. */
    long keysProcessed() {
        long written = snapshotWriter.task() == SnapshotWriter.Task.SAVE ? snapshotWriter.keysWritten() : keys;
        return Math.min(written, keys * Math.max(0, env.clock().nowMs() - startMs) / durationMs);
    }
}
