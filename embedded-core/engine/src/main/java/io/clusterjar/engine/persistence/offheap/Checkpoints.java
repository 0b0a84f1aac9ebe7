package io.clusterjar.engine.persistence.offheap;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.DatasetLoader;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.aof.AofPosition;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.port.disk.BlobStore;
import io.clusterjar.engine.port.disk.BlobStore.CorruptBlobStoreException;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.OffHeapConfig;
import io.clusterjar.engine.port.time.Skippable;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.store.CheckpointReader;
import io.clusterjar.engine.store.CheckpointWriter;
import io.clusterjar.engine.store.CorruptCheckpointException;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.Keyspace;
import io.clusterjar.engine.store.ModuleTypes;
import io.clusterjar.engine.util.Bytes;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Manages a node's off-heap store and writes periodic checkpoints. A checkpoint is an image of the key tables between
 * two event-loop iterations, plus the off-heap values that it references. Replaying the AOF from the checkpoint's
 * position restores the latest state.
 *
 * <p>A clean shutdown leaves the marker file {@value #CLEAN_SHUTDOWN_MARKER} with the number of value chunks. The next
 * start then only reads the key tables. Without the marker, the off-heap store is recovered and the AOF tail is
 * replayed. On any inconsistency the checkpoint is discarded and the whole AOF is loaded, which does not depend on it.
 *
 * <p>Used by the node's thread only.
 */
public final class Checkpoints {
    public static final String CHECKPOINT_FILE = "checkpoint";

    private static final String TEMP_FILE = "temp-checkpoint";
    private static final String CLEAN_SHUTDOWN_MARKER = "ended-in-order";
    /** Marker file: an RDB was saved after the last checkpoint. It matters only if the AOF is disabled. */
    private static final String SAVE_MARKER = "saved-since";

    private static final long CHECK_INTERVAL_MS = 1000;

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final Disk disk;
    private final OffHeapConfig offHeapConfig;
    private final AppendOnlyFile aof;
    private final Supplier<RdbInfo> rdbInfo;
    private final BooleanSupplier isLoading;
    private final CheckpointSchedule schedule;
    private final Runnable checkTask = this::check;
    private @Nullable BlobValueStore offHeap;
    private Timers.@Nullable Timer checkTimer;
    /** Incremented for each checkpoint, so that a superseded one is not committed. */
    private int generation;

    private boolean writing;
    /** The file last written in the background. It may still be open for its fsync. */
    private Disk.@Nullable Appender background;
    /** The RDB file name that the next incarnation will load. */
    private String rdbFileName = "";
    /** True if an RDB was saved after the uncommitted checkpoint was started. */
    private boolean savedDuringCheckpoint;

    /**
     * Creates the checkpoint manager of a node.
     *
     * @param rdbInfo supplies the current replication ID and offset
     * @param isLoading returns true during a load, when no checkpoint may be written
     */
    public Checkpoints(
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            Disk disk,
            OffHeapConfig offHeapConfig,
            AppendOnlyFile aof,
            Supplier<RdbInfo> rdbInfo,
            BooleanSupplier isLoading) {
        this.aof = aof;
        schedule = new CheckpointSchedule(aof, offHeapConfig.tailBytes());
        this.isLoading = isLoading;
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.disk = disk;
        this.offHeapConfig = offHeapConfig;
        this.rdbInfo = rdbInfo;
    }

    /**
     * Restores the last checkpoint into an empty engine, or creates an empty off-heap store.
     *
     * @param lines receives progress messages
     * @return null if the data must be loaded from the AOF or RDB
     */
    public @Nullable Restored load(Consumer<String> lines) {
        checkDialect();
        byte[] cleanShutdown = disk.read(CLEAN_SHUTDOWN_MARKER);
        rdbFileName = env.config().text(ConfigKey.DBFILENAME);
        if (cleanShutdown == null
                && !env.config().flag(ConfigKey.APPENDONLY)
                && disk.read(SAVE_MARKER) != null
                && disk.list().contains(rdbFileName)) {
            disk.delete(CHECKPOINT_FILE);
        }
        disk.delete(SAVE_MARKER);
        disk.delete(CLEAN_SHUTDOWN_MARKER); // first, so that a crash from now on is not mistaken for a clean shutdown
        disk.delete(TEMP_FILE);
        try (ByteSource file = disk.open(CHECKPOINT_FILE);
                ByteSource secondInput = disk.open(CHECKPOINT_FILE)) {
            Restored restored = file == null || secondInput == null
                    ? null
                    : load(file, secondInput, cleanShutdown == null ? null : Bytes.text(cleanShutdown), lines);
            if (restored != null) {
                return restored;
            }
        } catch (CorruptCheckpointException | CorruptBlobStoreException e) {
            discard(e);
            return null;
        }
        startEmpty();
        return null;
    }

    /** Refuses the store of a profile or of modules with other value types, before any file is changed. */
    private void checkDialect() {
        try (ByteSource file = disk.open(CHECKPOINT_FILE)) {
            if (file != null) {
                CheckpointHeader header =
                        CheckpointHeader.read(new CheckpointReader(file, file, file.lengthBytes(), env.memory()));
                String path = disk.path() + "/" + CHECKPOINT_FILE;
                CheckpointDialect.check(header.auxiliary(), env.config().profile(), path);
                CheckpointModules.check(header.auxiliary(), ModuleTypes.of(env.config()), path);
            }
        } catch (CorruptCheckpointException _) {
            // loading reports the damage and falls back to the AOF
        }
    }

    /** Discards a checkpoint that proved unusable and continues with an empty store. */
    public void discard(RuntimeException cause) {
        env.log().warning("Ignoring the checkpoint " + disk.path() + "/" + CHECKPOINT_FILE + ": " + cause.getMessage());
        startEmpty();
    }

    private void startEmpty() {
        dataset.libraries().clear();
        disk.delete(CHECKPOINT_FILE);
        schedule.setCovered(null, 0);
        attach(offHeapConfig.opener().create());
    }

    private BlobValueStore attach(BlobStore blobs) {
        BlobValueStore opened = new BlobValueStore(
                blobs,
                () -> EncodingLimits.of(env.config()),
                env.config().profile().rdbDialect(),
                ModuleTypes.of(env.config()));
        offHeap = opened;
        dataset.databases().useOffHeap(opened, offHeapConfig.heapBytes());
        return opened;
    }

    private Restored load(
            ByteSource file, ByteSource secondInput, @Nullable String chunkCount, Consumer<String> lines) {
        boolean cleanShutdown = chunkCount != null;
        CheckpointReader in = new CheckpointReader(file, secondInput, file.lengthBytes(), env.memory());
        CheckpointHeader header = CheckpointHeader.read(in);
        AofPosition position = header.position();
        Map<String, String> auxiliary = header.auxiliary();
        List<byte[]> functions = new ArrayList<>();
        for (long left = in.number(); left > 0; left--) {
            functions.add(in.bytes());
        }
        boolean trusted = cleanShutdown && !env.config().edge().protectsData(); // only recovery verifies the checksums
        BlobValueStore opened = attach(offHeapConfig.opener().open(trusted));
        Keyspace keys = dataset.databases();
        keys.read(in, opened);
        functions.forEach(dataset.libraries()::put);
        CheckpointModules.restore(auxiliary, ModuleTypes.of(env.config()), keys, opened);
        if (chunkCount != null && !chunkCount.equals(Long.toString(opened.chunkCount()))) {
            throw new CorruptBlobStoreException(
                    "expected " + chunkCount + " off-heap value chunks, found " + opened.chunkCount(), null);
        }
        opened.resume(keys.offHeapCount(), keys::forEachHandle, trusted);
        if (position.file().isEmpty() || !env.config().flag(ConfigKey.APPENDONLY)) {
            boolean aofEnabled = env.config().flag(ConfigKey.APPENDONLY);
            if (aofEnabled && !cleanShutdown && !aof.newestIncrementName().equals(header.newestPart())) {
                throw new CorruptCheckpointException("a new AOF was started after the checkpoint");
            }
            return new Restored(RdbInfo.read(auxiliary), null);
        }
        DatasetLoader tail = aof.resume(position, lines);
        if (tail == null) {
            throw new CorruptCheckpointException("the AOF no longer contains the position of the checkpoint");
        }
        schedule.setCovered(position, tail.loadedBytes() + position.offsetBytes());
        return new Restored(cleanShutdown && aof.endsAt(position) ? RdbInfo.read(auxiliary) : null, tail);
    }

    /**
     * The result of restoring a checkpoint.
     *
     * @param rdbInfo the replication state, or null if only the AOF can provide it
     * @param tail the AOF tail to replay, or null if there is none and an enabled AOF must be rewritten. If it throws
     *     {@link CorruptCheckpointException} or {@link CorruptBlobStoreException}, call {@link #discard}
     */
    public record Restored(
            @Nullable RdbInfo rdbInfo, @Nullable DatasetLoader tail) {}

    /** Starts checking periodically whether a checkpoint is due. */
    public void start() {
        checkTimer = env.timers().heartbeat().after(CHECK_INTERVAL_MS, checkTask);
    }

    private long nowMs() {
        return env.clock().monotonicNs() / 1_000_000;
    }

    private void check() {
        checkTimer = env.timers().heartbeat().after(CHECK_INTERVAL_MS, checkTask);
        dataset.databases().ageValues();
        if (!writing && schedule.dueInMs(nowMs()) == 0 && !execution.isSuspended() && !isLoading.getAsBoolean()) {
            startCheckpoint();
        }
    }

    /** Returns the time until the next checkpoint, as defined by {@link Skippable#idleForMs}. */
    public long idleForMs() {
        return writing ? Skippable.NOT_NOW : schedule.dueInMs(nowMs());
    }

    /** Writes a checkpoint of the current state. It takes effect once it is durable. */
    private void startCheckpoint() {
        BlobValueStore values = offHeap;
        AofPosition position = aof.position();
        if (values == null || aof.isEnabled() && position == null) { // the AOF tail could not be located later
            return;
        }
        savedDuringCheckpoint = false;
        long startMs = nowMs();
        long aofBytes = aof.lengthBytes();
        Disk.Appender file = null;
        try {
            file = write(values);
        } catch (UncheckedIOException e) {
            onFailure(e);
        }
        if (file == null) {
            schedule.onFailed(nowMs());
        } else {
            schedule.onWritten(startMs, nowMs());
            Disk.Appender written = file;
            int started = ++generation;
            writing = true;
            background = written;
            written.syncAsync(failure -> {
                written.close();
                if (started == generation) {
                    commit(failure, thrown -> {
                        if (started == generation) {
                            onCommitDone(values, position, aofBytes, thrown);
                        }
                    });
                }
            });
        }
    }

    private void commit(@Nullable Throwable failure, Consumer<@Nullable Throwable> onDone) {
        if (failure != null) {
            onDone.accept(failure);
            return;
        }
        try {
            disk.renameAsync(TEMP_FILE, CHECKPOINT_FILE, onDone);
        } catch (UncheckedIOException e) {
            onDone.accept(e);
        }
    }

    private void onCommitDone(
            BlobValueStore values, @Nullable AofPosition position, long aofBytes, @Nullable Throwable failure) {
        writing = false;
        if (failure == null) {
            schedule.setCovered(position, aofBytes);
            if (!savedDuringCheckpoint) {
                deleteSaveMarker();
            }
            values.commitCheckpoint();
            dataset.history().onCheckpointCommitted();
        } else {
            schedule.onFailed(nowMs());
            onFailure(failure);
        }
    }

    private void deleteSaveMarker() {
        try {
            disk.deleteAsync(SAVE_MARKER);
        } catch (UncheckedIOException e) {
            env.log()
                    .warning(
                            "Cannot delete the save marker; a restart may load the older RDB instead of the checkpoint: "
                                    + e.getMessage());
        }
    }

    private void onFailure(Throwable failure) {
        env.log().warning("Cannot write a checkpoint; the previous one remains valid: " + failure.getMessage());
        try {
            disk.deleteAsync(TEMP_FILE); // the AOF needs the disk space
        } catch (UncheckedIOException e) {
            env.log().warning("Cannot delete the incomplete checkpoint: " + e.getMessage());
        }
    }

    /** Writes the temporary file and returns it open, or returns null if the off-heap store is full. */
    private Disk.@Nullable Appender write(BlobValueStore values) {
        if (!dataset.databases().prepareCheckpoint()) {
            return null;
        }
        Disk.Appender file = disk.create(TEMP_FILE);
        try {
            CheckpointWriter out = new CheckpointWriter(file::write);
            AofPosition position = aof.position();
            Map<String, String> auxiliary = rdbInfo.get().auxiliary();
            CheckpointDialect.record(auxiliary, env.config().profile());
            CheckpointModules.record(auxiliary, dataset.databases(), values);
            CheckpointHeader header = position == null
                    ? new CheckpointHeader(new AofPosition("", 0), aof.newestIncrementName(), auxiliary)
                    : new CheckpointHeader(position, "", auxiliary);
            header.write(out);
            List<byte[]> sources = List.copyOf(dataset.libraries().sources());
            out.number(sources.size());
            sources.forEach(out::bytes);
            dataset.databases().write(out);
            out.end();
            values.beginCheckpoint();
            dataset.history().onCheckpointStarted();
            return file;
        } catch (UncheckedIOException e) {
            file.close();
            throw e;
        }
    }

    /**
     * Records that an RDB was saved. Without an AOF, a node that is killed now restarts from that RDB instead of the
     * checkpoint, provided that it loads this file name.
     */
    public void onRdbSaved(String file) {
        if (!file.equals(rdbFileName)) {
            return;
        }
        savedDuringCheckpoint = true;
        try {
            Disk.Appender marker = disk.create(SAVE_MARKER);
            marker.syncAsync(_ -> marker.close());
        } catch (UncheckedIOException e) {
            env.log()
                    .warning(
                            "Cannot create the save marker; a restart will load the last checkpoint instead of the RDB: "
                                    + e.getMessage());
        }
    }

    /**
     * Writes a final checkpoint and the clean shutdown marker. No command may run afterwards. During a load or a
     * suspended script nothing is written, so the next start recovers as after a kill, without the script's changes.
     */
    public void shutdown() {
        BlobValueStore values = offHeap;
        if (values == null || isLoading.getAsBoolean() || execution.isSuspended()) {
            return;
        } else if (env.config().edge().siteCopies() > 0 && aof.position() == null) {
            return; // the checkpoint would replace the AOF, which alone stores the position of the copy
        }
        stop();
        generation++;
        try {
            if (writeAndSync(values)) {
                disk.rename(TEMP_FILE, CHECKPOINT_FILE);
                disk.delete(SAVE_MARKER);
                values.commitCheckpoint();
                dataset.history().onCheckpointCommitted();
                String chunkCount = Long.toString(values.chunkCount());
                values.close();
                disk.replace(CLEAN_SHUTDOWN_MARKER, Bytes.latin1(chunkCount));
            }
        } catch (UncheckedIOException e) {
            onFailure(e);
        }
        offHeap = null;
    }

    /**
     * Writes and closes the temporary file, because Windows cannot rename an open file. Returns false if the store is
     * full.
     */
    private boolean writeAndSync(BlobValueStore values) {
        try (Disk.Appender file = write(values)) {
            if (file != null) {
                file.sync();
            }
            return file != null;
        }
    }

    /** Stops without writing a checkpoint. */
    public void stop() {
        Timers.cancel(checkTimer);
        checkTimer = null;
        if (background != null) {
            background.close(); // otherwise Windows cannot rename or delete the temporary file
            background = null;
        }
    }

    /** Stops and deletes the checkpoint, for a node reset. */
    public void reset() {
        stop();
        generation++;
        writing = false;
        disk.delete(CHECKPOINT_FILE);
        disk.delete(SAVE_MARKER);
    }
}
