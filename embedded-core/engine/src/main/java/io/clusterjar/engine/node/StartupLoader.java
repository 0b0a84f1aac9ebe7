package io.clusterjar.engine.node;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.DatasetLoader;
import io.clusterjar.engine.core.LoadDelay;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.offheap.Checkpoints;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.persistence.snapshot.RdbFileLoad;
import io.clusterjar.engine.persistence.snapshot.RdbPersistence;
import io.clusterjar.engine.persistence.snapshot.SnapshotLoader;
import io.clusterjar.engine.port.disk.BlobStore.CorruptBlobStoreException;
import io.clusterjar.engine.recording.DataHistory.Origin;
import io.clusterjar.engine.store.CorruptCheckpointException;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads a node's checkpoint, AOF or RDB at start-up. It works in slices of a few milliseconds, between which clients
 * get {@code LOADING}.
 */
final class StartupLoader {
    /** A placeholder that marks the node as loading before its files have been examined. */
    static final DatasetLoader PENDING = new DatasetLoader() {
        @Override
        public boolean load(long bytes) {
            throw new IllegalStateException("loading has not been prepared");
        }

        @Override
        public long totalBytes() {
            return 0;
        }

        @Override
        public long loadedBytes() {
            return 0;
        }

        @Override
        public void close() {}
    };

    /** The time slice, which bounds the delay for other nodes on the same event loop. */
    private static final long SLICE_NS = 5_000_000;
    /** The number of bytes loaded between clock reads. */
    private static final long STEP_BYTES = 16 * 1024;

    private final NodeEnvironment env;
    private final SnapshotLoader loading;
    private final RdbPersistence saving;
    private final AppendOnlyFile aof;
    private final @Nullable Checkpoints checkpoints;
    private final boolean asReplica;
    private final Consumer<String> logger;
    private boolean started;
    private @Nullable DatasetLoader current;
    private Checkpoints.@Nullable Restored restored;
    private @Nullable RdbFileLoad saved;
    private @Nullable LoadDelay delay;
    private long delayMs;
    private boolean foundAof;

    /** Creates the loader. {@code logger} receives progress messages. */
    StartupLoader(
            NodeEnvironment env,
            SnapshotLoader loading,
            RdbPersistence saving,
            AppendOnlyFile aof,
            @Nullable Checkpoints checkpoints,
            boolean asReplica,
            Consumer<String> logger) {
        this.env = env;
        this.loading = loading;
        this.saving = saving;
        this.aof = aof;
        this.checkpoints = checkpoints;
        this.asReplica = asReplica;
        this.logger = logger;
    }

    /** Loads for one time slice. Returns true when loading and any configured delay are complete. */
    boolean load() {
        if (!load(SLICE_NS)) {
            return false;
        }
        if (loading.isHeld()) {
            delayMs = SnapshotLoader.HELD_CHECK_MS;
        } else {
            delayMs = delay == null ? 0 : delay.nextWaitMs();
        }
        return delayMs == 0;
    }

    /** See {@link ServerInstance#loadDelayMs}. */
    long delayMs() {
        return delayMs;
    }

    /** Loads the remainder without any delay. */
    void finish() {
        load(Long.MAX_VALUE / 2);
    }

    /**
     * Leaves the loading state, starts a new AOF if the restored checkpoint has no AOF tail, and reports an RDB file
     * that was passed over.
     */
    void complete() {
        loading.setStartupLoad(null);
        if (restored != null && restored.tail() == null) {
            aof.startFromMemory();
        }
        if (restored != null || env.config().flag(ConfigKey.APPENDONLY)) {
            saving.warnIfIgnored();
        }
    }

    private boolean load(long durationNs) {
        long endNs = env.clock().monotonicNs() + durationNs;
        if (!started) {
            started = true;
            start();
        }
        while (current != null) {
            if (loadStep()) {
                current = null;
            } else if (env.clock().monotonicNs() - endNs >= 0) {
                return false;
            }
        }
        return true;
    }

    private void start() {
        Checkpoints.Restored found = checkpoints == null ? null : checkpoints.load(logger);
        restored = found;
        if (found == null) {
            startWithoutCheckpoint();
        } else {
            setCurrent(found.tail());
        }
    }

    private void startWithoutCheckpoint() {
        DatasetLoader aofLoad = aof.start(logger);
        foundAof = aofLoad != null && aofLoad.totalBytes() > 0;
        if (aofLoad == null) {
            saved = saving.open(asReplica, logger);
        }
        setCurrent(aofLoad == null ? saved : aofLoad);
    }

    private void setCurrent(@Nullable DatasetLoader next) {
        current = next;
        if (next != null) {
            loading.setStartupLoad(next);
        }
    }

    private boolean loadStep() {
        DatasetLoader step = current;
        if (step == null) {
            return true;
        }
        try {
            boolean complete = step.load(STEP_BYTES);
            if (complete) {
                delay = loading.startDelay(step.entries());
            }
            return complete;
        } catch (CorruptCheckpointException | CorruptBlobStoreException e) {
            if (checkpoints == null || restored == null) {
                throw e;
            }
            step.close();
            checkpoints.discard(e);
            restored = null;
            startWithoutCheckpoint();
            return current == null;
        } catch (RuntimeException | Error e) {
            close();
            throw e;
        }
    }

    void close() {
        if (current != null) {
            current.close();
            current = null;
        }
    }

    // ---- results

    /** Returns the replication state of the loaded data, or null if unknown. */
    @Nullable
    RdbInfo replicationInfo() {
        RdbInfo known = restored != null
                ? restored.rdbInfo()
                : saved != null ? RdbInfo.read(saved.loader().auxiliary()) : null;
        return known != null ? known : aof.replicationInfo();
    }

    /** Returns where the loaded data came from. */
    Origin origin() {
        if (restored != null) {
            return restored.tail() == null ? Origin.CHECKPOINT : Origin.AOF;
        }
        return saved != null ? Origin.RDB : foundAof ? Origin.AOF : Origin.NOTHING;
    }

    /** Returns the keys that were skipped because they had expired. */
    List<RdbLoader.ExpiredKey> expiredKeys() {
        return saved == null ? List.of() : saved.loader().expired();
    }
}
