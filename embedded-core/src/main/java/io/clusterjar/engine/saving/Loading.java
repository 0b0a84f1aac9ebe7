package io.clusterjar.engine.saving;

import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.Load;
import io.clusterjar.engine.LoadDelay;
import io.clusterjar.engine.server.InfoText;
import io.clusterjar.persistence.CorruptRdb;
import io.clusterjar.persistence.RdbLoader;
import io.clusterjar.persistence.RdbReader;
import io.clusterjar.persistence.Source;
import io.clusterjar.store.EncodingLimits;
import io.clusterjar.store.Keyspace;
import io.clusterjar.store.Libraries;
import io.clusterjar.time.Timers;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a node's data with an RDB, incrementally. Meanwhile clients get {@code LOADING} or are served from the old
 * data. Only one load runs at a time, and a small data set loads in one step, invisibly to clients. This class also
 * reports the progress of the start-up load. Used by the node's thread only.
 */
public final class Loading {
    /** Byte budget per step, about a millisecond of work. */
    private static final int PIECE_BYTES = 64 * 1024;

    private static final long MILLIS_PER_SECOND = 1000;

    /** The handling of the old data during a load. */
    public enum Manner {
        /** The old data is flushed first. Clients get {@code LOADING}. */
        IN_PLACE,
        /** The old data is replaced only if the load succeeds. Clients get {@code LOADING}. */
        BESIDE,
        /** Like {@link #BESIDE}, but clients are served from the old data. */
        SERVING
    }

    /** Receives the outcome of a load. */
    @FunctionalInterface
    public interface Listener {
        /**
         * Called when the load has ended. After a failure the old data remains, unless it was flushed first. For a
         * small data set this happens within {@link #begin}.
         */
        void loaded(RdbLoader loader, @Nullable String failure);
    }

    private final Engine engine;
    private final ServerConfig config;
    /** The start-up load, while it is in progress. */
    private @Nullable Load first;

    private @Nullable Source rdb;
    private @Nullable RdbReader reader;
    private @Nullable RdbLoader loader;
    private @Nullable Listener listener;
    private Manner manner = Manner.IN_PLACE;
    private Keyspace keyspace;
    private Libraries libraries;
    private Timers.@Nullable Timer next;
    /** Set once all data is read, until {@code key-load-delay} has passed. */
    private @Nullable LoadDelay delay;

    private long beganMs;
    /** True if the old data was flushed and no new data has replaced it. */
    private boolean leftNothing;

    public Loading(Engine engine, ServerConfig config) {
        this.engine = engine;
        this.config = config;
        this.keyspace = engine.databases();
        this.libraries = engine.libraries();
    }

    /** Sets the start-up load, or null when it has finished. Clients get {@code LOADING} while one is set. */
    public void first(@Nullable Load what) {
        first = what;
        delay = null;
        leftNothing = false;
        beganMs = engine.clock().nowMs();
        engine.conditionsChanged();
    }

    /** Starts the delay of the current load, whose data is read completely. */
    public LoadDelay beginDelay(long entries) {
        LoadDelay begun = new LoadDelay(engine, entries);
        delay = begun;
        return begun;
    }

    /** Returns true if clients get {@code LOADING}. */
    public boolean refuses() {
        return first != null || loader != null && manner != Manner.SERVING;
    }

    /** Returns true if, since the last call, the data was flushed for a load that has not completed. */
    public boolean takeLoss() {
        boolean was = leftNothing;
        leftNothing = false;
        return was;
    }

    /** Returns true if clients are served from the old data during a load. */
    public boolean serves() {
        return loader != null && manner == Manner.SERVING;
    }

    /**
     * Starts a load once no script is suspended, so that no script sees both the old and the new data.
     *
     * @param newRdb closed when the load ends
     * @param keepExpired true to load expired keys too, as a replica does because its master deletes them
     * @throws IllegalStateException if a load is in progress
     */
    public void begin(Source newRdb, Manner newManner, boolean keepExpired, Listener whenLoaded) {
        if (loader != null) {
            throw new IllegalStateException("an RDB is already being loaded");
        }
        rdb = newRdb;
        engine.innerCalls().whenWhole(() -> {
            if (rdb == newRdb) { // otherwise it was cancelled meanwhile
                beginNow(newRdb, newManner, keepExpired, whenLoaded);
            }
        });
    }

    private void beginNow(Source newRdb, Manner newManner, boolean keepExpired, Listener whenLoaded) {
        manner = newManner;
        if (newManner == Manner.IN_PLACE) {
            clear();
            leftNothing = true;
            keyspace = engine.databases();
            libraries = engine.libraries();
        } else {
            keyspace = engine.databases().emptyTwin();
            libraries = engine.libraries().emptyTwin();
        }
        beganMs = engine.clock().nowMs();
        EncodingLimits limits = EncodingLimits.of(config);
        RdbLoader target = new RdbLoader(keyspace, libraries, limits, beganMs, keepExpired).by(config);
        reader = new RdbReader(newRdb, target, limits, engine.memory());
        loader = target;
        listener = whenLoaded;
        load(PIECE_BYTES);
        if (loader != null) {
            engine.conditionsChanged();
        }
    }

    /** Completes the current load, if any, synchronously. */
    public void finish() {
        if (next != null) {
            next.cancel();
        }
        load(Long.MAX_VALUE);
    }

    private void load(long bytes) {
        RdbReader current = reader;
        if (current == null) {
            return;
        }
        String failure;
        try {
            if (!current.read(bytes)) {
                next = engine.timers().after(0, () -> load(PIECE_BYTES));
                return;
            }
            long waitMs = bytes == Long.MAX_VALUE ? 0 : delayMs();
            if (waitMs > 0) {
                next = engine.timers().after(waitMs, () -> load(PIECE_BYTES));
                return;
            }
            failure = null;
        } catch (CorruptRdb | UncheckedIOException e) {
            failure = String.valueOf(e.getMessage());
        } catch (OutOfMemoryError e) { // recoverable: the loaded keys that fill the heap are released next
            failure = "the data does not fit in the JVM heap";
        }
        reader = null;
        RdbLoader ended = loader;
        String why = failure;
        engine.innerCalls().whenWhole(() -> end(ended, why)); // a client may be running a script
    }

    private long delayMs() {
        LoadDelay begun = delay;
        if (begun == null) {
            begun = beginDelay(loader == null ? 0 : loader.loaded());
        }
        return begun.nextWaitMs();
    }

    private void end(@Nullable RdbLoader ended, @Nullable String failure) {
        Listener told = listener;
        if (ended == null || ended != loader || told == null) {
            return;
        }
        if (failure == null && manner != Manner.IN_PLACE) {
            engine.replaceData(keyspace, libraries);
        }
        leftNothing &= failure != null;
        letGo(failure != null);
        told.loaded(ended, failure);
    }

    /** Aborts the load without notifying its listener. The old data remains, unless it was flushed first. */
    public void cancel() {
        if (next != null) {
            next.cancel();
        }
        Source waiting = rdb;
        if (loader != null) {
            letGo(true);
        } else if (waiting != null) {
            rdb = null;
            waiting.close();
        }
    }

    private void letGo(boolean failed) {
        Source read = rdb;
        rdb = null;
        reader = null;
        loader = null;
        listener = null;
        next = null;
        delay = null;
        if (failed && manner != Manner.IN_PLACE) {
            keyspace.clear();
        }
        keyspace = engine.databases();
        libraries = engine.libraries();
        if (failed && manner == Manner.IN_PLACE) {
            clear();
        }
        if (read != null) {
            read.close();
        }
        engine.conditionsChanged();
    }

    private void clear() {
        try {
            engine.clear();
        } catch (OutOfMemoryError e) {
            engine.memory().await();
            engine.clear();
        }
    }

    /** Writes the first fields of {@code INFO persistence}. */
    void writeState(InfoText out) {
        out.add("loading", refuses() ? 1 : 0).add("async_loading", serves() ? 1 : 0);
    }

    /** Writes the last fields of {@code INFO persistence}. */
    void writeProgress(InfoText out) {
        Source from = rdb;
        RdbReader current = reader;
        Load own = first;
        if (own != null) {
            writeProgress(out, own.totalBytes(), own.loadedBytes());
        } else if (from != null && current != null) {
            writeProgress(out, from.lengthBytes(), current.offset());
        }
    }

    private void writeProgress(InfoText out, long total, long read) {
        long loaded = delay == null ? read : delay.loadedBytes(read);
        long elapsedMs = Math.max(1, engine.clock().nowMs() - beganMs);
        out.add("loading_start_time", beganMs / MILLIS_PER_SECOND)
                .add("loading_total_bytes", total)
                .add("loading_rdb_used_mem", 0)
                .add("loading_loaded_bytes", loaded)
                .add("loading_loaded_perc", total == 0 ? 0.0 : 100.0 * loaded / total)
                .add(
                        "loading_eta_seconds",
                        loaded == 0 ? 1 : elapsedMs * (total - loaded) / loaded / MILLIS_PER_SECOND);
    }
}
