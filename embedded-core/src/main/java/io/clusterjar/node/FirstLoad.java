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
 * What a node loads before it takes part in anything: what it had written down last, be it a checkpoint, a log or a file
 * that was saved. In pieces of some milliseconds, between which it answers its clients {@code LOADING}.
 */
final class FirstLoad {
    /** What a node loads that has not looked yet what there is. */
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

    /** So long others wait who live on the same loop; it costs little to give them their turn. */
    private static final long PIECE_NS = 5_000_000;
    /** Bytes after which it looks at the clock. */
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

    /**
     * Has loaded nothing yet.
     *
     * @param asReplica whether the node will follow a master
     * @param lines where operators read what is loaded
     */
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

    /** Loads on for some milliseconds; whether all is there. */
    boolean load() {
        if (!load(PIECE_NS)) {
            return false;
        }
        delayMs = delay == null ? 0 : delay.nextWaitMs();
        return delayMs == 0;
    }

    /** As {@link Resident#loadDelayMs}. */
    long delayMs() {
        return delayMs;
    }

    /** Loads all that is left, without any delay. */
    void finish() {
        load(Long.MAX_VALUE / 2);
    }

    /** All is loaded, and the node takes part from now on. */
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

    /** Lets go of what it reads, wherever it is. */
    void close() {
        if (current != null) {
            current.close();
            current = null;
        }
    }

    // ---- what is known of the data now

    /** Their history; null when it is not known. */
    @Nullable
    RdbInfo origin() {
        RdbInfo known = restored != null
                ? restored.origin()
                : saved != null ? RdbInfo.read(saved.loader().auxiliary()) : null;
        return known != null ? known : log.origin();
    }

    /** The keys of that history that are not here, their time having come. */
    List<RdbLoader.Expired> gone() {
        return saved == null ? List.of() : saved.loader().expired();
    }
}
