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
 * A node's append-only file, from {@code appendonly} on: loaded at the start, written at the end of each turn, rewritten
 * in the background when it has grown or somebody asks for it. On a replica it holds what the master says.
 *
 * <p>A rewriting begins another increment at the moment whose data the new base has; when the base lasts, both take the
 * place of all before. A node that is told to keep a file while it runs begins with that, and has one only then. The
 * node's own thread only.
 */
public final class AppendOnlyFile implements Feed {
    private static final long DISK_WARNING_INTERVAL_MS = 10_000;
    private static final long CHECK_EVERY_MS = 1000;

    private enum State {
        OFF,
        /** The first base is being written: nothing would be loaded yet. */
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
    /** Bytes of the files that are loaded before the one that is written. */
    private long closedBytes;
    /** Bytes of all when they were rewritten last. */
    private long rewrittenBytes;

    private @Nullable RdbInfo origin;
    private Timers.@Nullable Timer check;

    /**
     * The file of {@code engine}, on {@code disk}.
     *
     * @param child writes the bases
     * @param saving whose snapshots are not written at the same time
     * @param whenLasting hears that {@link #lastingOffset} has changed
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

    // ---- life

    /**
     * Begins to load what was written, if the node is to keep a file. The file is open when all is loaded.
     *
     * @param lines where operators read what is loaded
     * @return null when it keeps none; else nothing but this is loaded, as by Redis
     * @throws CorruptAof when it is damaged, now or while it is loaded: the node must not start then, and nothing was
     *     changed
     * @throws UncheckedIOException when it cannot be read or written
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
     * Goes on with data that are there already, as they were at some place of the file: what came after that is to be
     * loaded.
     *
     * @return null when the file does not reach back to it; then nothing has happened
     * @throws CorruptAof as {@link #start}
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

    /** Whether {@code place} is the end of the file that was found: nobody has written on since it was noted. */
    public boolean endsAt(Position place) {
        AofManifest.Part newest = files.manifest().newestIncrement();
        return newest.name().equals(place.file()) && files.lengthBytes(newest) == place.offsetBytes();
    }

    /** Whether an increment of that name would be loaded; one that was rewritten is not. */
    public boolean has(String increment) {
        return files.manifest().increments().stream()
                .anyMatch(part -> part.name().equals(increment));
    }

    /**
     * Begins with data that are there already, and in no file.
     *
     * @throws UncheckedIOException when it cannot: nobody would notice that nothing is written down
     */
    public void startAnew() {
        started = true;
        if (config.flag(ConfigKey.APPENDONLY) && !begin()) {
            throw Disk.failure("Cannot create the append only file in " + disk.path());
        }
    }

    /** Whether a file is kept, or begun. */
    public boolean isKept() {
        return state != State.OFF;
    }

    /** Where the next command will stand; null when no file is kept, or it cannot be written. */
    public @Nullable Position position() {
        long offsetBytes = state == State.ON ? writer.pauseAt() : AofWriter.NOWHERE;
        return offsetBytes == AofWriter.NOWHERE
                ? null
                : new Position(files.manifest().newestIncrement().name(), offsetBytes);
    }

    /**
     * What would be loaded now, by the name of its newest part; another as soon as a file was begun anew. Empty when there
     * is nothing that could be.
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

    /** How long all files are that would be loaded, in bytes; 0 when none is kept. */
    public long lengthBytes() {
        return state == State.ON ? currentBytes() : 0;
    }

    /** Loads the files, and goes on in the last one. */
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
            first.writeAtOnce(); // of no data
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
     * Writes the first base at once if there is none yet, for the node is about to end and cannot wait for it. Else all
     * that came since would be lost, and what was there before be back. Not when the data are half loaded.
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
     * Writes all and makes it last, for the node is about to end, with data of {@code origin}. One that still loads does not
     * know what data it has: then the file goes on saying what it said.
     */
    public void makeLast(RdbInfo origin) {
        writer.makeLast(engine.isLoading() ? "" : EndMark.of(origin));
    }

    /** What history the data have that were loaded at the start; null when the file does not tell. */
    public @Nullable RdbInfo origin() {
        return origin;
    }

    /** Lets go of the file, in which everything is. */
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
        whenLasting.run(); // who waits for it waits in vain
    }

    /** Forgets everything that was written, for a node that begins anew. */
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

    /** Begins to keep a file of data that are there already. */
    private boolean begin() {
        cancelRewriting(); // one that was asked for without a file to go on in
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

    /** {@code DEBUG LOADAOF}: loads what is in the files in place of all data; false when there is none, or damage. */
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

    // ---- what it is told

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

    /** A replica takes no writes of clients, but one that reads may bring an estimate up to date. */
    private boolean isForAClient() {
        Connection asking = engine.running();
        return asking != null && asking.kind() != Caller.Kind.MASTER && asking.kind() != Caller.Kind.NODE;
    }

    /** Nothing more is added to a file that lacks something; the next begins when the turn is over. */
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

    /** For somebody who has his reply before the turn ends: what it promises is kept before this returns. */
    public void keepPromise() {
        writer.keepPromise();
    }

    /**
     * For somebody whose reply nobody holds back: tells, between turns, whether what it promises is kept.
     *
     * @return null when it is kept already
     */
    public @Nullable BooleanSupplier promise() {
        return writer.promise();
    }

    // ---- rewriting

    /** Whether a base is being written. */
    public boolean rewrites() {
        return base != null;
    }

    /** Whether one could be begun now: not with half of a transaction or a script in it, the whole of which follows. */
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

    /** Begins as soon as nothing is in the way; who asks for it does not wait for the end of a series of failures. */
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

    /** Begins to write the data as they are now; false when the disk does not take even that. */
    boolean rewrite() {
        scheduled = false;
        if (state == State.ON && !writer.finish()) {
            failed(Disk.failure("cannot fsync the previous AOF file"));
            return false;
        }
        try {
            if (state == State.OFF) {
                files.find(); // nobody has looked yet, or not since others may have changed them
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
            writer.close(); // what is in it would be of no use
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

    // ---- how it stands

    /** Why clients may not write, in the operating system's words; null when they may. */
    @Nullable
    String failure() {
        return state == State.OFF ? null : writer.trouble().why();
    }

    /** Up to which offset of replication everything is in the file and lasts; -1 while none is kept. */
    public long lastingOffset() {
        return state == State.ON ? writer.lastingOffset() : -1;
    }

    /** Whether the node may end without the data being lost that only the first base would have. */
    public boolean mayEnd() {
        return state != State.BEGINS;
    }

    /** The section {@code Persistence} of {@code INFO}. */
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
        if (state != State.OFF || config.flag(ConfigKey.APPENDONLY)) { // which is loaded, or about to be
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
