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
 * Saves a node's data as a whole in {@code dbfilename}: at once, in the background, or when one of the {@code save}
 * points is reached; and loads them at the start. Keeps clients from writing when that fails, if it is wanted so.
 *
 * <p>There is no child process: see {@link Child}. The node's own thread only.
 */
public final class Saving implements Persistence {
    /** How often save points, which are in seconds, are looked at. */
    private static final long CHECK_EVERY_MS = 1000;
    /** After a failure, how long save points wait before they try again. */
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
    /** Whether data that came from a master are to be saved, which nobody has asked for. */
    private boolean owed;
    /** Whether what is in progress is only for that. */
    private boolean unasked;

    private long lastSaveSeconds;
    /** Since when save points count, by a clock that nobody sets. */
    private long restedSeconds;
    /** By the same clock. */
    private long lastTrySeconds;

    private long lastDurationSeconds = -1;
    private boolean lastFailed;
    private long saves;
    private long lastLoaded;
    private long lastExpired;

    /**
     * Saves the data of {@code engine} on {@code disk}.
     *
     * @param child writes what is saved in the background
     * @param loading whose progress {@code INFO} tells here
     * @param origin tells what history the data have now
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

    /** Calls {@code newListener} whenever all data were saved, with the name of the file. */
    public void whenSaved(Consumer<String> newListener) {
        whenSaved = newListener;
    }

    /** Begins to look at the save points. */
    public void start() {
        check = engine.timers().after(CHECK_EVERY_MS, checks);
    }

    /** Stops; a background save in progress is lost, as with its process. */
    public void close() {
        cancel();
        if (check != null) {
            check.cancel();
        }
    }

    /**
     * Begins to load the file into the empty databases.
     *
     * @param keepExpired whether keys are loaded whose time has come, as by a replica: its master deletes them, or has
     *     let them stay meanwhile
     * @param lines where operators read what is loaded
     * @return null when there is no file. When it turns out to be damaged, the node must not start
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
     * {@code DEBUG RELOAD}: goes through the file and back.
     *
     * @param save whether the data are saved first
     * @param flush whether they are removed before the file is loaded
     * @param merge whether what the file holds takes the place of what is there under the same name, rather than to be
     *     an error
     * @return false when the file holds a key that is there already, which ends a real server
     * @throws CommandError when saving failed, then nothing has changed; or when the file is damaged or missing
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

    /** {@code SAVE}: saves at once; false when that failed. */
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

    /** Begins to save in the background. */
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

    /** Begins to save in the background as soon as nothing is in the way. */
    public void schedule() {
        scheduled = true;
        engine.timers().after(0, this::beginIfScheduled);
    }

    /** Gives up a background save in progress. */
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

    /** Forgets the file and what was counted, for a node that begins anew. */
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

    /** Removes the file that would be loaded. */
    public void removeFile() {
        disk.delete(file());
    }

    // ---- what the engine asks and tells

    private void judgeWrites() {
        boolean refuses =
                lastFailed && config.flag(ConfigKey.STOP_WRITES_ON_BGSAVE_ERROR) && config.savePoints().length > 0;
        if (refuses != refusesWrites) {
            refusesWrites = refuses;
            engine.conditionsChanged();
        }
    }

    /** Whether clients may not write, for it could not be saved: {@code stop-writes-on-bgsave-error}. */
    public boolean refusesWrites() {
        return refusesWrites;
    }

    @Override
    public boolean flushedAll() {
        return saveIfWanted();
    }

    /**
     * Redis keeps the file that came from the master. Here the data are saved, where anything ever is, or the next
     * start would bring back those of before. A log begins anew by itself.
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

    /** Gives up a save in progress that nobody has asked for: somebody does now, and is to get his own. */
    void makeWay() {
        if (unasked) {
            cancel();
        }
    }

    /**
     * Saves at once when there are save points: after {@code FLUSHALL}, and when the node ends in order; but not data that
     * are half loaded. Whether that was done.
     */
    public boolean saveIfWanted() {
        cancel();
        return config.savePoints().length > 0 && !engine.isLoading() && trySave();
    }

    // ---- how it stands

    /** The section {@code Persistence} of {@code INFO}. */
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

    /** The end of the section, after what is told of the log. */
    public void writeProgress(InfoText out) {
        loading.writeProgress(out);
    }

    /** Whether a background save is in progress. */
    public boolean inProgress() {
        return background != null;
    }

    /** Whether all data are being written beside the node as an RDB, be it to save them or for replicas. */
    boolean childWrites() {
        return inProgress() || child.task() == Child.Task.SYNCHRONISATION;
    }

    /** What else the child is busy with, so that no save can begin; null when one can. */
    Child.@Nullable Task hindrance() {
        return child.task();
    }

    /** When the data were saved last, or the node began: seconds since the epoch. */
    public long lastSaveSeconds() {
        return lastSaveSeconds;
    }

    /** Whether the last save in the background failed, and none succeeded since. */
    public boolean lastFailed() {
        return lastFailed;
    }

    /** How many saves were asked for or due. */
    public long saves() {
        return saves;
    }

    /** How many keys were loaded at the start. */
    public long lastLoaded() {
        return lastLoaded;
    }

    // ---- within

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
                && !engine.isLoading() // or half of the data would take the place of what was saved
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
