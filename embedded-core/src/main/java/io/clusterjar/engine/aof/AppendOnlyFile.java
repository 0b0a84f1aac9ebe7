package io.clusterjar.engine.aof;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ConfigRefused;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Caller;
import io.clusterjar.engine.Check;
import io.clusterjar.engine.Connection;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.Feed;
import io.clusterjar.engine.Load;
import io.clusterjar.engine.saving.Child;
import io.clusterjar.engine.saving.Saving;
import io.clusterjar.engine.server.InfoText;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.protocol.Args;
import io.clusterjar.time.Timers;
import java.io.UncheckedIOException;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's AOF. It is loaded at start-up, written at the end of each event-loop iteration, and rewritten in the
 * background on request or when it has grown. On a replica it records the master's stream.
 *
 * <p>A rewrite starts a new incremental file at the instant of the new base's snapshot. Once the base is durable, the
 * two replace all earlier files. Enabling {@code appendonly} at run time starts with a rewrite, and the AOF is valid
 * only after it. Confined to the node's thread.
 */
public final class AppendOnlyFile implements Feed {
    private static final long DISK_WARNING_INTERVAL_MS = 10_000;
    private static final long CHECK_EVERY_MS = 1000;

    private enum State {
        OFF,
        /** The first base is being written, so there is no loadable AOF yet. */
        BEGINS,
        ON
    }

    private final Engine engine;
    private final Child child;
    private final ServerConfig config;
    private final Disk disk;
    private final Saving saving;
    private final AofFiles files;
    private final AofWriter writer;
    private final Runnable whenLasting;
    private final RewriteLimits limits = new RewriteLimits();
    private final Runnable checks = this::check;
    private State state = State.OFF;
    private boolean started;
    private @Nullable AofBase base;
    private boolean scheduled;
    private boolean lastFailed;
    private long nextDiskWarningMs = Long.MIN_VALUE;
    private long lastSeconds = -1;
    private long rewrites;
    /** The total length of the files that precede the open one. */
    private long closedBytes;
    /** The total length after the last rewrite. */
    private long rewrittenBytes;

    private @Nullable RdbInfo origin;
    private Timers.@Nullable Timer check;

    /**
     * Creates the AOF of {@code engine} and registers its command and write check.
     *
     * @param child writes the base files
     * @param saving the RDB saves, which never run concurrently with a rewrite
     * @param whenLasting runs when {@link #lastingOffset} changes
     */
    public AppendOnlyFile(Engine engine, Child child, Saving saving, Disk disk, Runnable whenLasting) {
        this.engine = engine;
        this.config = engine.config();
        this.child = child;
        this.saving = saving;
        this.disk = disk;
        this.whenLasting = whenLasting;
        files = new AofFiles(disk, config);
        writer = new AofWriter(engine, disk, () -> rewrites() || othersWrite(), whenLasting);
        engine.addFeed(this);
        engine.add(new AofCommands(this));
        engine.check(Check.Stage.LOG, new AofCheck(this));
        child.whenFree(this::rewriteIfScheduled);
        config.onChange(ConfigKey.APPENDONLY, this::switched);
    }

    // ---- lifecycle

    /**
     * Starts loading the AOF if it is enabled. It is opened for writing when loading completes.
     *
     * @param lines receives progress messages
     * @return null if the AOF is disabled; otherwise, as in Redis, no RDB must be loaded
     * @throws CorruptAof if the AOF is corrupt, now or during loading; no file is changed and the node must not start
     * @throws UncheckedIOException on a disk error
     */
    public @Nullable Load start(Consumer<String> lines) {
        started = true;
        if (!config.flag(ConfigKey.APPENDONLY)) {
            return null;
        }
        files.findToLoad();
        return new Opening(null, lines);
    }

    /**
     * Starts loading the commands after {@code from}, on top of data that was restored up to that position.
     *
     * @return null, without any effect, if the AOF no longer contains that position
     * @throws CorruptAof as for {@link #start}
     */
    public @Nullable Load resume(Position from, Consumer<String> lines) {
        files.find();
        boolean reaches = files.manifest().increments().stream()
                .anyMatch(part -> part.name().equals(from.file()) && files.lengthBytes(part) >= from.offsetBytes());
        if (!reaches) {
            return null;
        }
        started = true;
        return new Opening(from, lines);
    }

    /** Returns true if nothing has been appended after {@code position}. */
    public boolean endsAt(Position place) {
        AofManifest.Part newest = files.manifest().newestIncrement();
        return newest.name().equals(place.file()) && files.lengthBytes(newest) == place.offsetBytes();
    }

    /** Returns true if the manifest still lists that incremental file. */
    public boolean has(String increment) {
        return files.manifest().increments().stream()
                .anyMatch(part -> part.name().equals(increment));
    }

    /**
     * Creates a new AOF, if enabled, from data that is already in memory.
     *
     * @throws UncheckedIOException if that fails, so that the node does not silently run without persistence
     */
    public void startAnew() {
        started = true;
        if (config.flag(ConfigKey.APPENDONLY) && !begin()) {
            throw Disk.failure("Cannot create the append only file in " + disk.path());
        }
    }

    /** Returns true if the AOF is on or its first base is being written. */
    public boolean isKept() {
        return state != State.OFF;
    }

    /** Returns the position of the next command, or null if the AOF is off or cannot be written. */
    public @Nullable Position position() {
        long offsetBytes = state == State.ON ? writer.pauseAt() : AofWriter.NOWHERE;
        return offsetBytes == AofWriter.NOWHERE
                ? null
                : new Position(files.manifest().newestIncrement().name(), offsetBytes);
    }

    /**
     * Returns the name of the newest incremental file on disk, or empty if there is no loadable AOF. The name changes
     * with every rewrite.
     */
    public String newestPart() {
        AofFiles found = new AofFiles(disk, config);
        try {
            found.find();
        } catch (CorruptAof e) {
            return "";
        }
        return found.manifest().increments().isEmpty()
                ? ""
                : found.manifest().newestIncrement().name();
    }

    /** Returns the total length of the base and incremental files, or 0 if the AOF is off. */
    public long lengthBytes() {
        return state == State.ON ? currentBytes() : 0;
    }

    /** Loads the files, then opens the last one for writing. */
    private final class Opening implements Load {
        private final AofLoader loader;

        Opening(@Nullable Position from, Consumer<String> lines) {
            files.removeTemporary();
            loader = new AofLoader(engine, files, from, lines);
        }

        @Override
        public boolean load(long bytes) {
            boolean all = loader.load(bytes);
            if (all) {
                open(loader);
            }
            return all;
        }

        @Override
        public long totalBytes() {
            return loader.totalBytes();
        }

        @Override
        public long loadedBytes() {
            return loader.loadedBytes();
        }

        @Override
        public long entries() {
            return loader.entries();
        }

        @Override
        public void close() {
            loader.close();
        }
    }

    private void open(AofLoader loader) {
        closedBytes = 0;
        rewrittenBytes = 0;
        origin = loader.origin();
        if (loader.foundAny()) {
            rewrittenBytes = loader.baseBytes();
            closedBytes = loader.totalBytes();
        } else {
            AofBase first = new AofBase(engine, child, files);
            first.writeAtOnce(); // the data set is empty
            closedBytes = first.close();
            rewrittenBytes = closedBytes;
            files.putBaseInPlace(first.isRdb(), false, 0);
        }
        Disk.Appender increment = files.openIncrement();
        writer.open(increment, increment.lengthBytes());
        closedBytes -= increment.lengthBytes();
        files.removeHistory();
        state = State.ON;
        watch();
    }

    private void watch() {
        if (check == null) {
            check = engine.timers().after(CHECK_EVERY_MS, checks);
        }
    }

    /**
     * Writes a pending first base synchronously before shutdown, unless the data is only partly loaded. Otherwise a
     * restart would load the state from before the AOF was enabled.
     */
    public void writeFirstBase() {
        if (mayEnd() || engine.isLoading()) {
            return;
        }
        cancelRewriting();
        scheduled = false;
        AofBase first = new AofBase(engine, child, files);
        try {
            writer.close();
            writer.open(files.beginApart(), 0);
            first.writeAtOnce();
        } catch (UncheckedIOException e) {
            failed(e);
            return;
        }
        written(first, null);
    }

    /**
     * Writes and fsyncs everything before shutdown, and records the replication state. A node that is still loading
     * does not know that state and leaves the existing record in place.
     */
    public void makeLast(RdbInfo origin) {
        writer.makeLast(engine.isLoading() ? "" : EndMark.of(origin));
    }

    /** Returns the replication state found in the AOF at start-up, or null. */
    public @Nullable RdbInfo origin() {
        return origin;
    }

    /** Writes, fsyncs and closes the AOF. */
    public void close() {
        stop();
        started = false;
    }

    private void stop() {
        state = State.OFF;
        scheduled = false;
        cancelRewriting();
        writer.makeLast();
        writer.close();
        if (check != null) {
            check.cancel();
            check = null;
        }
        engine.conditionsChanged();
        whenLasting.run(); // unblocks WAITAOF clients with an error
    }

    /** Closes the AOF and deletes all its files, when the node is reset. */
    public void beginAnew() {
        close();
        writer.closeRetired();
        files.removeAll();
        origin = null;
        lastFailed = false;
        lastSeconds = -1;
        rewrites = 0;
        limits.succeeded();
    }

    private void switched() {
        if (!started) {
            return;
        }
        boolean wanted = config.flag(ConfigKey.APPENDONLY);
        if (!wanted && state != State.OFF) {
            stop();
        } else if (wanted && state == State.OFF && !begin()) {
            throw new ConfigRefused("Unable to turn on AOF. Check server logs.");
        }
    }

    /** Turns the AOF on for existing data. Returns false on failure. */
    private boolean begin() {
        cancelRewriting(); // a rewrite requested while the AOF was off has no incremental file
        try {
            files.find();
        } catch (CorruptAof | UncheckedIOException e) {
            engine.log().warning("Cannot enable the AOF: " + e.getMessage());
            return false;
        }
        state = State.BEGINS;
        watch();
        if (!mayRewrite()) {
            schedule();
        } else if (!rewrite()) {
            state = State.OFF;
            scheduled = false;
            return false;
        }
        return true;
    }

    /** Implements {@code DEBUG LOADAOF}. Returns false if the AOF is missing or corrupt. */
    public boolean reload() {
        writer.makeLast();
        engine.clear();
        AofFiles found = new AofFiles(disk, config);
        try {
            found.findToLoad();
            try (AofLoader loader = new AofLoader(engine, found, null, line -> {})) {
                loader.load(Long.MAX_VALUE);
                return loader.foundAny();
            }
        } catch (CorruptAof | UncheckedIOException e) {
            engine.log().warning("Cannot load the AOF: " + e.getMessage());
        }
        return false;
    }

    // ---- engine callbacks

    @Override
    public int kind() {
        return Feed.LOG;
    }

    @Override
    public boolean isIdle() {
        return !writer.isOpen() && !saving.refusesWrites();
    }

    @Override
    public void feed(int database, Args words) {
        String failure = saving.refusesWrites()
                ? "the last background save failed"
                : writer.trouble().why();
        if (failure != null && engine.isReplica() && !isForAClient()) {
            applyDespite(failure);
        }
        if (writer.isOpen()) {
            writer.append(database, words);
        }
    }

    /** Stops a replica that cannot persist a write, unless {@code replica-ignore-disk-write-errors} is set. */
    private void applyDespite(String failure) {
        if (!config.flag(ConfigKey.REPLICA_IGNORE_DISK_WRITE_ERRORS)) {
            throw Disk.failure("Replica was unable to write command to disk: " + failure);
        }
        if (engine.monotonicMs() >= nextDiskWarningMs) {
            nextDiskWarningMs = engine.monotonicMs() + DISK_WARNING_INTERVAL_MS;
            engine.log().warning("Replica is applying a command even though it is unable to write to disk.");
        }
    }

    /**
     * Returns true if a client caused the write. On a replica, a read such as {@code PFCOUNT} can update a cached
     * value.
     */
    private boolean isForAClient() {
        Connection asking = engine.running();
        return asking != null && asking.kind() != Caller.Kind.MASTER && asking.kind() != Caller.Kind.NODE;
    }

    /** Stops appending to an AOF that has missed a write, and schedules a rewrite after this iteration. */
    @Override
    public void lostTrack() {
        if (state != State.OFF) {
            cancelRewriting();
            writer.close();
            state = State.BEGINS;
            schedule();
        }
    }

    @Override
    public void endOfTurn() {
        writer.flush();
    }

    /** Applies the fsync policy synchronously, for a caller that gets its reply before the iteration ends. */
    public void keepPromise() {
        writer.keepPromise();
    }

    /**
     * Returns a condition that becomes true when the writes so far satisfy the fsync policy, or null if they already
     * do. It must be evaluated between iterations.
     */
    public @Nullable BooleanSupplier promise() {
        return writer.promise();
    }

    // ---- rewriting

    public boolean rewrites() {
        return base != null;
    }

    /**
     * Returns true if a rewrite can start now. Inside a transaction or script it cannot: the base would contain some of
     * the writes, and the incremental file all of them again.
     */
    boolean mayRewrite() {
        Connection running = engine.running();
        return !rewrites()
                && !othersWrite()
                && !engine.isLoading()
                && !engine.innerCalls().isSuspended()
                && (running == null || !running.session().inTransaction());
    }

    private boolean othersWrite() {
        return child.task() != null || saving.inProgress();
    }

    /** Schedules a rewrite for the earliest opportunity, and clears the backoff from earlier failures. */
    void schedule() {
        scheduled = true;
        limits.succeeded();
        engine.timers().after(0, this::rewriteIfScheduled);
        watch();
    }

    private void rewriteIfScheduled() {
        if (scheduled && mayRewrite() && !limits.hold(engine.monotonicMs())) {
            rewrite();
        }
    }

    /** Starts a rewrite. Returns false if it cannot be started. */
    boolean rewrite() {
        scheduled = false;
        if (state == State.ON && !writer.finish()) {
            failed(Disk.failure("cannot fsync the previous AOF file"));
            return false;
        }
        try {
            if (state == State.OFF) {
                files.find(); // the manifest is unread, or may have changed since it was read
            } else if (state == State.BEGINS) {
                writer.close();
                writer.open(files.beginApart(), 0);
            } else {
                closedBytes += writer.open(files.beginIncrement(), 0);
            }
        } catch (CorruptAof | UncheckedIOException e) {
            failed(e);
            return false;
        }
        rewrites++;
        engine.log().progress("Background append only file rewriting started");
        AofBase begun = new AofBase(engine, child, files);
        base = begun;
        begun.write(failure -> {
            if (base == begun) {
                written(begun, failure);
            }
        });
        return true;
    }

    private void written(AofBase written, @Nullable Throwable failure) {
        lastSeconds = written.seconds();
        if (failure != null) {
            written.discard();
            base = null;
            failed(failure);
            return;
        }
        long baseBytes = written.close();
        base = null;
        try {
            files.putBaseInPlace(written.isRdb(), state == State.BEGINS, state == State.OFF ? 0 : 1);
        } catch (UncheckedIOException e) {
            failed(e);
            return;
        }
        writer.baseEnded(true);
        try {
            files.removeHistory();
        } catch (UncheckedIOException e) {
            engine.log().warning("Cannot remove the old AOF files after the rewrite: " + e.getMessage());
        }
        engine.log().progress("Background AOF rewrite terminated with success");
        engine.log().progress("Background AOF rewrite finished successfully");
        closedBytes = baseBytes;
        rewrittenBytes = baseBytes + writer.writtenBytes();
        lastFailed = false;
        limits.succeeded();
        if (state == State.BEGINS) {
            state = State.ON;
            whenLasting.run();
        }
    }

    private void failed(Throwable failure) {
        engine.log().warning("Background AOF rewrite terminated with error: " + failure.getMessage());
        lastFailed = true;
        limits.failed(engine.monotonicMs());
        writer.baseEnded(false);
        if (state == State.BEGINS) {
            writer.close(); // the incremental file is useless without a base
            scheduled = true;
        }
    }

    private void cancelRewriting() {
        AofBase cancelled = base;
        base = null;
        if (cancelled != null) {
            lastSeconds = cancelled.seconds();
            cancelled.discard();
            writer.baseEnded(false);
        }
    }

    private void check() {
        check = null;
        if (state != State.OFF || scheduled) {
            watch();
        }
        rewriteIfScheduled();
        if (isTooLong()) {
            writer.prepareToFinish(() -> {
                if (isTooLong()) {
                    rewrite();
                }
            });
        }
    }

    private boolean isTooLong() {
        return state == State.ON && mayRewrite() && hasGrown() && !limits.hold(engine.monotonicMs());
    }

    private boolean hasGrown() {
        long percent = config.number(ConfigKey.AUTO_AOF_REWRITE_PERCENTAGE);
        long bytes = currentBytes();
        return percent > 0
                && bytes > config.number(ConfigKey.AUTO_AOF_REWRITE_MIN_SIZE)
                && bytes * 100 / Math.max(1, rewrittenBytes) - 100 >= percent;
    }

    private long currentBytes() {
        return closedBytes + writer.writtenBytes();
    }

    // ---- status

    /** Returns the disk error that blocks writes, or null. */
    @Nullable
    String failure() {
        return state == State.OFF ? null : writer.trouble().why();
    }

    /** Returns the replication offset up to which all writes are fsynced, or -1 if the AOF is off. */
    public long lastingOffset() {
        return state == State.ON ? writer.lastingOffset() : -1;
    }

    /** Returns false while the first base is being written, when a shutdown would lose data. */
    public boolean mayEnd() {
        return state != State.BEGINS;
    }

    /** Writes the {@code Persistence} section of {@code INFO}. */
    public void writeInfo(InfoText out) {
        AofBase running = base;
        saving.writeInfo(out);
        out.add("aof_enabled", state == State.OFF ? 0 : 1)
                .add("aof_rewrite_in_progress", running == null ? 0 : 1)
                .add("aof_rewrite_scheduled", scheduled ? 1 : 0)
                .add("aof_last_rewrite_time_sec", lastSeconds)
                .add("aof_current_rewrite_time_sec", running == null ? -1 : running.seconds())
                .add("aof_last_bgrewrite_status", lastFailed ? "err" : "ok")
                .add("aof_rewrites", rewrites)
                .add("aof_rewrites_consecutive_failures", limits.failures())
                .add("aof_last_write_status", writer.trouble().why() != null ? "err" : "ok")
                .add("aof_last_cow_size", 0)
                .add("module_fork_in_progress", 0)
                .add("module_fork_last_cow_size", 0);
        if (state != State.OFF || config.flag(ConfigKey.APPENDONLY)) { // also while the AOF is being loaded
            out.add("aof_current_size", currentBytes())
                    .add("aof_base_size", rewrittenBytes)
                    .add("aof_pending_rewrite", scheduled ? 1 : 0)
                    .add("aof_buffer_length", writer.bufferedBytes())
                    .add("aof_pending_bio_fsync", writer.pendingSyncs())
                    .add("aof_delayed_fsync", writer.delayedSyncs());
        }
        saving.writeProgress(out);
    }
}
