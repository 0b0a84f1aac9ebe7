package io.clusterjar.engine.saving;

import io.clusterjar.base.Warnings;
import io.clusterjar.command.CommandError;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Check;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.Persistence;
import io.clusterjar.engine.server.InfoText;
import io.clusterjar.persistence.CorruptRdb;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.RdbLoader;
import io.clusterjar.persistence.Snapshot;
import io.clusterjar.persistence.Source;
import io.clusterjar.store.EncodingLimits;
import io.clusterjar.time.Timers;
import java.io.UncheckedIOException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages a node's RDB file ({@code dbfilename}): foreground and background saves, save points and the start-up load.
 * It rejects writes after a failed save if so configured.
 *
 * <p>Background saves use a {@link Child} instead of a child process. Used by the node's thread only.
 */
public final class Saving implements Persistence {
    /** Interval between checks of the save points. */
    private static final long CHECK_EVERY_MS = 1000;
    /** Delay before a save point retries a failed save ({@code CONFIG_BGSAVE_RETRY_DELAY}). */
    private static final long RETRY_AFTER_SECONDS = 5;

    private static final String WRITE_ERROR = "Write error while saving DB to the disk: ";

    private final Engine engine;
    private final Child child;
    private final Loading loading;
    private final ServerConfig config;
    private final Disk disk;
    private final Supplier<RdbInfo> origin;
    private final Runnable checks = this::check;
    private Consumer<String> whenSaved = file -> {};
    private Timers.@Nullable Timer check;
    private @Nullable BackgroundSave background;
    private boolean refusesWrites;
    private boolean scheduled;
    /** True if data from a full resynchronisation still needs an implicit save. */
    private boolean owed;
    /** True if the running save is only such an implicit save. */
    private boolean unasked;

    private long lastSaveSeconds;
    /** Monotonic time of the last successful save, from which save points count. */
    private long restedSeconds;
    /** Monotonic time of the last background save attempt. */
    private long lastTrySeconds;

    private long lastDurationSeconds = -1;
    private boolean lastFailed;
    private long saves;
    private long lastLoaded;
    private long lastExpired;

    /**
     * Creates the RDB persistence of a node.
     *
     * @param loading provides the loading fields of {@code INFO}
     * @param origin supplies the current replication ID and offset
     */
    public Saving(
            Engine engine, Child child, Loading loading, ServerConfig config, Disk disk, Supplier<RdbInfo> origin) {
        this.child = child;
        this.loading = loading;
        this.origin = origin;
        this.engine = engine;
        this.config = config;
        this.disk = disk;
        noteSave();
        engine.check(Check.Stage.DISK, new SaveCheck(this));
        child.whenFree(this::beginIfScheduled);
        config.onChange(ConfigKey.SAVE, this::judgeWrites);
        config.onChange(ConfigKey.STOP_WRITES_ON_BGSAVE_ERROR, this::judgeWrites);
    }

    /** Sets the listener that receives the file name after each successful save. */
    public void whenSaved(Consumer<String> newListener) {
        whenSaved = newListener;
    }

    /** Starts checking the save points. */
    public void start() {
        check = engine.timers().after(CHECK_EVERY_MS, checks);
    }

    /** Stops checking the save points and aborts a running background save. */
    public void close() {
        cancel();
        if (check != null) {
            check.cancel();
        }
    }

    /**
     * Opens the RDB file for loading into the empty databases. The node must not start if the file proves to be
     * damaged.
     *
     * @param keepExpired true to load expired keys too, as on a replica, whose master deletes them or may have extended
     *     their TTL
     * @param lines receives progress messages
     * @return null if there is no file
     */
    public @Nullable SavedFile open(boolean keepExpired, Consumer<String> lines) {
        SaveFile.removeRemains(disk);
        Source saved = disk.open(file());
        return saved == null
                ? null
                : new SavedFile(
                        disk.path() + "/" + file(),
                        saved,
                        loader(false, keepExpired),
                        engine.memory(),
                        this::note,
                        new LoadingLog(lines, engine.clock()));
    }

    private void note(RdbLoader loader) {
        lastLoaded = loader.loaded();
        lastExpired = loader.expired().size();
    }

    private RdbLoader loader(boolean merging, boolean keepExpired) {
        return new RdbLoader(
                        engine.databases(),
                        engine.libraries(),
                        EncodingLimits.of(config),
                        engine.clock().nowMs(),
                        keepExpired)
                .by(config)
                .replaces(merging);
    }

    private boolean load(RdbLoader loader) {
        boolean found = Snapshot.load(disk, file(), loader, engine.memory());
        if (found) {
            note(loader);
        }
        return found;
    }

    /**
     * Implements {@code DEBUG RELOAD}.
     *
     * @param save true to save first
     * @param flush true to flush the data before loading
     * @param merge true to let loaded keys replace existing ones instead of failing
     * @return false if the file contains an existing key, which terminates redis-server
     * @throws CommandError if saving fails, in which case nothing has changed, or if the file is damaged or missing
     */
    public boolean reload(boolean save, boolean flush, boolean merge) {
        if (save && !trySave()) {
            throw new CommandError("ERR");
        }
        if (flush) {
            engine.clear();
        }
        RdbLoader loader = loader(merge, engine.isReplica());
        try {
            if (load(loader)) {
                return true;
            }
        } catch (CorruptRdb | UncheckedIOException e) {
            engine.log().warning("Cannot reload the RDB file: " + e.getMessage());
            if (loader.conflicts()) {
                return false;
            }
        }
        throw new CommandError("ERR Error trying to load the RDB dump, check server logs.");
    }

    /** Saves synchronously, as {@code SAVE} does. Returns false on failure. */
    public boolean save() {
        saves++;
        return trySave();
    }

    private boolean trySave() {
        SaveFile saved = null;
        try {
            saved = SaveFile.writeAtOnce(engine, config, disk, origin.get());
            saved.sync();
            saved.putInPlace();
        } catch (UncheckedIOException e) {
            engine.log().warning(WRITE_ERROR + e.getMessage());
            if (saved != null) {
                saved.discard();
            }
            return false;
        }
        engine.stats().unsavedChanges = 0;
        owed = false;
        succeeded(file());
        return true;
    }

    public void begin() {
        scheduled = true;
        beginWhatIsDue();
    }

    private void beginWhatIsDue() {
        unasked = owed && !scheduled;
        owed = false;
        scheduled = false;
        saves++;
        lastTrySeconds = steadySeconds();
        engine.log().progress("Background saving started");
        background = new BackgroundSave(engine, child, config, disk, origin.get(), this::ended);
    }

    private void ended(@Nullable Throwable failure) {
        BackgroundSave ended = background;
        boolean asked = !unasked;
        background = null;
        unasked = false;
        if (ended == null) {
            return;
        }
        lastDurationSeconds = ended.seconds();
        if (failure == null) {
            engine.stats().unsavedChanges = Math.max(0, engine.stats().unsavedChanges - ended.dirtyAtBegin());
            succeeded(ended.fileName());
            engine.log().progress("Background saving terminated with success");
        } else {
            engine.log().warning(WRITE_ERROR + failure.getMessage());
            engine.log().fault("Background saving error");
            lastFailed |= asked;
            judgeWrites();
            if (!asked) {
                engine.timers().after(RETRY_AFTER_SECONDS * 1000, this::oweAgain);
            }
        }
    }

    private void succeeded(String file) {
        engine.log().progress("DB saved on disk");
        noteSave();
        lastFailed = false;
        judgeWrites();
        whenSaved.accept(file);
    }

    /** Starts a background save as soon as possible. */
    public void schedule() {
        scheduled = true;
        engine.timers().after(0, this::beginIfScheduled);
    }

    /** Aborts a running background save. */
    public void cancel() {
        BackgroundSave cancelled = background;
        background = null;
        owed |= unasked;
        unasked = false;
        if (cancelled != null) {
            lastDurationSeconds = cancelled.seconds();
            cancelled.cancel();
        }
    }

    /** Stops, deletes the file and clears the statistics, for a node reset. */
    public void beginAnew() {
        close();
        check = null;
        scheduled = false;
        owed = false;
        removeFile();
        engine.stats().unsavedChanges = 0;
        noteSave();
        lastDurationSeconds = -1;
        lastFailed = false;
        saves = 0;
        lastLoaded = 0;
        lastExpired = 0;
        judgeWrites();
    }

    public void removeFile() {
        disk.delete(file());
    }


    private void judgeWrites() {
        boolean refuses =
                lastFailed && config.flag(ConfigKey.STOP_WRITES_ON_BGSAVE_ERROR) && config.savePoints().length > 0;
        if (refuses != refusesWrites) {
            refusesWrites = refuses;
            engine.conditionsChanged();
        }
    }

    /** Returns true if {@code stop-writes-on-bgsave-error} currently rejects writes. */
    public boolean refusesWrites() {
        return refusesWrites;
    }

    @Override
    public boolean flushedAll() {
        return saveIfWanted();
    }

    /**
     * Schedules an implicit save after a full resynchronisation if the node uses an RDB file. Redis keeps the file that
     * it received; without this save, a restart would load the old data. An AOF is rewritten separately.
     */
    @Override
    public void dataReceived() {
        boolean wanted = config.savePoints().length > 0 || disk.list().contains(file());
        if (wanted && !config.flag(ConfigKey.APPENDONLY)) {
            owed = true;
            engine.timers().after(0, this::beginIfScheduled);
        }
    }

    private void oweAgain() {
        if (engine.isReplica()) {
            dataReceived();
        }
    }

    /** Aborts a running implicit save, so that an explicit one can start. */
    void makeWay() {
        if (unasked) {
            cancel();
        }
    }

    /**
     * Saves synchronously if save points are configured and no load is in progress. Used after {@code FLUSHALL} and at
     * shutdown. Returns true if the data was saved.
     */
    public boolean saveIfWanted() {
        cancel();
        return config.savePoints().length > 0 && !engine.isLoading() && trySave();
    }


    /** Writes the RDB fields of {@code INFO persistence}. */
    public void writeInfo(InfoText out) {
        BackgroundSave running = background;
        long keys = running == null ? 0 : running.keys();
        long processed = running == null ? 0 : running.keysProcessed();
        loading.writeState(out);
        out.add("current_cow_peak", 0)
                .add("current_cow_size", 0)
                .add("current_cow_size_age", 0)
                .add("current_fork_perc", keys == 0 ? 0.0 : 100.0 * processed / keys)
                .add("current_save_keys_processed", processed)
                .add("current_save_keys_total", keys)
                .add("rdb_changes_since_last_save", engine.stats().unsavedChanges)
                .add("rdb_bgsave_in_progress", childWrites() ? 1 : 0)
                .add("rdb_last_save_time", lastSaveSeconds)
                .add("rdb_last_bgsave_status", lastFailed ? "err" : "ok")
                .add("rdb_last_bgsave_time_sec", lastDurationSeconds)
                .add("rdb_current_bgsave_time_sec", running == null ? -1 : running.seconds())
                .add("rdb_saves", saves)
                .add("rdb_last_cow_size", 0)
                .add("rdb_last_load_keys_expired", lastExpired)
                .add("rdb_last_load_keys_loaded", lastLoaded);
    }

    /** Writes the loading progress, which follows the AOF fields. */
    public void writeProgress(InfoText out) {
        loading.writeProgress(out);
    }

    public boolean inProgress() {
        return background != null;
    }

    /** Returns true if an RDB is being written in the background, for a save or for replicas. */
    boolean childWrites() {
        return inProgress() || child.task() == Child.Task.SYNCHRONISATION;
    }

    /** Returns the snapshot task that prevents a save from starting, or null. */
    Child.@Nullable Task hindrance() {
        return child.task();
    }

    /** Returns the time of the last successful save, or of the node's start, in Unix seconds. */
    public long lastSaveSeconds() {
        return lastSaveSeconds;
    }

    /** Returns true if the last background save failed and no save has succeeded since. */
    public boolean lastFailed() {
        return lastFailed;
    }

    /** Returns the number of saves started ({@code rdb_saves}). */
    public long saves() {
        return saves;
    }

    /** Returns the number of keys that the last load of the file added. */
    public long lastLoaded() {
        return lastLoaded;
    }


    private void beginIfScheduled() {
        if ((scheduled || owed) && mayBegin()) {
            beginWhatIsDue();
        }
    }

    private void check() {
        check = engine.timers().after(CHECK_EVERY_MS, checks);
        try {
            if (mayBegin() && (scheduled || owed || isDue())) {
                beginWhatIsDue();
            }
        } catch (OutOfMemoryError e) {
            engine.memory().await();
            Warnings.log(engine.log(), "Out of memory checking the save points; retrying", e);
        }
    }

    private boolean mayBegin() {
        return !inProgress()
                && child.task() == null
                && !engine.isLoading() // or a partial data set would replace the saved file
                && !engine.innerCalls().isSuspended();
    }

    private boolean isDue() {
        long now = steadySeconds();
        if (lastFailed && now - lastTrySeconds <= RETRY_AFTER_SECONDS) {
            return false;
        }
        long[] points = config.savePoints();
        for (int i = 0; i + 1 < points.length; i += 2) {
            if (engine.stats().unsavedChanges >= points[i + 1] && now - restedSeconds > points[i]) {
                return true;
            }
        }
        return false;
    }

    private String file() {
        return config.text(ConfigKey.DBFILENAME);
    }

    private void noteSave() {
        lastSaveSeconds = engine.clock().nowMs() / 1000;
        restedSeconds = steadySeconds();
    }

    private long steadySeconds() {
        return engine.monotonicMs() / 1000;
    }
}
