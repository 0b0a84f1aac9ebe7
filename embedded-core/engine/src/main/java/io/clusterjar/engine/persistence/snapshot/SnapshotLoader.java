package io.clusterjar.engine.persistence.snapshot;

import io.clusterjar.engine.admin.InfoText;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.BlockedClients;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.DatasetLoader;
import io.clusterjar.engine.core.LoadDelay;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeConditions;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.LargeValue;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbLoader;
import io.clusterjar.engine.persistence.rdb.RdbReader;
import io.clusterjar.engine.persistence.rdb.UnreadEntry;
import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.FunctionLibraries;
import io.clusterjar.engine.store.Keyspace;
import java.io.UncheckedIOException;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Replaces a node's data with an RDB, incrementally. Meanwhile clients get {@code LOADING} or are served from the old
 * data. Only one load runs at a time, and a small data set loads in one step, invisibly to clients. This class also
 * reports the progress of the start-up load. Used by the node's thread only.
 */
public final class SnapshotLoader {
    /** Byte budget per step, about a millisecond of work. */
    private static final int STEP_BYTES = 64 * 1024;

    private static final long MILLIS_PER_SECOND = 1000;
    /** The interval at which a held load checks whether it has been released. */
    public static final long HELD_CHECK_MS = 100;

    /** The handling of the old data during a load. */
    public enum Mode {
        /** The old data is flushed first. Clients get {@code LOADING}. */
        FLUSH_FIRST,
        /** The old data is replaced only if the load succeeds. Clients get {@code LOADING}. */
        SWAP,
        /** Like {@link #SWAP}, but clients are served from the old data. */
        SWAP_ASYNC,
        /** The RDB is only decoded, and clients are served. It fails only on the content, never for lack of memory. */
        VERIFY
    }

    /** Receives the outcome of a load. */
    @FunctionalInterface
    public interface Callback {
        /**
         * Called when the load has ended. After a failure the old data remains, unless it was flushed first. For a
         * small data set this happens within {@link #start}.
         */
        void onLoaded(RdbLoader loader, @Nullable String failure);
    }

    /** Observes the keys of an RDB without consuming their values. */
    @FunctionalInterface
    public interface KeyObserver {
        void accept(UnreadEntry entry);

        default boolean needsMore() {
            return true;
        }
    }

    /**
     * The input of {@link #verify}.
     *
     * @param file opens the RDB at its start, any number of times
     * @param decodesValues false to skip the values, and to read only as far as {@code onKey} needs
     * @param onKey observes each key
     */
    public record Verification(Supplier<ByteSource> file, boolean decodesValues, KeyObserver onKey) {}

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final NodeConditions conditions;
    private final BlockedClients blockedClients;
    private final NestedCalls nestedCalls;
    private final ServerConfig config;
    /** The start-up load, while it is in progress. */
    private @Nullable DatasetLoader startupLoad;

    private @Nullable ByteSource rdb;
    private @Nullable ByteSource lookahead;
    private @Nullable RdbReader reader;
    private @Nullable RdbLoader loader;
    private @Nullable Callback callback;
    private Mode mode = Mode.FLUSH_FIRST;
    private Keyspace keyspace;
    private FunctionLibraries libraries;
    private Timers.@Nullable Timer nextStep;
    /** Set once all data is read, until {@code key-load-delay} has passed. */
    private @Nullable LoadDelay delay;

    private long startMs;
    /** True if a {@link Verification} does not need the rest of the RDB. */
    private boolean hasReadEnough;
    /** True if the old data was flushed and no new data has replaced it. */
    private boolean dataLost;
    /** True while a test keeps every load unfinished. */
    private boolean held;

    public SnapshotLoader(
            NodeEnvironment env,
            Dataset dataset,
            NodeConditions conditions,
            BlockedClients blockedClients,
            NestedCalls nestedCalls) {
        this.env = env;
        this.dataset = dataset;
        this.conditions = conditions;
        this.blockedClients = blockedClients;
        this.nestedCalls = nestedCalls;
        this.config = env.config();
        this.keyspace = dataset.databases();
        this.libraries = dataset.libraries();
    }

    /** Sets the start-up load, or null when it has finished. Clients get {@code LOADING} while one is set. */
    public void setStartupLoad(@Nullable DatasetLoader load) {
        startupLoad = load;
        delay = null;
        dataLost = false;
        startMs = env.clock().nowMs();
        conditions.refresh();
    }

    /** Starts the delay of the current load, whose data is read completely. */
    public LoadDelay startDelay(long entries) {
        LoadDelay started = new LoadDelay(env, entries);
        delay = started;
        return started;
    }

    /** Sets whether loads stay unfinished after their data has been read. */
    public void setHeld(boolean newHeld) {
        held = newHeld;
    }

    public boolean isHeld() {
        return held;
    }

    /** Returns true if the data of the current load has been read, and a hold or a delay keeps it unfinished. */
    public boolean isDelayed() {
        return delay != null;
    }

    /** Finishes a delayed load now if neither a hold nor {@code key-load-delay} applies any longer. */
    public void continueDelayedLoad() {
        if (delay != null && reader != null && nextStep != null) {
            nextStep.cancel();
            load(STEP_BYTES);
        }
    }

    /** Returns true if clients get {@code LOADING}. */
    public boolean rejectsClients() {
        return startupLoad != null || loader != null && mode != Mode.SWAP_ASYNC && mode != Mode.VERIFY;
    }

    /** Returns true during a load for which the old data has been flushed. */
    public boolean isReplacingData() {
        return loader != null && mode == Mode.FLUSH_FIRST;
    }

    /** Returns true if, since the last call, the data was flushed for a load that has not completed. */
    public boolean pollDataLoss() {
        boolean was = dataLost;
        dataLost = false;
        return was;
    }

    /** Returns true if clients are served from the old data during a load. */
    public boolean isAsyncLoading() {
        return loader != null && mode == Mode.SWAP_ASYNC;
    }

    /**
     * Starts a load once no script is suspended, so that no script sees both the old and the new data. Expired
     * keys are loaded too, because the master deletes them.
     *
     * @param newRdb closed when the load ends
     * @throws IllegalStateException if a load is in progress
     */
    public void start(ByteSource newRdb, Mode newMode, RdbCompatibility rules, Callback onLoaded) {
        start(newRdb, null, newMode, rules, onLoaded);
    }

    /** Starts a {@link Mode#VERIFY} that checks only the structure of large values, because the old data is on the heap. */
    public void verify(Verification verification, RdbCompatibility rules, Callback onVerified) {
        start(verification.file().get(), verification, Mode.VERIFY, rules, onVerified);
    }

    private void start(
            ByteSource newRdb,
            @Nullable Verification verification,
            Mode newMode,
            RdbCompatibility rules,
            Callback onLoaded) {
        if (loader != null) {
            throw new IllegalStateException("an RDB is already being loaded");
        }
        rdb = newRdb;
        lookahead = verification == null ? null : verification.file().get();
        nestedCalls.runWhenIdle(new Runnable() {
            @Override
            public void run() {
                if (rdb == newRdb) { // otherwise it was cancelled meanwhile
                    startNow(newRdb, verification, newMode, rules, onLoaded);
                }
            }
        });
    }

    private void startNow(
            ByteSource newRdb,
            @Nullable Verification verification,
            Mode newMode,
            RdbCompatibility rules,
            Callback onLoaded) {
        mode = newMode;
        hasReadEnough = false;
        if (newMode == Mode.FLUSH_FIRST) {
            clear();
            dataset.history().onFlushed();
            dataset.notifyDiscarded();
            env.memory().onReleased();
            dataLost = true;
            keyspace = dataset.databases();
            libraries = dataset.libraries();
        } else {
            keyspace = dataset.databases().emptyCopy();
            libraries = dataset.libraries().emptyCopy();
        }
        startMs = env.clock().nowMs();
        EncodingLimits limits = EncodingLimits.of(config);
        RdbLoader target = new RdbLoader(keyspace, libraries, limits, startMs, true)
                .configure(config)
                .compatibility(rules)
                .discardKeys(newMode == Mode.VERIFY);
        if (newMode != Mode.VERIFY) {
            target.log(env.log());
        }
        reader = new RdbReader(newRdb, target, limits, env.memory());
        if (verification != null && lookahead != null) {
            reader.intercept(verifier(verification, lookahead, target));
        }
        loader = target;
        callback = onLoaded;
        load(STEP_BYTES);
        if (loader != null) {
            conditions.refresh();
        }
    }

    private Predicate<UnreadEntry> verifier(Verification verification, ByteSource lookahead, RdbLoader target) {
        Predicate<UnreadEntry> skipsLarge = LargeValue.diverter(
                verification.file(), lookahead, (entry, _) -> target.checkDatabase(entry.database()));
        return entry -> {
            verification.onKey().accept(entry);
            if (verification.decodesValues()) {
                return skipsLarge.test(entry);
            }
            hasReadEnough = !verification.onKey().needsMore();
            entry.skip();
            return true;
        };
    }

    /** Completes the current load, if any, synchronously. */
    public void finish() {
        Timers.cancel(nextStep);
        load(Long.MAX_VALUE);
    }

    private void load(long bytes) {
        RdbReader current = reader;
        if (current == null) {
            return;
        }
        String failure;
        try {
            if (!current.read(bytes) && !hasReadEnough) {
                nextStep = env.timers().after(0, () -> load(STEP_BYTES));
                return;
            }
            long waitMs = bytes == Long.MAX_VALUE || mode == Mode.VERIFY ? 0 : delayMs();
            if (waitMs > 0) {
                nextStep = env.timers().after(waitMs, () -> load(STEP_BYTES));
                return;
            }
            failure = null;
        } catch (CorruptRdbException e) {
            failure = String.valueOf(e.getMessage());
        } catch (UncheckedIOException e) {
            failure = mode == Mode.VERIFY ? null : String.valueOf(e.getMessage());
        } catch (OutOfMemoryError _) { // recoverable: the loaded keys that fill the heap are released next
            failure = mode == Mode.VERIFY ? null : "the data does not fit in the JVM heap";
        }
        reader = null;
        RdbLoader ended = loader;
        String reason = failure;
        // A client may be running a script.
        nestedCalls.runWhenIdle(new Runnable() {
            @Override
            public void run() {
                end(ended, reason);
            }
        });
    }

    private long delayMs() {
        LoadDelay started = delay;
        if (started == null) {
            started = startDelay(loader == null ? 0 : loader.loaded());
        }
        return held ? HELD_CHECK_MS : started.nextWaitMs();
    }

    private void end(@Nullable RdbLoader ended, @Nullable String failure) {
        Callback pending = callback;
        if (ended == null || ended != loader || pending == null) {
            return;
        }
        if (failure == null && mode != Mode.FLUSH_FIRST && mode != Mode.VERIFY) {
            dataset.replace(keyspace, libraries, blockedClients);
        }
        dataLost &= failure != null || mode == Mode.VERIFY;
        release(failure != null);
        pending.onLoaded(ended, failure);
    }

    /** Aborts the load without notifying its listener. The old data remains, unless it was flushed first. */
    public void cancel() {
        Timers.cancel(nextStep);
        ByteSource waiting = rdb;
        if (loader != null) {
            release(true);
        } else if (waiting != null) {
            rdb = null;
            waiting.close();
            closeLookahead();
        }
    }

    private void closeLookahead() {
        if (lookahead != null) {
            lookahead.close();
            lookahead = null;
        }
    }

    private void release(boolean failed) {
        ByteSource read = rdb;
        rdb = null;
        reader = null;
        loader = null;
        callback = null;
        nextStep = null;
        delay = null;
        if (failed && mode != Mode.FLUSH_FIRST) {
            keyspace.clear();
        }
        keyspace = dataset.databases();
        libraries = dataset.libraries();
        if (failed && mode == Mode.FLUSH_FIRST) {
            clear();
        }
        if (read != null) {
            read.close();
        }
        closeLookahead();
        conditions.refresh();
    }

    private void clear() {
        try {
            dataset.clear();
        } catch (OutOfMemoryError _) {
            env.memory().await();
            dataset.clear();
        }
    }

    /** Writes the first fields of {@code INFO persistence}. */
    void writeState(InfoText out) {
        out.add("loading", rejectsClients() ? 1 : 0).add("async_loading", isAsyncLoading() ? 1 : 0);
    }

    /** Writes the last fields of {@code INFO persistence}. */
    void writeProgress(InfoText out) {
        ByteSource from = rdb;
        RdbReader current = reader;
        DatasetLoader startup = startupLoad;
        if (startup != null) {
            writeProgress(out, startup.totalBytes(), startup.loadedBytes());
        } else if (from != null && current != null && mode != Mode.VERIFY) {
            writeProgress(out, from.lengthBytes(), current.offset());
        }
    }

    private void writeProgress(InfoText out, long total, long read) {
        long loaded = delay == null ? read : delay.loadedBytes(read);
        if (held) {
            loaded = Math.min(loaded, total / 2); // a real server that reports 100% is about to finish
        }
        long elapsedMs = Math.max(1, env.clock().nowMs() - startMs);
        out.add("loading_start_time", startMs / MILLIS_PER_SECOND)
                .add("loading_total_bytes", total)
                .add("loading_rdb_used_mem", 0)
                .add("loading_loaded_bytes", loaded)
                .add("loading_loaded_perc", total == 0 ? 0.0 : 100.0 * loaded / total)
                .add(
                        "loading_eta_seconds",
                        loaded == 0 ? 1 : elapsedMs * (total - loaded) / loaded / MILLIS_PER_SECOND);
    }
}
