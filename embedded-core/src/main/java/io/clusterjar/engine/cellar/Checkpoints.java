package io.clusterjar.engine.cellar;

import io.clusterjar.base.Bytes;
import io.clusterjar.config.ConfigKey;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.Load;
import io.clusterjar.engine.aof.AppendOnlyFile;
import io.clusterjar.engine.aof.Position;
import io.clusterjar.persistence.Annex;
import io.clusterjar.persistence.BlobStore;
import io.clusterjar.persistence.BlobStore.CorruptBlobs;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.RdbInfo;
import io.clusterjar.persistence.Source;
import io.clusterjar.persistence.ValueCellar;
import io.clusterjar.store.CorruptImage;
import io.clusterjar.store.EncodingLimits;
import io.clusterjar.store.ImageIn;
import io.clusterjar.store.ImageOut;
import io.clusterjar.store.Keyspace;
import io.clusterjar.time.Timers;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.LinkedHashMap;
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
 * <p>A clean shutdown leaves the marker file {@value #IN_ORDER} with the number of value chunks. The next start then
 * only reads the key tables. Without the marker, the off-heap store is recovered and the AOF tail is replayed. On any
 * inconsistency the checkpoint is discarded and the whole AOF is loaded, which does not depend on it.
 *
 * <p>Used by the node's thread only.
 */
public final class Checkpoints {
    private static final String IMAGE = "checkpoint";
    private static final String TEMPORARY = "temp-checkpoint";
    private static final String IN_ORDER = "ended-in-order";
    /** Marker file: an RDB was saved after the last checkpoint. It matters only if the AOF is disabled. */
    private static final String SAVED_SINCE = "saved-since";

    private static final byte[] HEAD = Bytes.latin1("clusterjar checkpoint 3");
    private static final long CHECK_EVERY_MS = 1000;
    /** A new checkpoint also requires the AOF to have grown by its covered size divided by this. */
    private static final int TAIL_PART = 4;
    /** After a checkpoint, the next one waits for this multiple of its duration. */
    private static final int TIME_PART = 30;
    /** Delay after a failed checkpoint. */
    private static final long RETRY_MS = 60_000;

    private final Engine engine;
    private final Disk disk;
    private final Annex annex;
    private final AppendOnlyFile log;
    private final Supplier<RdbInfo> origin;
    private final BooleanSupplier incomplete;
    private final Runnable checks = this::check;
    private @Nullable ValueCellar cellar;
    private Timers.@Nullable Timer check;
    /** Earliest monotonic time for the next checkpoint. */
    private long restedMs;

    /** The AOF position of the last checkpoint, or null if there is no checkpoint or no AOF. */
    private @Nullable Position covered;

    private long coveredBytes;
    /** Incremented for each checkpoint, so that a superseded one is not committed. */
    private int image;

    private boolean writing;
    /** The file last written in the background. It may still be open for its fsync. */
    private Disk.@Nullable Appender background;
    /** The RDB file name that the next incarnation will load. */
    private String savedName = "";
    /** True if an RDB was saved after the uncommitted checkpoint was started. */
    private boolean savedMeanwhile;

    /**
     * Creates the checkpoint manager of a node.
     *
     * @param origin supplies the current replication ID and offset
     * @param incomplete returns true during a load, when no checkpoint may be written
     */
    public Checkpoints(
            Engine engine,
            Disk disk,
            Annex annex,
            AppendOnlyFile log,
            Supplier<RdbInfo> origin,
            BooleanSupplier incomplete) {
        this.log = log;
        this.incomplete = incomplete;
        this.engine = engine;
        this.disk = disk;
        this.annex = annex;
        this.origin = origin;
    }


    /**
     * Restores the last checkpoint into an empty engine, or creates an empty off-heap store.
     *
     * @param lines receives progress messages
     * @return null if the data must be loaded from the AOF or RDB
     */
    public @Nullable Restored load(Consumer<String> lines) {
        byte[] inOrder = disk.read(IN_ORDER);
        savedName = engine.config().text(ConfigKey.DBFILENAME);
        if (inOrder == null
                && !engine.config().flag(ConfigKey.APPENDONLY)
                && disk.read(SAVED_SINCE) != null
                && disk.list().contains(savedName)) {
            disk.delete(IMAGE);
        }
        disk.delete(SAVED_SINCE);
        disk.delete(IN_ORDER); // first, so that a crash from now on is not mistaken for a clean shutdown
        disk.delete(TEMPORARY);
        try (Source file = disk.open(IMAGE);
                Source again = disk.open(IMAGE)) {
            Restored restored = file == null || again == null
                    ? null
                    : load(file, again, inOrder == null ? null : Bytes.text(inOrder), lines);
            if (restored != null) {
                return restored;
            }
        } catch (CorruptImage | CorruptBlobs e) {
            giveUp(e);
            return null;
        }
        beginEmpty();
        return null;
    }

    /** Discards a checkpoint that proved unusable and continues with an empty store. */
    public void giveUp(RuntimeException why) {
        engine.log().warning("Ignoring the checkpoint " + disk.path() + "/" + IMAGE + ": " + why.getMessage());
        beginEmpty();
    }

    private void beginEmpty() {
        engine.libraries().clear();
        disk.delete(IMAGE);
        covered = null;
        use(annex.opener().create());
    }

    private ValueCellar use(BlobStore blobs) {
        ValueCellar opened = new ValueCellar(blobs, () -> EncodingLimits.of(engine.config()));
        cellar = opened;
        engine.databases().useCellar(opened, annex.heapBytes());
        return opened;
    }

    private Restored load(Source file, Source again, @Nullable String pieces, Consumer<String> lines) {
        boolean inOrder = pieces != null;
        ImageIn in = new ImageIn(file, again, file.lengthBytes(), engine.memory());
        if (!Arrays.equals(in.bytes(), HEAD)) {
            throw new CorruptImage("the checkpoint has an unsupported format version");
        }
        String logFile = Bytes.text(in.bytes());
        Position position = new Position(logFile, in.number());
        String newestPart = Bytes.text(in.bytes());
        Map<String, String> history = new LinkedHashMap<>();
        for (long left = in.number(); left > 0; left--) {
            history.put(Bytes.text(in.bytes()), Bytes.text(in.bytes()));
        }
        List<byte[]> functions = new ArrayList<>();
        for (long left = in.number(); left > 0; left--) {
            functions.add(in.bytes());
        }
        ValueCellar opened = use(annex.opener().open(inOrder));
        Keyspace keys = engine.databases();
        keys.read(in, opened);
        functions.forEach(engine.libraries()::put);
        if (pieces != null && !pieces.equals(Long.toString(opened.pieces()))) {
            throw new CorruptBlobs("expected " + pieces + " off-heap value chunks, found " + opened.pieces(), null);
        }
        opened.resume(keys.awayCount(), keys::forEachTicket, inOrder);
        if (logFile.isEmpty() || !engine.config().flag(ConfigKey.APPENDONLY)) {
            boolean logs = engine.config().flag(ConfigKey.APPENDONLY);
            if (logs && !inOrder && !log.newestPart().equals(newestPart)) {
                throw new CorruptImage("a new AOF was started after the checkpoint");
            }
            return new Restored(RdbInfo.read(history), null);
        }
        Load tail = log.resume(position, lines);
        if (tail == null) {
            throw new CorruptImage("the AOF no longer contains the position of the checkpoint");
        }
        covered = position;
        coveredBytes = tail.loadedBytes() + position.offsetBytes();
        return new Restored(inOrder && log.endsAt(position) ? RdbInfo.read(history) : null, tail);
    }

    /**
     * The result of restoring a checkpoint.
     *
     * @param origin the replication state, or null if only the AOF can provide it
     * @param tail the AOF tail to replay, or null if there is none and an enabled AOF must be rewritten. If it throws
     *     {@link CorruptImage} or {@link CorruptBlobs}, call {@link #giveUp}
     */
    public record Restored(
            @Nullable RdbInfo origin, @Nullable Load tail) {}

    /** Starts checking periodically whether a checkpoint is due. */
    public void start() {
        check = engine.timers().after(CHECK_EVERY_MS, checks);
    }

    private long nowMs() {
        return engine.clock().monotonicNs() / 1_000_000;
    }


    private void check() {
        check = engine.timers().after(CHECK_EVERY_MS, checks);
        // the AOF may have been rewritten
        long knownBytes = covered != null && log.has(covered.file()) ? coveredBytes : 0;
        long grownBytes = Math.abs(log.lengthBytes() - knownBytes); // negative if the AOF was disabled
        boolean due = grownBytes > Math.max(annex.tailBytes(), knownBytes / TAIL_PART) && nowMs() >= restedMs;
        if (due && !writing && !engine.innerCalls().isSuspended() && !incomplete.getAsBoolean()) {
            begin();
        }
    }

    /** Writes a checkpoint of the current state. It takes effect once it is durable. */
    private void begin() {
        ValueCellar values = cellar;
        Position place = log.position();
        if (values == null || log.isKept() && place == null) { // the AOF tail could not be located later
            return;
        }
        savedMeanwhile = false;
        long beganMs = nowMs();
        long placeBytes = log.lengthBytes();
        Disk.Appender file = null;
        try {
            file = write(values);
        } catch (UncheckedIOException e) {
            failed(e);
        }
        long endedMs = nowMs();
        restedMs = endedMs + (file == null ? RETRY_MS : (endedMs - beganMs) * TIME_PART);
        if (file != null) {
            Disk.Appender written = file;
            int number = ++image;
            writing = true;
            background = written;
            written.syncLater(failure -> {
                written.close();
                if (number == image) {
                    putInPlace(failure, thrown -> {
                        if (number == image) {
                            ended(values, place, placeBytes, thrown);
                        }
                    });
                }
            });
        }
    }

    private void putInPlace(@Nullable Throwable failure, Consumer<@Nullable Throwable> whenDone) {
        if (failure != null) {
            whenDone.accept(failure);
            return;
        }
        try {
            disk.renameLater(TEMPORARY, IMAGE, whenDone);
        } catch (UncheckedIOException e) {
            whenDone.accept(e);
        }
    }

    private void ended(ValueCellar values, @Nullable Position place, long placeBytes, @Nullable Throwable failure) {
        writing = false;
        if (failure == null) {
            covered = place;
            coveredBytes = placeBytes;
            if (!savedMeanwhile) {
                forgetSaved();
            }
            values.keep();
        } else {
            restedMs = nowMs() + RETRY_MS;
            failed(failure);
        }
    }

    private void forgetSaved() {
        try {
            disk.deleteLater(SAVED_SINCE);
        } catch (UncheckedIOException e) {
            engine.log()
                    .warning(
                            "Cannot delete the save marker; a restart may load the older RDB instead of the checkpoint: "
                                    + e.getMessage());
        }
    }

    private void failed(Throwable failure) {
        engine.log().warning("Cannot write a checkpoint; the previous one remains valid: " + failure.getMessage());
        try {
            disk.deleteLater(TEMPORARY); // the AOF needs the disk space
        } catch (UncheckedIOException e) {
            engine.log().warning("Cannot delete the incomplete checkpoint: " + e.getMessage());
        }
    }

    /** Writes the temporary file and returns it open, or returns null if the off-heap store is full. */
    private Disk.@Nullable Appender write(ValueCellar values) {
        if (!engine.databases().prepareImage()) {
            return null;
        }
        Disk.Appender file = disk.create(TEMPORARY);
        try {
            ImageOut out = new ImageOut(file::write);
            out.bytes(HEAD);
            Position position = log.position();
            out.bytes(Bytes.latin1(position == null ? "" : position.file()));
            out.number(position == null ? 0 : position.offsetBytes());
            out.bytes(Bytes.latin1(position == null ? log.newestPart() : ""));
            Map<String, String> history = origin.get().auxiliary();
            out.number(history.size());
            history.forEach((name, value) -> {
                out.bytes(Bytes.latin1(name));
                out.bytes(Bytes.latin1(value));
            });
            List<byte[]> sources = List.copyOf(engine.libraries().sources());
            out.number(sources.size());
            sources.forEach(out::bytes);
            engine.databases().write(out);
            out.end();
            values.begin();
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
    public void saved(String file) {
        if (!file.equals(savedName)) {
            return;
        }
        savedMeanwhile = true;
        try {
            Disk.Appender mark = disk.create(SAVED_SINCE);
            mark.syncLater(failure -> mark.close());
        } catch (UncheckedIOException e) {
            engine.log()
                    .warning(
                            "Cannot create the save marker; a restart will load the last checkpoint instead of the RDB: "
                                    + e.getMessage());
        }
    }


    /**
     * Writes a final checkpoint and the clean shutdown marker. No command may run afterwards. During a load or a
     * suspended script nothing is written, so the next start recovers as after a kill, without the script's changes.
     */
    public void end() {
        ValueCellar values = cellar;
        if (values == null || incomplete.getAsBoolean() || engine.innerCalls().isSuspended()) {
            return;
        }
        stop();
        image++;
        try {
            if (writeAndSync(values)) {
                disk.rename(TEMPORARY, IMAGE);
                disk.delete(SAVED_SINCE);
                values.keep();
                String pieces = Long.toString(values.pieces());
                values.close();
                disk.replace(IN_ORDER, Bytes.latin1(pieces));
            }
        } catch (UncheckedIOException e) {
            failed(e);
        }
        cellar = null;
    }

    /**
     * Writes and closes the temporary file, because Windows cannot rename an open file. Returns false if the store is
     * full.
     */
    private boolean writeAndSync(ValueCellar values) {
        try (Disk.Appender file = write(values)) {
            if (file != null) {
                file.sync();
            }
            return file != null;
        }
    }

    /** Stops without writing a checkpoint. */
    public void stop() {
        if (check != null) {
            check.cancel();
            check = null;
        }
        if (background != null) {
            background.close(); // otherwise Windows cannot rename or delete the temporary file
            background = null;
        }
    }

    /** Stops and deletes the checkpoint, for a node reset. */
    public void beginAnew() {
        stop();
        image++;
        writing = false;
        disk.delete(IMAGE);
        disk.delete(SAVED_SINCE);
    }
}
