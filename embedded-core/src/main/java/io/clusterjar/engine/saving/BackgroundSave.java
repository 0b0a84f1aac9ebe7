package io.clusterjar.engine.saving;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Engine;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.time.Timers;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * One {@code BGSAVE}. The {@link Child} writes a temporary file, which is then synced and renamed. The save takes at
 * least as long as {@code rdb-key-save-delay} would delay Redis' child process.
 */
final class BackgroundSave {
    private static final long MIN_DURATION_MS = 1;
    private static final long MICROS_PER_MILLI = 1000;

    private final Engine engine;
    private final Child child;
    private final Consumer<@Nullable Throwable> whenDone;
    private final long beganMs;
    private final long dirtyAtBegin;
    private final long keys;
    private final long durationMs;
    private final String fileName;
    private final Timers.Timer timer;
    private @Nullable SaveFile file;
    private @Nullable Throwable failure;
    private boolean timeIsOver;
    private boolean written;
    private boolean cancelled;

    /** Starts the save. Unless it is cancelled, {@code onDone} later receives null or the failure. */
    BackgroundSave(
            Engine engine,
            Child child,
            ServerConfig config,
            Disk disk,
            RdbInfo info,
            Consumer<@Nullable Throwable> whenDone) {
        this.engine = engine;
        this.child = child;
        this.whenDone = whenDone;
        fileName = config.text(ConfigKey.DBFILENAME);
        beganMs = engine.clock().nowMs();
        dirtyAtBegin = engine.stats().unsavedChanges;
        keys = engine.databases().size();
        durationMs = Math.max(
                MIN_DURATION_MS, delayMicros(config.number(ConfigKey.RDB_KEY_SAVE_DELAY), keys) / MICROS_PER_MILLI);
        timer = engine.timers().after(durationMs, () -> {
            timeIsOver = true;
            finishIfDone();
        });
        try {
            SaveFile saved = new SaveFile(config, disk, SaveFile.Kind.IN_BACKGROUND);
            file = saved;
            SteadyFile to = saved.steadily(child, config.flag(ConfigKey.RDB_SAVE_INCREMENTAL_FSYNC));
            child.begin(Child.Task.SAVE, info, to, thrown -> {
                if (thrown == null) {
                    to.syncLater(this::ended);
                } else {
                    ended(thrown);
                }
            });
        } catch (UncheckedIOException e) {
            written = true;
            failure = e; // reported after the delay, because in Redis the child starts before it can fail
        }
    }

    private void ended(@Nullable Throwable thrown) {
        written = true;
        failure = thrown;
        finishIfDone();
    }

    /** A negative delay means a fraction of a microsecond per key: -10 is a tenth. */
    private static long delayMicros(long delay, long keys) {
        return delay >= 0 ? delay * keys : keys / -delay;
    }

    private void finishIfDone() {
        if (!timeIsOver || !written) {
            return;
        }
        SaveFile saved = file;
        file = null;
        try {
            if (saved != null && failure == null) {
                saved.putInPlaceLater(this::tell);
                return;
            }
            if (saved != null) {
                saved.discard();
            }
        } catch (UncheckedIOException e) {
            failure = failure == null ? e : failure;
        }
        tell(failure);
    }

    private void tell(@Nullable Throwable thrown) {
        if (!cancelled) {
            whenDone.accept(thrown);
        }
    }

    /** Aborts the save and keeps the previous file. */
    void cancel() {
        cancelled = true;
        timer.cancel();
        timeIsOver = false;
        if (child.task() == Child.Task.SAVE) {
            child.cancel();
        }
        SaveFile saved = file;
        file = null;
        if (saved != null) {
            saved.discard();
        }
    }

    long seconds() {
        return Math.max(0, engine.clock().nowMs() - beganMs) / 1000;
    }

    String fileName() {
        return fileName;
    }

    long dirtyAtBegin() {
        return dirtyAtBegin;
    }

    long keys() {
        return keys;
    }

    /** Returns the number of keys written, limited to the progress that the configured delay allows. */
    long keysProcessed() {
        long written = child.task() == Child.Task.SAVE ? child.keysWritten() : keys;
        return Math.min(written, keys * Math.max(0, engine.clock().nowMs() - beganMs) / durationMs);
    }
}
