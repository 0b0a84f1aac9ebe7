package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.admin.InfoText;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.CommandSource;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigListener;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.core.Persistence;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.RdbInfoSource;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.persistence.rdb.RdbSnapshots;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.util.SafeLog;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Manages a node's RDB file ({@code dbfilename}): foreground and background saves, save points and the start-up load.
 * It rejects writes after a failed save if so configured.
 *
 * <p>Background saves use a {@link SnapshotWriter} instead of a child process. Used by the node's thread only.
 */
public final class RdbPersistence implements Persistence, ConfigListener, SnapshotWriter.IdleListener, CommandSource {
    /** Interval between checks of the save points. */
    private static final long CHECK_INTERVAL_MS = 1000;
    /** Delay before a save point retries a failed save ({@code CONFIG_BGSAVE_RETRY_DELAY}). */
    private static final long RETRY_AFTER_SECONDS = 5;

    private static final String WRITE_ERROR = "Write error while saving DB to the disk: ";

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeRole role;
    private final NodeConditions conditions;
    private final SnapshotWriter snapshotWriter;
    private final SnapshotLoader snapshotLoader;
    private final ServerConfig config;
    private final Disk disk;
    private final RdbInfoSource rdbInfo;
    private final Runnable checkTask = new Runnable() {
        @Override
        public void run() {
            checkSavePoints();
        }
    };
    private @Nullable Consumer<String> saveListener;
    private Timers.@Nullable Timer checkTimer;
    private @Nullable BackgroundSave background;
    private boolean rejectsWrites;
    private boolean scheduled;
    /** True if data from a full resynchronisation still needs an implicit save. */
    private boolean implicitSavePending;
    /** True if the running save is only such an implicit save. */
    private boolean implicitSaveRunning;

    private long lastSaveSeconds;
    /** Monotonic time of the last successful save, from which save points count. */
    private long lastSaveMonotonicSeconds;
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
     * @param snapshotLoader provides the loading fields of {@code INFO}
     * @param rdbInfo supplies the current replication ID and offset
     */
    public RdbPersistence(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeRole role,
            NodeConditions conditions,
            SnapshotWriter snapshotWriter,
            SnapshotLoader snapshotLoader,
            Disk disk,
            RdbInfoSource rdbInfo) {
        this.snapshotWriter = snapshotWriter;
        this.snapshotLoader = snapshotLoader;
        this.rdbInfo = rdbInfo;
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.role = role;
        this.conditions = conditions;
        this.config = env.config();
        this.disk = disk;
        recordSaveTime();
        conditions.setCheck(CommandCheck.Stage.DISK, new SaveCheck(this, env.config()));
        snapshotWriter.onIdle(this);
        config.onChange(ConfigKey.SAVE, this);
        config.onChange(ConfigKey.STOP_WRITES_ON_BGSAVE_ERROR, this);
    }

    @Override
    public List<CommandGroup> createCommands(String family) {
        return List.of(new SaveCommands(this));
    }

    /** Sets the listener that receives the file name after each successful save. */
    public void onSaved(Consumer<String> newListener) {
        saveListener = newListener;
    }

    /** Starts checking the save points. */
    public void start() {
        checkTimer = env.timers().heartbeat().after(CHECK_INTERVAL_MS, checkTask);
    }

    /** Stops checking the save points and aborts a running background save. */
    public void close() {
        cancel();
        Timers.cancel(checkTimer);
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
    public @Nullable RdbFileLoad open(boolean keepExpired, Consumer<String> lines) {
        TempRdbFile.deleteLeftovers(disk);
        ByteSource saved = disk.open(file());
        return saved == null
                ? null
                : new RdbFileLoad(
                        disk.path() + "/" + file(),
                        saved,
                        loader(false, keepExpired),
                        env.memory(),
                        this::recordLoad,
                        new LoadingLog(lines, env.clock()));
    }

    /** Logs a warning if the node has started without keys from another source, although the RDB file has some. */
    public void warnIfIgnored() {
        if (dataset.databases().size() == 0) {
            IgnoredRdb.warn(env, disk);
        }
    }

    private void recordLoad(RdbLoader loader) {
        lastLoaded = loader.loaded();
        lastExpired = loader.expired().size();
    }

    private RdbLoader loader(boolean merging, boolean keepExpired) {
        return new RdbLoader(
                        dataset.databases(),
                        dataset.libraries(),
                        EncodingLimits.of(config),
                        env.clock().nowMs(),
                        keepExpired)
                .configure(config)
                .log(env.log())
                .replaceExisting(merging);
    }

    private boolean load(RdbLoader loader) {
        boolean found = RdbSnapshots.load(disk, file(), loader, env.memory());
        if (found) {
            recordLoad(loader);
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
            dataset.clear();
        }
        dataset.keyEvents().notifyLoad();
        RdbLoader loader = loader(merge, role.isReplica());
        try {
            if (load(loader)) {
                return true;
            }
        } catch (CorruptRdbException | UncheckedIOException e) {
            env.log().warning("Cannot reload the RDB file: " + e.getMessage());
            if (loader.hasDuplicateKey()) {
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

    /** Saves the data that the node starts with. {@code INFO} does not count that. Returns false on failure. */
    public boolean saveImported() {
        return trySave();
    }

    private boolean trySave() {
        dataset.history().onSaveStarted(false);
        TempRdbFile saved = null;
        try {
            saved = TempRdbFile.writeBlocking(env, dataset, disk, rdbInfo.rdbInfo());
            saved.sync();
            saved.commit();
        } catch (UncheckedIOException e) {
            env.log().warning(WRITE_ERROR + e.getMessage());
            if (saved != null) {
                saved.discard();
            }
            return false;
        }
        env.stats().unsavedChanges = 0;
        implicitSavePending = false;
        dataset.history().onSaved(false);
        onSaveSucceeded(file());
        return true;
    }

    public void startBackgroundSave() {
        scheduled = true;
        startPendingSave();
    }

    private void startPendingSave() {
        implicitSaveRunning = implicitSavePending && !scheduled;
        implicitSavePending = false;
        scheduled = false;
        saves++;
        lastTrySeconds = monotonicSeconds();
        env.log().progress("Background saving started");
        dataset.history().onSaveStarted(true);
        background =
                new BackgroundSave(env, dataset, snapshotWriter, disk, rdbInfo.rdbInfo(), this::onBackgroundSaveDone);
    }

    private void onBackgroundSaveDone(@Nullable Throwable failure) {
        BackgroundSave finished = background;
        boolean explicit = !implicitSaveRunning;
        background = null;
        implicitSaveRunning = false;
        if (finished == null) {
            return;
        }
        lastDurationSeconds = finished.seconds();
        if (failure == null) {
            env.stats().unsavedChanges = Math.max(0, env.stats().unsavedChanges - finished.dirtyAtStart());
            dataset.history().onSaved(true);
            onSaveSucceeded(finished.fileName());
            env.log().progress("Background saving terminated with success");
        } else {
            env.log().warning(WRITE_ERROR + failure.getMessage());
            env.log().fault("Background saving error");
            lastFailed |= explicit;
            updateWriteRejection();
            if (!explicit) {
                env.timers().after(RETRY_AFTER_SECONDS * 1000, this::retryImplicitSave);
            }
        }
    }

    private void onSaveSucceeded(String file) {
        env.log().progress("DB saved on disk");
        recordSaveTime();
        lastFailed = false;
        updateWriteRejection();
        if (saveListener != null) {
            saveListener.accept(file);
        }
    }

    /** Starts a background save as soon as possible. */
    public void schedule() {
        scheduled = true;
        env.timers().after(0, this::startIfScheduled);
    }

    /** Withdraws a scheduled save. Returns false if there was none. */
    boolean unschedule() {
        boolean wasScheduled = scheduled;
        scheduled = false;
        return wasScheduled;
    }

    boolean isSavingInBackground() {
        return background != null;
    }

    /** Aborts a running background save. */
    public void cancel() {
        BackgroundSave cancelled = background;
        background = null;
        implicitSavePending |= implicitSaveRunning;
        implicitSaveRunning = false;
        if (cancelled != null) {
            lastDurationSeconds = cancelled.seconds();
            cancelled.cancel();
        }
    }

    /** Stops, deletes the file and clears the statistics, for a node reset. */
    public void reset() {
        close();
        checkTimer = null;
        scheduled = false;
        implicitSavePending = false;
        removeFile();
        env.stats().unsavedChanges = 0;
        recordSaveTime();
        lastDurationSeconds = -1;
        lastFailed = false;
        saves = 0;
        lastLoaded = 0;
        lastExpired = 0;
        updateWriteRejection();
    }

    public void removeFile() {
        disk.delete(file());
    }

    @Override
    public void onConfigChanged(ConfigKey key) {
        updateWriteRejection();
    }

    private void updateWriteRejection() {
        boolean rejects =
                lastFailed && config.flag(ConfigKey.STOP_WRITES_ON_BGSAVE_ERROR) && config.savePoints().length > 0;
        if (rejects != rejectsWrites) {
            rejectsWrites = rejects;
            conditions.refresh();
        }
    }

    /** Returns true if {@code stop-writes-on-bgsave-error} currently rejects writes. */
    public boolean rejectsWrites() {
        return rejectsWrites;
    }

    @Override
    public boolean onFlushAll() {
        return saveIfConfigured();
    }

    /**
     * Schedules an implicit save after a full resynchronisation if the node uses an RDB file. Redis keeps the file that
     * it received; without this save, a restart would load the old data. An AOF is rewritten separately.
     */
    @Override
    public void onFullSync() {
        boolean usesRdb = config.savePoints().length > 0 || disk.list().contains(file());
        if (usesRdb && !config.flag(ConfigKey.APPENDONLY)) {
            implicitSavePending = true;
            env.timers().after(0, this::startIfScheduled);
        }
    }

    /**
     * Saves the data, because Redis sends its RDB file and keeps it. A node that loads an AOF instead has no use for
     * that file.
     */
    @Override
    public void onDiskSync(boolean isSmall) {
        boolean isDeleted = config.flag(ConfigKey.RDB_DEL_SYNC_FILES) && config.savePoints().length == 0;
        if (isDeleted || config.flag(ConfigKey.APPENDONLY) || config.edge().protectsData()) {
            return;
        }
        if (isSmall && canStart()) {
            save();
        } else {
            implicitSavePending = true; // it starts when the snapshot writer reports that it is idle
        }
    }

    private void retryImplicitSave() {
        if (role.isReplica()) {
            onFullSync();
        }
    }

    /** Aborts a running implicit save, so that an explicit one can start. */
    void cancelImplicitSave() {
        if (implicitSaveRunning) {
            cancel();
        }
    }

    /**
     * Saves synchronously if save points are configured and no load is in progress. Used after {@code FLUSHALL} and at
     * shutdown. Returns true if the data was saved.
     */
    public boolean saveIfConfigured() {
        cancel();
        return config.savePoints().length > 0 && !role.isLoading() && trySave();
    }

    /** Writes the RDB fields of {@code INFO persistence}. */
    public void writeInfo(InfoText out) {
        BackgroundSave running = background;
        long keys = running == null ? 0 : running.keys();
        long processed = running == null ? 0 : running.keysProcessed();
        snapshotLoader.writeState(out);
        out.add("current_cow_peak", 0)
                .add("current_cow_size", 0)
                .add("current_cow_size_age", 0)
                .add("current_fork_perc", keys == 0 ? 0.0 : 100.0 * processed / keys)
                .add("current_save_keys_processed", processed)
                .add("current_save_keys_total", keys)
                .add("rdb_changes_since_last_save", env.stats().unsavedChanges)
                .add("rdb_bgsave_in_progress", isWritingRdb() ? 1 : 0)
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
        snapshotLoader.writeProgress(out);
    }

    public boolean inProgress() {
        return background != null;
    }

    /** Returns true if an RDB is being written in the background, for a save or for replicas. */
    boolean isWritingRdb() {
        return inProgress() || snapshotWriter.task() == SnapshotWriter.Task.FULL_SYNC;
    }

    /** Returns the snapshot task that prevents a save from starting, or null. */
    SnapshotWriter.@Nullable Task blockingTask() {
        return snapshotWriter.task();
    }

    /** Returns the time of the last successful save, or of the node's start, in Unix seconds. */
    public long lastSaveSeconds() {
        return lastSaveSeconds;
    }

    /** Keeps {@code LASTSAVE} out of the future, because clients wait for it to grow. */
    public void onClockSetBack() {
        lastSaveSeconds = Math.min(lastSaveSeconds, env.clock().nowMs() / 1000);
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

    @Override
    public void onSnapshotWriterIdle() {
        startIfScheduled();
    }

    private void startIfScheduled() {
        if ((scheduled || implicitSavePending) && canStart()) {
            startPendingSave();
        }
    }

    private void checkSavePoints() {
        checkTimer = env.timers().heartbeat().after(CHECK_INTERVAL_MS, checkTask);
        try {
            if (canStart() && (scheduled || implicitSavePending || isDue())) {
                startPendingSave();
            }
        } catch (OutOfMemoryError e) {
            env.memory().await();
            SafeLog.log(env.log(), "Out of memory checking the save points; retrying", e);
        }
    }

    private boolean canStart() {
        return !inProgress()
                && snapshotWriter.task() == null
                && !role.isLoading() // or a partial data set would replace the saved file
                && !execution.isSuspended();
    }

    private boolean isDue() {
        return secondsUntilDue() < 0;
    }

    /** Returns the whole seconds that must still pass before a save point applies, or {@link Long#MAX_VALUE}. */
    private long secondsUntilDue() {
        long now = monotonicSeconds();
        long left = SavePoints.secondsLeft(config, env.stats().unsavedChanges, now - lastSaveMonotonicSeconds);
        return lastFailed ? Math.max(left, RETRY_AFTER_SECONDS - (now - lastTrySeconds)) : left;
    }

    /** Returns the time until the next save, as defined by {@link Skippable#idleForMs}. */
    public long idleForMs() {
        boolean busy = scheduled || implicitSavePending || inProgress() || snapshotWriter.task() != null;
        return busy ? Skippable.NOT_NOW : TimeUnit.SECONDS.toMillis(secondsUntilDue());
    }

    private String file() {
        return config.text(ConfigKey.DBFILENAME);
    }

    private void recordSaveTime() {
        lastSaveSeconds = env.clock().nowMs() / 1000;
        lastSaveMonotonicSeconds = monotonicSeconds();
    }

    private long monotonicSeconds() {
        return env.monotonicMs() / 1000;
    }
}
