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
 * Puts the data of an RDB in place of all that a node has, in pieces, while it goes on: clients hear {@code LOADING}
 * meanwhile, or are served what was there before. One at a time; few data are loaded at once, and nobody sees anything
 * of it. What a node loads when it starts is told here as well. The node's own thread only.
 */
public final class Loading {
    /** What is loaded between two turns: a millisecond. */
    private static final int PIECE_BYTES = 64 * 1024;

    private static final long MILLIS_PER_SECOND = 1000;

    /** What becomes of the data of before. */
    public enum Manner {
        /** They go first. Clients hear {@code LOADING}. */
        IN_PLACE,
        /** They stay until all others are there, and for good when that fails. Clients hear {@code LOADING}. */
        BESIDE,
        /** As {@link #BESIDE}, and clients are served what is there. */
        SERVING
    }

    /** Hears the end. */
    @FunctionalInterface
    public interface Listener {
        /**
         * All is loaded; or, when {@code failure} says why not, the data are those of before, or none when these were to
         * go first. Called within {@link #begin} for few data.
         */
        void loaded(RdbLoader loader, @Nullable String failure);
    }

    private final Engine engine;
    private final ServerConfig config;
    /** What the node loads before it takes part in anything. */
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
    /** Whether the data of before are gone, and no others are there. */
    private boolean leftNothing;

    /** Loads into {@code engine}. */
    public Loading(Engine engine, ServerConfig config) {
        this.engine = engine;
        this.config = config;
        this.keyspace = engine.databases();
        this.libraries = engine.libraries();
    }

    /** The node loads {@code what} before it takes part in anything, or has done so: null. Clients hear {@code LOADING}. */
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

    /** Whether clients hear {@code LOADING}. */
    public boolean refuses() {
        return first != null || loader != null && manner != Manner.SERVING;
    }

    /** Whether, since this was asked last, all data went for others that have not come. */
    public boolean takeLoss() {
        boolean was = leftNothing;
        leftNothing = false;
        return was;
    }

    /** Whether clients are served what was there before. */
    public boolean serves() {
        return loader != null && manner == Manner.SERVING;
    }

    /**
     * Begins, as soon as no script is half done: it is not to see the data of before and others.
     *
     * @param newRdb is closed at the end
     * @param keepExpired whether keys are loaded whose time has come, as a replica does, whose master deletes them
     * @throws IllegalStateException while another one is being loaded
     */
    public void begin(Source newRdb, Manner newManner, boolean keepExpired, Listener whenLoaded) {
        if (loader != null) {
            throw new IllegalStateException("an RDB is already being loaded");
        }
        rdb = newRdb;
        engine.innerCalls().whenWhole(() -> {
            if (rdb == newRdb) { // else it was given up meanwhile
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

    /** Loads all that is left before this returns. Without effect when nothing is being loaded. */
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
        } catch (OutOfMemoryError e) { // what fills the heap are the keys that are let go now
            failure = "the data does not fit in the JVM heap";
        }
        reader = null;
        RdbLoader ended = loader;
        String why = failure;
        engine.innerCalls().whenWhole(() -> end(ended, why)); // clients may be served, and so run scripts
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

    /** Gives it up; nobody hears of it. The data are those of before, or none when these were to go first. */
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

    /** How {@code INFO} begins its section {@code Persistence}. */
    void writeState(InfoText out) {
        out.add("loading", refuses() ? 1 : 0).add("async_loading", serves() ? 1 : 0);
    }

    /** How {@code INFO} ends its section {@code Persistence}. */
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
