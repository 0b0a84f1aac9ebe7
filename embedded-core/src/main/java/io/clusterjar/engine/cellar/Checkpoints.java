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
 * Keeps the values of a node that its heap has no room for, and from time to time an image of all its keys beside them.
 * An image and the values that it knows of are a checkpoint: the node as it stood between two turns. With what the log
 * says since then it is the node as it ended.
 *
 * <p>A node that ended in order leaves the file {@value #IN_ORDER}, which says how many pieces its values are in: then nothing has to be looked at, and it opens as
 * fast as its keys are read. Without it the values are made sound first and the tail of the log is done again. Whenever
 * anything does not fit, all is forgotten and comes from the whole log, which needs none of this.
 *
 * <p>The node's own thread only.
 */
public final class Checkpoints {
    private static final String IMAGE = "checkpoint";
    private static final String TEMPORARY = "temp-checkpoint";
    private static final String IN_ORDER = "ended-in-order";
    /** Is there when all data were saved after the image was written, while no log was kept. */
    private static final String SAVED_SINCE = "saved-since";

    private static final byte[] HEAD = Bytes.latin1("clusterjar checkpoint 3");
    private static final long CHECK_EVERY_MS = 1000;
    /** Another checkpoint is worth while only when the log has grown by one part in so many, too. */
    private static final int TAIL_PART = 4;
    /** They take at most one part in so many of the node's time. */
    private static final int TIME_PART = 30;
    /** After one that failed, another is not tried before. */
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
    /** When the next one may begin. */
    private long restedMs;

    /** The place in the log that the last image belongs to, and how long all was up to there; null without either. */
    private @Nullable Position covered;

    private long coveredBytes;
    /** Another number for each image, so that one that was overtaken is not put in place. */
    private int image;

    private boolean writing;
    /** The image last written in the background. It may still be open for its sync. */
    private Disk.@Nullable Appender background;
    /** Where the next life looks for data that were saved. */
    private String savedName = "";
    /** Whether they were saved since an image was begun that is not in place yet. */
    private boolean savedMeanwhile;

    /**
     * Keeps values of {@code engine} in {@code annex}, and images on {@code disk}.
     *
     * @param log says what happened since the last checkpoint
     * @param origin tells what history the data have now
     * @param incomplete whether other data are being loaded, so that there can be no checkpoint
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

    // ---- the beginning

    /**
     * Takes up what was left, into an engine without keys; or begins with nothing.
     *
     * @param lines where operators read what is loaded
     * @return null when the data must come from elsewhere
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
        disk.delete(IN_ORDER); // first, for whoever ends now has not ended in order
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

    /** What was taken up is of no use, as has turned out: begins with nothing. */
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
     * The data are there as they were at a checkpoint.
     *
     * @param origin their history; null when only the log can tell, if it does
     * @param tail what is to be loaded on top; null for nothing, then a log has to begin anew. When {@link CorruptImage} or
     *     {@link CorruptBlobs} comes out of it, it was all in vain: {@link #giveUp}
     */
    public record Restored(
            @Nullable RdbInfo origin, @Nullable Load tail) {}

    /** Begins to look whether another checkpoint is due. */
    public void start() {
        check = engine.timers().after(CHECK_EVERY_MS, checks);
    }

    private long nowMs() {
        return engine.clock().monotonicNs() / 1_000_000;
    }

    // ---- from time to time

    private void check() {
        check = engine.timers().after(CHECK_EVERY_MS, checks);
        long knownBytes = covered != null && log.has(covered.file()) ? coveredBytes : 0; // it may be rewritten
        long grownBytes = Math.abs(log.lengthBytes() - knownBytes); // shorter when it is kept no more
        boolean due = grownBytes > Math.max(annex.tailBytes(), knownBytes / TAIL_PART) && nowMs() >= restedMs;
        if (due && !writing && !engine.innerCalls().isSuspended() && !incomplete.getAsBoolean()) {
            begin();
        }
    }

    /** Writes an image of this moment; it counts when it lasts. */
    private void begin() {
        ValueCellar values = cellar;
        Position place = log.position();
        if (values == null || log.isKept() && place == null) { // or nobody could tell what came after it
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
            disk.deleteLater(TEMPORARY); // the log needs its room
        } catch (UncheckedIOException e) {
            engine.log().warning("Cannot delete the incomplete checkpoint: " + e.getMessage());
        }
    }

    /** Null when there is no room for it. */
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

    /** All data were saved in {@code file}: without a log that is what a node comes back with that is killed now, if it looks there. */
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

    // ---- the end

    /**
     * Leaves all in order: nothing is asked of the node any more. A node that ends in the midst of a script is left as one that
     * was killed, without what the script has done.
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

    /** Writes the temporary image and closes it, because Windows cannot rename an open file. False if no room. */
    private boolean writeAndSync(ValueCellar values) {
        try (Disk.Appender file = write(values)) {
            if (file != null) {
                file.sync();
            }
            return file != null;
        }
    }

    /** Stops; what is there is left as it is. */
    public void stop() {
        if (check != null) {
            check.cancel();
            check = null;
        }
        if (background != null) {
            background.close(); // Windows could neither rename nor delete the temporary image otherwise
            background = null;
        }
    }

    /** Forgets everything, for a node that begins anew. */
    public void beginAnew() {
        stop();
        image++;
        writing = false;
        disk.delete(IMAGE);
        disk.delete(SAVED_SINCE);
    }
}
