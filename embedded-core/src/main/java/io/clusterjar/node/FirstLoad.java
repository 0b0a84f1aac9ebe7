package io.clusterjar.node;

import io.clusterjar.engine.Engine;
import io.clusterjar.engine.Load;
import io.clusterjar.engine.LoadDelay;
import io.clusterjar.engine.aof.AppendOnlyFile;
import io.clusterjar.engine.cellar.Checkpoints;
import io.clusterjar.engine.saving.Loading;
import io.clusterjar.engine.saving.SavedFile;
import io.clusterjar.engine.saving.Saving;
import io.clusterjar.persistence.BlobStore.CorruptBlobs;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.RdbLoader;
import io.clusterjar.store.CorruptImage;
import java.util.List;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Loads a node's checkpoint, AOF or RDB at start-up. It works in slices of a few milliseconds, between which clients
 * get {@code LOADING}.
 */
final class FirstLoad {
    /** A placeholder that marks the node as loading before its files have been examined. */
    static final Load TO_COME = new Load() {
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
    private static final long PIECE_NS = 5_000_000;
    /** The number of bytes loaded between clock reads. */
    private static final long STEP_BYTES = 16 * 1024;

    private final Engine engine;
    private final Loading loading;
    private final Saving saving;
    private final AppendOnlyFile log;
    private final @Nullable Checkpoints checkpoints;
    private final boolean asReplica;
    private final Consumer<String> lines;
    private boolean begun;
    private @Nullable Load current;
    private Checkpoints.@Nullable Restored restored;
    private @Nullable SavedFile saved;
    private @Nullable LoadDelay delay;
    private long delayMs;

    /** Creates the loader. {@code logger} receives progress messages. */
    FirstLoad(
            Engine engine,
            Loading loading,
            Saving saving,
            AppendOnlyFile log,
            @Nullable Checkpoints checkpoints,
            boolean asReplica,
            Consumer<String> lines) {
        this.engine = engine;
        this.loading = loading;
        this.saving = saving;
        this.log = log;
        this.checkpoints = checkpoints;
        this.asReplica = asReplica;
        this.lines = lines;
    }

    /** Loads for one time slice. Returns true when loading and any configured delay are complete. */
    boolean load() {
        if (!load(PIECE_NS)) {
            return false;
        }
        delayMs = delay == null ? 0 : delay.nextWaitMs();
        return delayMs == 0;
    }

    /** See {@link Resident#loadDelayMs}. */
    long delayMs() {
        return delayMs;
    }

    /** Loads the remainder without any delay. */
    void finish() {
        load(Long.MAX_VALUE / 2);
    }

    /** Leaves the loading state, and starts a new AOF if the restored checkpoint has no AOF tail. */
    void end() {
        loading.first(null);
        if (restored != null && restored.tail() == null) {
            log.startAnew();
        }
    }

    private boolean load(long durationNs) {
        long endNs = engine.clock().monotonicNs() + durationNs;
        if (!begun) {
            begun = true;
            begin();
        }
        while (current != null) {
            if (loadedStep()) {
                current = null;
            } else if (engine.clock().monotonicNs() - endNs >= 0) {
                return false;
            }
        }
        return true;
    }

    private void begin() {
        Checkpoints.Restored found = checkpoints == null ? null : checkpoints.load(lines);
        restored = found;
        if (found == null) {
            beginWithout();
        } else {
            goOn(found.tail());
        }
    }

    private void beginWithout() {
        Load logged = log.start(lines);
        if (logged == null) {
            saved = saving.open(asReplica, lines);
        }
        goOn(logged == null ? saved : logged);
    }

    private void goOn(@Nullable Load with) {
        current = with;
        if (with != null) {
            loading.first(with);
        }
    }

    private boolean loadedStep() {
        Load step = current;
        if (step == null) {
            return true;
        }
        try {
            boolean complete = step.load(STEP_BYTES);
            if (complete) {
                delay = loading.beginDelay(step.entries());
            }
            return complete;
        } catch (CorruptImage | CorruptBlobs e) {
            if (checkpoints == null || restored == null) {
                throw e;
            }
            step.close();
            checkpoints.giveUp(e);
            restored = null;
            beginWithout();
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
    RdbInfo origin() {
        RdbInfo known = restored != null
                ? restored.origin()
                : saved != null ? RdbInfo.read(saved.loader().auxiliary()) : null;
        return known != null ? known : log.origin();
    }

    /** Returns the keys that were skipped because they had expired. */
    List<RdbLoader.Expired> gone() {
        return saved == null ? List.of() : saved.loader().expired();
    }
}
