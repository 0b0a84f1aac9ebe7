package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.admin.InfoSection;
import io.clusterjar.engine.admin.InfoText;
import io.clusterjar.engine.command.CommandGroup;
import io.clusterjar.engine.command.CommandSource;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigListener;
import io.clusterjar.engine.config.InvalidConfigException;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.CallListeners;
import io.clusterjar.engine.core.Caller;
import io.clusterjar.engine.core.Clients;
import io.clusterjar.engine.core.CommandCheck;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.DatasetLoader;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.FsyncListener;
import io.clusterjar.engine.core.InProcessCalls;
import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.core.PropagationSink;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.snapshot.RdbPersistence;
import io.clusterjar.engine.persistence.snapshot.SnapshotWriter;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.EarlierDiskException;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A node's AOF. It is loaded at start-up, written at the end of each event-loop iteration, and rewritten in the
 * background on request or when it has grown. On a replica it records the master's stream.
 *
 * <p>{@link AofRewriter} performs the rewrites that this class schedules. Enabling {@code appendonly} at run time starts with a rewrite, and the AOF is valid
 * only after it. Confined to the node's thread.
 */
public final class AppendOnlyFile
        implements PropagationSink, ConfigListener, SnapshotWriter.IdleListener, CommandSource, InfoSection {
    private static final long DISK_WARNING_INTERVAL_MS = 10_000;
    private static final long CHECK_INTERVAL_MS = 1000;

    /** Beyond this, the writes that wait for the next incremental file make the node's thread create it. */
    private static final int MAX_HELD_BYTES = 4 << 20;

    enum State {
        OFF,
        /** The first base is being written, so there is no loadable AOF yet. */
        WAIT_REWRITE,
        /** A full resync has emptied the memory of a site's copy. The files keep the previous data and its stamp. */
        WAIT_DATA,
        ON
    }

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeRole role;
    private final NodeConditions conditions;
    private final InProcessCalls inProcessCalls;
    private final SnapshotWriter snapshotWriter;
    private final ServerConfig config;
    private final Disk disk;
    private final RdbPersistence saving;
    private final AofFiles files;
    private final AofFormat format;
    private final AofWriter writer;
    private final AofSyncer syncer;
    private final AofRewriter rewriter;
    private final FsyncListener onFsynced;
    private final RewriteBackoff backoff = new RewriteBackoff();

    private State state = State.OFF;
    private boolean started;
    private RewritePolicy policy = RewritePolicy.REDIS;

    private boolean scheduled;
    private boolean lastFailed;
    private long nextDiskWarningMs = Long.MIN_VALUE;
    /** The total length of the files that precede the open one. */
    private long closedBytes;
    /** The total length after the last rewrite. */
    private long rewrittenBytes;

    private long baseBytes;

    private @Nullable RdbInfo replicationInfo;

    private Timers.@Nullable Timer check;

    /**
     * Creates the AOF of {@code engine} and registers its command and write check.
     *
     * @param snapshotWriter writes the base files
     * @param saving the RDB saves, which never run concurrently with a rewrite
     * @param onFsynced runs when {@link #fsyncedOffset} changes
     */
    public AppendOnlyFile(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeRole role,
            NodeConditions conditions,
            CommandTable commands,
            CallListeners callListeners,
            Clients clients,
            InProcessCalls inProcessCalls,
            SnapshotWriter snapshotWriter,
            RdbPersistence saving,
            Disk disk,
            AofFormat format,
            FsyncListener onFsynced) {
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.role = role;
        this.conditions = conditions;
        this.inProcessCalls = inProcessCalls;
        this.config = env.config();
        this.snapshotWriter = snapshotWriter;
        this.saving = saving;
        this.disk = disk;
        this.onFsynced = onFsynced;
        this.format = format;
        files = new AofFiles(disk, config, format);
        writer = new AofWriter(
                env,
                role,
                new AofErrors(env, conditions, execution.pauses(), format),
                callListeners,
                clients,
                files,
                this,
                onFsynced);
        syncer = writer.syncer();
        rewriter = new AofRewriter(env, dataset, snapshotWriter, files, format, writer, this);
        dataset.propagation().add(this);
        commands.addOnFirstUse(this, "server");
        conditions.setCheck(CommandCheck.Stage.AOF, new AofCheck(this, writer, format));
        snapshotWriter.onIdle(this);
        config.onChange(ConfigKey.APPENDONLY, this);
    }

    @Override
    public List<CommandGroup> createCommands(String family) {
        return List.of(new AofCommands(this));
    }

    // ---- lifecycle

    /**
     * Starts loading the AOF if it is enabled. It is opened for writing when loading completes.
     *
     * @param logger receives progress messages
     * @return null if the AOF is disabled; otherwise, as in Redis, no RDB must be loaded
     * @throws CorruptAofException if the AOF is corrupt, now or during loading; no file is changed and the node must
     *     not start
     * @throws UncheckedIOException on a disk error
     */
    public @Nullable DatasetLoader start(Consumer<String> logger) {
        started = true;
        if (!config.flag(ConfigKey.APPENDONLY)) {
            return null;
        }
        files.readManifestAndUpgrade();
        return new StartupLoad(null, logger);
    }

    /**
     * Starts loading the commands after {@code from}, on top of data that was restored up to that position.
     *
     * @return null, without any effect, if the AOF no longer contains that position
     * @throws CorruptAofException as for {@link #start}
     */
    public @Nullable DatasetLoader resume(AofPosition from, Consumer<String> logger) {
        files.readManifest();
        boolean containsPosition = files.manifest().increments().stream()
                .anyMatch(part -> part.name().equals(from.file()) && files.lengthBytes(part) >= from.offsetBytes());
        if (!containsPosition) {
            return null;
        }
        started = true;
        return new StartupLoad(from, logger);
    }

    /** Returns true if nothing has been appended after {@code position}. */
    public boolean endsAt(AofPosition position) {
        AofManifest.Part newest = files.manifest().newestIncrement();
        return newest.name().equals(position.file()) && files.lengthBytes(newest) == position.offsetBytes();
    }

    /** Returns true if the manifest still lists that incremental file. */
    public boolean hasIncrement(String increment) {
        return files.manifest().increments().stream()
                .anyMatch(part -> part.name().equals(increment));
    }

    /**
     * Creates a new AOF, if enabled, from data that is already in memory.
     *
     * @throws UncheckedIOException if that fails, so that the node does not silently run without persistence
     */
    public void startFromMemory() {
        started = true;
        if (config.flag(ConfigKey.APPENDONLY) && !enable()) {
            throw EarlierDiskException.exit("Cannot create the append only file in " + disk.path());
        }
    }

    /** Returns true if the AOF is on or its first base is being written. */
    public boolean isEnabled() {
        return state != State.OFF;
    }

    /** Returns the position of the next command, or null if the AOF is off or cannot be written. */
    public @Nullable AofPosition position() {
        rewriter.finishSwitch();
        long offsetBytes = state == State.ON ? writer.markPosition() : AofWriter.NO_POSITION;
        return offsetBytes == AofWriter.NO_POSITION
                ? null
                : new AofPosition(files.manifest().newestIncrement().name(), offsetBytes);
    }

    /**
     * Returns the name of the newest incremental file on disk, or empty if there is no loadable AOF. The name changes
     * with every rewrite.
     */
    public String newestIncrementName() {
        AofFiles found = new AofFiles(disk, config);
        try {
            found.readManifest();
        } catch (CorruptAofException _) {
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
    private final class StartupLoad implements DatasetLoader {
        private final AofLoader loader;

        StartupLoad(@Nullable AofPosition from, Consumer<String> logger) {
            files.removeTemporary();
            loader = new AofLoader(env, env.memory(), dataset, inProcessCalls, files, from, logger);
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
        replicationInfo = loader.replicationInfo();
        if (loader.foundAny()) {
            rewrittenBytes = loader.baseBytes();
            closedBytes = loader.totalBytes();
        } else {
            AofBaseWriter first = new AofBaseWriter(env, dataset, snapshotWriter, files);
            first.writeBlocking(); // the data set is empty
            closedBytes = first.close();
            rewrittenBytes = closedBytes;
            files.installBase(first.isRdb(), false, 0);
        }

        baseBytes = rewrittenBytes;
        int increments = files.manifest().increments().size();
        writer.open(openIncrement());
        closedBytes -= files.manifest().increments().size() == increments ? writer.writtenBytes() : 0;
        files.removeHistory();
        state = State.ON;
        scheduleCheck();
    }

    /** A machine without peers must start on a full disk, also if its AOF has no file with checksums yet. */
    private Disk.Appender openIncrement() {
        try {
            return files.openIncrement();
        } catch (UncheckedIOException e) {
            if (!format.hasChecksums()
                    || format.hasPosition()
                    || files.manifest().increments().isEmpty()) {
                throw e;
            }
            Disk.Appender unchecked = files.openNewest();
            env.log().warning("The AOF has no checksums until the next start or rewrite: " + e.getMessage());
            return unchecked;
        }
    }

    private void scheduleCheck() {
        if (check == null) {
            check = env.timers().heartbeat().after(CHECK_INTERVAL_MS, this::check);
        }
    }

    /**
     * Writes a pending first base synchronously before shutdown, unless the data is only partly loaded. Otherwise a
     * restart would load the state from before the AOF was enabled.
     */
    public void writeFirstBase() {
        rewriter.finishChange();
        if (canShutDown() || role.isLoading()) {
            return;
        }
        rewriter.cancel();
        scheduled = false;
        rewriter.writeFirstBase();
    }

    /**
     * Writes and fsyncs everything before shutdown, and records the replication state. A node that is still loading
     * does not know that state and leaves the existing record in place.
     */
    public void flushAndSync(RdbInfo replicationInfo) {
        rewriter.finishChange();
        writer.flushAndSync(role.isLoading() ? "" : AofReplicationMark.format(replicationInfo));
        recordWritten(role.replicationOffset());
    }

    /** Returns the replication state found in the AOF at start-up, or null. */
    public @Nullable RdbInfo replicationInfo() {
        return replicationInfo;
    }

    /** Writes, fsyncs and closes the AOF. */
    public void close() {
        stop();
        started = false;
    }

    private void stop() {
        rewriter.finishChange();
        boolean wasOn = state == State.ON;
        state = State.OFF;
        scheduled = false;
        rewriter.cancel();
        writer.flushAndSync();
        if (wasOn && writer.bufferedBytes() == 0) {
            dataset.history().onAofWritten(role.replicationOffset());
        }
        writer.close();
        if (check != null) {
            check.cancel();
            check = null;
        }
        conditions.refresh();
        onFsynced.onAofFsynced(); // unblocks WAITAOF clients with an error
    }

    /** Closes the AOF and deletes all its files, when the node is reset. */
    public void reset() {
        close();
        syncer.closeRetired();
        files.removeAll();
        replicationInfo = null;
        format.reset();
        lastFailed = false;
        rewriter.resetStatistics();
        backoff.reset();
    }

    @Override
    public void onConfigChanged(ConfigKey key) {
        onAppendOnlyChanged();
    }

    private void onAppendOnlyChanged() {
        if (!started) {
            return;
        }
        boolean enabled = config.flag(ConfigKey.APPENDONLY);
        if (!enabled && state != State.OFF) {
            stop();
        } else if (enabled && state == State.OFF && !enable()) {
            throw new InvalidConfigException("Unable to turn on AOF. Check server logs.");
        }
    }

    /** Turns the AOF on for existing data. Returns false on failure. */
    private boolean enable() {
        rewriter.cancel(); // a rewrite requested while the AOF was off has no incremental file
        try {
            files.readManifest();
        } catch (CorruptAofException | UncheckedIOException e) {
            env.log().warning("Cannot enable the AOF: " + e.getMessage());
            return false;
        }
        state = State.WAIT_REWRITE;
        scheduleCheck();
        if (!canRewrite()) {
            scheduleRewrite();
        } else if (!rewrite()) {
            state = State.OFF;
            scheduled = false;
            return false;
        }
        return true;
    }

    /** Implements {@code DEBUG LOADAOF}. Returns false if the AOF is missing or corrupt. */
    public boolean reload() {
        return reload(env.memory());
    }

    /** Like {@link #reload()}, within another memory budget. */
    public boolean reload(Memory memory) {
        rewriter.finishChange();
        writer.flushAndSync();
        dataset.clear();
        AofFiles found = new AofFiles(disk, config, format);
        try {
            found.readManifestAndUpgrade();
            try (AofLoader loader = new AofLoader(env, memory, dataset, inProcessCalls, found, null, _ -> {})) {
                loader.load(Long.MAX_VALUE);
                return loader.foundAny();
            }
        } catch (CorruptAofException | UncheckedIOException e) {
            env.log().warning("Cannot load the AOF: " + e.getMessage());
        }
        return false;
    }

    /** Removes the changes that were not propagated from the memory. Returns false if the files lack other writes. */
    public boolean discardUnpropagated() {
        rewriter.finishNow(); // its snapshot precedes those changes
        writer.flushAndSync();
        // The data has fitted before, and the budget still counts it.
        return state == State.ON && writer.bufferedBytes() == 0 && reload(Memory.UNLIMITED);
    }

    // ---- engine callbacks

    @Override
    public int kind() {
        return PropagationSink.AOF;
    }

    @Override
    public boolean isIdle() {
        return !writer.isOpen() && !saving.rejectsWrites();
    }

    @Override
    public void feed(int database, Args args) {
        String failure = saving.rejectsWrites()
                ? "the last background save failed"
                : writer.errors().current();
        if (failure != null && role.isReplica() && !isClientCommand()) {
            checkReplicaDiskError(failure);
        }
        if (writer.isOpen()) {
            writer.append(database, args);
        }
    }

    /** Stops a replica that cannot persist a write, unless {@code replica-ignore-disk-write-errors} is set. */
    private void checkReplicaDiskError(String failure) {
        if (!config.flag(ConfigKey.REPLICA_IGNORE_DISK_WRITE_ERRORS)) {
            throw EarlierDiskException.exit("Replica was unable to write command to disk: " + failure);
        }
        if (env.monotonicMs() >= nextDiskWarningMs) {
            nextDiskWarningMs = env.monotonicMs() + DISK_WARNING_INTERVAL_MS;
            env.log().warning("Replica is applying a command even though it is unable to write to disk.");
        }
    }

    /**
     * Returns true if a client caused the write. On a replica, a read such as {@code PFCOUNT} can update a cached
     * value.
     */
    private boolean isClientCommand() {
        Connection caller = execution.running();
        return caller != null && caller.kind() != Caller.Kind.MASTER && caller.kind() != Caller.Kind.NODE;
    }

    @Override
    public void onDataDiscarded() {
        if (state != State.OFF && format.hasPosition()) {
            rewriter.finishChange();
            writer.close();
            rewriter.cancel();
            scheduled = false;
            state = State.WAIT_DATA;
        }
    }

    /** Stops appending to an AOF that has missed a write, and schedules a rewrite after this iteration. */
    @Override
    public void onUnpropagatedChange() {
        if (state != State.OFF) {
            rewriter.cancel();
            writer.close();
            state = State.WAIT_REWRITE;
            scheduleRewrite();
        }
    }

    @Override
    public void endIteration() {
        if (syncer.isAlways() || writer.bufferedBytes() > MAX_HELD_BYTES) {
            rewriter.finishSwitch();
        }
        writer.flush();
        if (policy.onFlushed()) {
            env.timers().after(0, this::rewriteIfDue);
        }
        recordWritten(syncer.fsyncedOffset());
    }

    private void recordWritten(long fsyncedOffset) {
        if (state == State.ON && writer.bufferedBytes() == 0) {
            dataset.history().onAofWritten(fsyncedOffset);
        }
    }

    /** Applies the fsync policy synchronously, for a caller that gets its reply before the iteration ends. */
    public void ensureDurable() {
        if (syncer.isAlways()) {
            rewriter.finishSwitch();
        }
        writer.ensureDurable();
        recordWritten(syncer.fsyncedOffset());
    }

    /**
     * Returns a condition that becomes true when the writes so far satisfy the fsync policy, or null if they already
     * do. It must be evaluated between iterations.
     */
    public @Nullable BooleanSupplier durabilityCondition() {
        return syncer.durabilityCondition();
    }

    // ---- edge nodes

    /** Makes the current stamp and all earlier writes durable. Returns false if that is not possible now. */
    public boolean syncStamp() {
        rewriter.finishSwitch();
        return state == State.ON && writer.syncStamp();
    }

    /** Fsyncs up to a replication offset without waiting for the timer of {@code appendfsync}. */
    public void requestFsync(long offset) {
        syncer.requestFsync(offset);
    }

    // ---- rewriting

    public void setRewritePolicy(RewritePolicy rules) {
        policy = rules;
    }

    /**
     * Deletes the data that a full resync has replaced, if its files still precede the first base, and returns true if it
     * has. A site's copy keeps them, because it has confirmed their writes.
     */
    public boolean discardReplacedFiles() {
        if (state != State.WAIT_REWRITE || format.hasPosition()) {
            return false;
        }
        writer.close();
        try {
            files.replaceWithEmpty();
            return true;
        } catch (UncheckedIOException e) {
            env.log().warning("Cannot delete the AOF from before the full resync: " + e.getMessage());
            return false;
        }
    }

    /** Returns the length of the commands that wait for the disk. */
    public int bufferedBytes() {
        return writer.bufferedBytes();
    }

    /** Returns the length of the base file. */
    public long baseBytes() {
        return baseBytes;
    }

    public boolean isRewriting() {
        return rewriter.isRunning();
    }

    /**
     * Returns true if a rewrite can start now. Inside a transaction or script it cannot: the base would contain some of
     * the writes, and the incremental file all of them again.
     */
    boolean canRewrite() {
        Connection running = execution.running();
        return !isRewriting()
                && state != State.WAIT_DATA
                && !isSnapshotRunning()
                && !role.isLoading()
                && !execution.isSuspended()
                && (running == null || !running.session().inTransaction());
    }

    /** Returns true while a background save or rewrite is running. */
    boolean isBackgroundWriteRunning() {
        return isRewriting() || isSnapshotRunning();
    }

    private boolean isSnapshotRunning() {
        return snapshotWriter.task() != null || saving.inProgress();
    }

    /** Schedules a rewrite for the earliest opportunity, and clears the backoff from earlier failures. */
    void scheduleRewrite() {
        scheduled = true;
        backoff.reset();
        env.timers().after(0, this::rewriteIfScheduled);
        scheduleCheck();
    }

    @Override
    public void onSnapshotWriterIdle() {
        rewriteIfScheduled();
    }

    /** Starts a scheduled rewrite now, if that is possible. */
    public void rewriteIfScheduled() {
        if (scheduled && canRewrite() && !backoff.isActive(env.monotonicMs()) && policy.permitsAttempt()) {
            rewrite();
        }
    }

    /** Starts a rewrite. Returns false if it cannot be started. */
    boolean rewrite() {
        scheduled = false;
        return rewriter.start();
    }

    State state() {
        return state;
    }

    RewritePolicy policy() {
        return policy;
    }

    void onIncrementClosed(long lengthBytes) {
        closedBytes += lengthBytes;
    }

    void onBaseInstalled(long lengthBytes) {
        baseBytes = lengthBytes;
        closedBytes = lengthBytes;
        rewrittenBytes = lengthBytes + writer.writtenBytes();
        policy.onSucceeded();
    }

    void onRewriteSucceeded() {
        lastFailed = false;
        backoff.reset();
        if (state == State.WAIT_REWRITE) {
            state = State.ON;
            onFsynced.onAofFsynced();
        }
    }

    void onRewriteFailed(Throwable failure) {
        env.log().warning("Background AOF rewrite terminated with error: " + failure.getMessage());
        lastFailed = true;
        backoff.onFailure(env.monotonicMs(), policy.maxBackoffMs());
        policy.onFailed(failure);
        writer.onRewriteEnded(false);
        if (state == State.WAIT_REWRITE) {
            writer.close(); // the incremental file is useless without a base
            scheduled = true;
        }
    }

    private void check() {
        check = null;
        if (state != State.OFF || scheduled) {
            scheduleCheck();
        }
        rewriteIfScheduled();
        rewriteIfDue();
    }

    private void rewriteIfDue() {
        if (!shouldAutoRewrite()) {
            return;
        } else if (rewriter.switchesInBackground()) {
            rewrite();
        } else {
            syncer.prepareToFinish(() -> {
                if (shouldAutoRewrite()) {
                    rewrite();
                }
            });
        }
    }

    /** Returns the time until the next rewrite, as defined by {@link Skippable#idleForMs}. An fsync has a timer. */
    public long idleForMs() {
        if (isRewriting() || syncer.isSyncing()) {
            return Skippable.NOT_NOW;
        }
        boolean due = scheduled || (state == State.ON && hasGrown());
        return due ? backoff.remainingMs(env.monotonicMs()) : Skippable.NO_DEADLINE;
    }

    private boolean shouldAutoRewrite() {
        boolean due = policy.isDue() || hasGrown();
        return state == State.ON
                && canRewrite()
                && due
                && !backoff.isActive(env.monotonicMs())
                && policy.permitsAttempt();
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
    public @Nullable String failure() {
        return state == State.OFF ? null : writer.errors().current();
    }

    /** Returns the time for which the oldest background fsync has been running, or 0. */
    public long pendingSyncMs() {
        return Math.max(syncer.pendingSyncMs(), rewriter.pendingSyncMs());
    }

    /** Returns true if the AOF is on and its last rewrite failed. */
    public boolean lastRewriteFailed() {
        return state != State.OFF && lastFailed;
    }

    /** Returns the replication offset up to which all writes are fsynced, or -1 if the AOF is off. */
    public long fsyncedOffset() {
        return state == State.ON ? syncer.fsyncedOffset() : -1;
    }

    /** Returns false while the first base is being written, when a shutdown would lose data. */
    public boolean canShutDown() {
        return state != State.WAIT_REWRITE;
    }

    /** Writes the {@code Persistence} section of {@code INFO}. */
    @Override
    public void writeInfo(InfoText out) {
        saving.writeInfo(out);
        out.add("aof_enabled", state == State.OFF ? 0 : 1)
                .add("aof_rewrite_in_progress", isRewriting() ? 1 : 0)
                .add("aof_rewrite_scheduled", scheduled ? 1 : 0)
                .add("aof_last_rewrite_time_sec", rewriter.lastSeconds())
                .add("aof_current_rewrite_time_sec", rewriter.currentSeconds())
                .add("aof_last_bgrewrite_status", lastFailed ? "err" : "ok")
                .add("aof_rewrites", rewriter.count())
                .add("aof_rewrites_consecutive_failures", backoff.failures())
                .add("aof_last_write_status", writer.errors().current() != null ? "err" : "ok")
                .add("aof_last_cow_size", 0)
                .add("module_fork_in_progress", 0)
                .add("module_fork_last_cow_size", 0);
        if (state != State.OFF || config.flag(ConfigKey.APPENDONLY)) { // also while the AOF is being loaded
            out.add("aof_current_size", currentBytes())
                    .add("aof_base_size", rewrittenBytes)
                    .add("aof_pending_rewrite", scheduled ? 1 : 0)
                    .add("aof_buffer_length", writer.bufferedBytes())
                    .add("aof_pending_bio_fsync", syncer.pendingSyncs())
                    .add("aof_delayed_fsync", writer.delayedSyncs());
        }
        saving.writeProgress(out);
    }
}
