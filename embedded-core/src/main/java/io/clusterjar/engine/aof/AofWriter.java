package io.clusterjar.engine.aof;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.Engine;
import io.clusterjar.persistence.Disk;
import io.clusterjar.protocol.Args;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.time.Timers;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Writes the increment that is open: requests gather during a turn, go to the file at its end, and are made to last as
 * {@code appendfsync} says. With {@code always} the replies of the turn wait for that, with {@code everysec} it happens
 * beside everything else, once a second.
 *
 * <p>What cannot be written stays, and is tried again. With {@code always} the node ends instead: clients have been
 * promised what it cannot keep.
 */
final class AofWriter {
    private static final long SYNC_EVERY_MS = 1000;
    /** How long {@code everysec} lets writes wait for an fsync that is under way. */
    private static final long MAX_POSTPONED_MS = 2000;

    /** What cannot be written has no place. */
    static final long NOWHERE = -1;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final Engine engine;
    private final ServerConfig config;
    private final boolean inMemory;
    private final BooleanSupplier busy;
    private final Runnable whenLasting;
    private final AofTrouble trouble;
    private final AofText text;
    private final RespWriter buffer;
    private Disk.@Nullable Appender file;
    private long writtenBytes;
    private long lastingBytes;
    private long lastingOffset = -1;
    private boolean always;
    private boolean everySecond;
    /** Whether the open file is being made to last. */
    private boolean syncing;
    /** What is to come when it is. */
    private @Nullable Runnable whenSynced;
    /** How many files before it are. */
    private int closing;
    /** Earlier files that stay open until their background sync ends. */
    private final List<Disk.Appender> retired = new ArrayList<>();
    /** Whether replies wait for that. */
    private boolean holding;
    /**
     * So many bytes at the beginning of what has gathered are in the base that is being written. They are not to come after
     * it as well: so nothing is written until it is known whether the base lasts.
     */
    private int inBase;
    /** Another number whenever it was closed: what was under way then is of no interest any more. */
    private int life;

    private long syncedMs = NEVER;
    private long postponedMs = NEVER;
    private long delayedSyncs;
    private Timers.@Nullable Timer wake;

    /**
     * Writes nothing before {@link #open}.
     *
     * @param busy whether something else writes much in the background
     * @param whenLasting hears that {@link #lastingOffset} has changed
     */
    AofWriter(Engine engine, Disk disk, BooleanSupplier busy, Runnable whenLasting) {
        this.engine = engine;
        this.config = engine.config();
        trouble = new AofTrouble(engine);
        text = new AofText(engine.clock(), config);
        buffer = text.buffer();
        this.inMemory = disk.isInMemory();
        this.busy = busy;
        this.whenLasting = whenLasting;
        config.onChange(ConfigKey.APPENDFSYNC, this::readPolicy);
        readPolicy();
    }

    private void readPolicy() {
        String policy = config.text(ConfigKey.APPENDFSYNC);
        always = policy.equals("always");
        everySecond = policy.equals("everysec");
    }

    private long nowMs() {
        return engine.clock().monotonicNs() / NANOS_PER_MILLI;
    }

    // ---- the file

    boolean isOpen() {
        return file != null;
    }

    /**
     * Lets {@code next} come when little is left to do for {@link #finish}: at once, or when the disk has what is written
     * now. Not at all when it fails, or the file is closed before that.
     */
    void prepareToFinish(Runnable next) {
        Disk.Appender open = file;
        if (open == null || !everySecond || writtenBytes == lastingBytes) {
            next.run();
            return;
        }
        whenSynced = next;
        if (!syncing) {
            syncLater(open);
        }
    }

    /**
     * Writes all and makes it last before another file follows: only the last one may be cut short by a loss of power, or
     * what follows would be there without it. With {@code appendfsync no} nobody waits for that.
     *
     * @return false when the disk fails, and with {@code always} it throws
     */
    boolean finish() {
        write();
        Disk.Appender open = file;
        if (open == null || writtenBytes == lastingBytes || !always && !everySecond) {
            return true;
        }
        if (always) {
            syncHere(open);
            return true;
        }
        try {
            open.sync();
        } catch (UncheckedIOException e) {
            failedToSync(e);
            return false;
        }
        lasts(writtenBytes, buffer.length() == 0 ? engine.streamOffset() : lastingOffset);
        return true;
    }

    /**
     * Goes on in {@code next}, which has {@code lengthBytes}. The file before, which had its {@link #finish}, is closed. What
     * it has not taken waits for {@link #baseEnded}.
     *
     * @return the length of that
     */
    long open(Disk.Appender next, long lengthBytes) {
        Disk.Appender before = file;
        if (before != null) {
            closeLater(before);
        }
        text.nameDatabase();
        inBase = buffer.length();
        long bytesBefore = writtenBytes;
        file = next;
        writtenBytes = lengthBytes;
        lastingBytes = 0; // a process that was killed may have left bytes that only the operating system has
        text.anotherFile();
        return bytesBefore;
    }

    /** The base is no more on its way that was begun together with the open file: it {@code lasts}, or is given up. */
    void baseEnded(boolean lasts) {
        if (inBase == 0) {
            return;
        }
        if (lasts) {
            buffer.drop(inBase);
        }
        inBase = 0;
        if (buffer.length() == 0) {
            trouble.writing(null);
        } else {
            write();
        }
    }

    private void closeLater(Disk.Appender before) {
        int now = life;
        closing++;
        retired.add(before);
        if (always) {
            hold();
        }
        before.syncLater(failure -> {
            retired.remove(before);
            before.close();
            if (life == now) {
                closing--;
                ended(failure);
            }
        });
    }

    /** As {@link #makeLast()}, with a line at the end that is no request. */
    void makeLast(String comment) {
        if (file != null) {
            buffer.raw(comment);
        }
        makeLast();
    }

    /** Writes what has gathered and makes it last; only a warning tells when that fails, for the node ends anyway. */
    void makeLast() {
        Disk.Appender open = file;
        if (open == null) {
            return;
        }
        try {
            open.write(buffer.buffer(), 0, buffer.length());
            writtenBytes += buffer.length();
            buffer.truncate(0);
            inBase = 0;
            open.sync();
        } catch (UncheckedIOException e) {
            engine.log().warning("Fail to fsync the AOF file: " + AofTrouble.words(e));
            takeBack(open); // it may be tried again, when there is room
        }
    }

    /** Lets go of the file, and of what is not in it. */
    void close() {
        Disk.Appender open = file;
        file = null;
        if (wake != null) {
            wake.cancel();
            wake = null;
        }
        if (open != null) {
            open.close();
        }
        buffer.truncate(0);
        inBase = 0;
        whenSynced = null;
        writtenBytes = 0;
        lastingBytes = 0;
        lastingOffset = -1;
        postponedMs = NEVER;
        trouble.clear();
        syncing = false;
        closing = 0;
        life++;
        if (holding) {
            holding = false;
            engine.timers().after(0, engine::releaseReplies); // not within the command that asks for this
        }
    }

    /** Closes earlier files without waiting for their sync, so that Windows can delete them. Follows {@link #close}. */
    void closeRetired() {
        retired.forEach(Disk.Appender::close);
        retired.clear();
    }

    // ---- what is written

    void append(int in, Args words) {
        text.append(in, words);
    }

    /** Writes all, so that whoever begins to read there knows of no database; where that is, or {@link #NOWHERE}. */
    long pauseAt() {
        write();
        text.anotherFile();
        return file == null || buffer.length() > 0 ? NOWHERE : writtenBytes;
    }

    /** The end of a turn: writes, and makes last what has to. */
    void flush() {
        if (file == null) {
            return;
        }
        if (buffer.length() > 0 && !waitsForSync()) {
            write();
        }
        sync();
    }

    /** For somebody who has his reply before the turn ends: what it promises is kept before this returns. */
    void keepPromise() {
        Disk.Appender open = file;
        if (open != null) {
            write();
            if (always && writtenBytes > lastingBytes && !spared()) {
                syncHere(open);
            }
        }
    }

    /**
     * For somebody whose reply nobody holds: tells whether what it promises is kept, which the ends of turns see to.
     *
     * @return null when it is kept already
     */
    @Nullable
    BooleanSupplier promise() {
        if (!mayHold()) {
            keepPromise();
            return null;
        }
        Disk.Appender open = file;
        long upTo = writtenBytes + buffer.length();
        if (open == null || !always || spared() || lastingBytes == upTo && closing == 0) {
            return null;
        }
        int now = life;
        return () -> life != now
                || closing == 0 && (file != open || lastingBytes >= upTo)
                || !holding && (!always || spared());
    }

    /** While the disk makes the file last, to write more may take long. */
    private boolean waitsForSync() {
        if (!syncing || inMemory) {
            return false;
        }
        if (!everySecond) {
            return holding; // goes with the next fsync, and so do its replies
        }
        if (postponedMs == NEVER) {
            postponedMs = nowMs();
        }
        long leftMs = postponedMs + MAX_POSTPONED_MS - nowMs();
        if (leftMs > 0) {
            wakeAfter(leftMs);
            return true;
        }
        delayedSyncs++;
        trouble.warn(
                "Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer without waiting for "
                        + "fsync to complete, this may slow down Redis.");
        return false;
    }

    private void write() {
        Disk.Appender to = file;
        int length = buffer.length();
        postponedMs = NEVER;
        if (to == null || length == 0 || inBase > 0) {
            return;
        }
        long beganNs = engine.clock().monotonicNs();
        try {
            to.write(buffer.buffer(), 0, length);
        } catch (UncheckedIOException e) {
            failedToWrite(to, e);
            return;
        }
        engine.took("aof-write", engine.clock().monotonicNs() - beganNs);
        writtenBytes += length;
        buffer.truncate(0);
        if (trouble.isWriting()) {
            trouble.writing(null);
        }
    }

    private void failedToWrite(Disk.Appender to, UncheckedIOException failure) {
        trouble.warn("Error writing to the AOF file: " + AofTrouble.words(failure));
        if (always) {
            engine.log()
                    .warning("Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...");
            throw failure;
        }
        takeBack(to);
        trouble.writing(AofTrouble.words(failure));
        wakeAfter(SYNC_EVERY_MS);
    }

    /** A part may have been written: it is cut off, or else counts. */
    private void takeBack(Disk.Appender to) {
        try {
            to.truncate(writtenBytes);
        } catch (UncheckedIOException e) {
            int part = (int) Math.max(0, Math.min(buffer.length(), to.lengthBytes() - writtenBytes));
            writtenBytes += part;
            buffer.drop(part);
            inBase = Math.max(0, inBase - part);
        }
    }

    // ---- making it last

    private boolean mayHold() {
        return !inMemory && engine.mayHoldReplies();
    }

    private void hold() {
        if (!holding && mayHold()) {
            holding = true;
            engine.holdReplies();
        }
    }

    private void release() {
        if (holding && !syncing && closing == 0) {
            holding = false;
            engine.releaseReplies();
        }
    }

    private boolean spared() {
        return busy.getAsBoolean() && config.flag(ConfigKey.NO_APPENDFSYNC_ON_REWRITE);
    }

    private void sync() {
        Disk.Appender open = file;
        if (open == null || syncing && (holding || !always)) {
            return;
        }
        if (writtenBytes == lastingBytes && !trouble.isSyncing()) {
            allLasts();
        } else if (always && !spared()) {
            if (mayHold() && !syncing) {
                hold();
                syncLater(open);
            } else {
                syncHere(open);
            }
        } else if (always || everySecond) {
            long waitMs = syncedMs + SYNC_EVERY_MS - nowMs();
            if (waitMs <= 0 && !spared()) {
                syncLater(open);
            } else {
                wakeAfter(waitMs > 0 ? waitMs : SYNC_EVERY_MS);
            }
        }
    }

    /** On the node's own thread: where it takes no time, or where all stand still for who asks from inside. */
    private void syncHere(Disk.Appender open) {
        long beganNs = engine.clock().monotonicNs();
        try {
            open.sync();
        } catch (UncheckedIOException e) {
            throw cannotLast(e);
        }
        long tookNs = engine.clock().monotonicNs() - beganNs;
        engine.took("aof-fsync-always", tookNs);
        if (inMemory && tookNs >= NANOS_PER_MILLI && !holding && engine.mayHoldReplies()) {
            holding = true;
            engine.holdReplies();
            engine.timers().after(0, this::release); // the node stands still from the end of the turn on, until then
        }
        lasts(writtenBytes, engine.streamOffset());
    }

    private void syncLater(Disk.Appender open) {
        int now = life;
        long bytes = writtenBytes;
        long upTo = buffer.length() == 0 ? engine.streamOffset() : lastingOffset;
        long beganNs = engine.clock().monotonicNs();
        syncing = true;
        syncedMs = nowMs();
        open.syncLater(failure -> {
            if (life != now) {
                return;
            }
            syncing = false;
            if (holding) {
                engine.took("aof-fsync-always", engine.clock().monotonicNs() - beganNs);
            }
            if (failure == null && file == open) {
                lasts(bytes, upTo);
            }
            ended(failure);
            Runnable next = whenSynced;
            whenSynced = null;
            if (next != null && failure == null) {
                next.run();
            }
        });
    }

    /** One file lasts, or does not. */
    private void ended(@Nullable Throwable failure) {
        if (failure != null) {
            if (always) {
                throw cannotLast(failure);
            }
            failedToSync(failure);
        }
        release();
    }

    private RuntimeException cannotLast(Throwable failure) {
        engine.log()
                .warning("Can't persist AOF for fsync error when the AOF fsync policy is 'always': "
                        + AofTrouble.words(failure) + ". Exiting...");
        return failure instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(failure);
    }

    private void failedToSync(Throwable failure) {
        trouble.warn("Fail to fsync the AOF file: " + AofTrouble.words(failure));
        trouble.syncing(AofTrouble.words(failure));
        wakeAfter(SYNC_EVERY_MS);
    }

    private void lasts(long bytes, long upTo) {
        lastingBytes = Math.max(lastingBytes, bytes);
        if (trouble.isSyncing()) {
            trouble.syncing(null);
        }
        tellLasting(upTo);
    }

    /** Nothing is left to make last: so all that was replicated does, were it only what no log tells of. */
    private void allLasts() {
        if (buffer.length() == 0 && (always || everySecond)) {
            tellLasting(engine.streamOffset());
        }
    }

    private void tellLasting(long upTo) {
        if (closing == 0 && upTo > lastingOffset) {
            lastingOffset = upTo;
            whenLasting.run();
        }
    }

    /** The next turn of the node comes by then, and with its end another attempt. */
    private void wakeAfter(long delayMs) {
        if (wake == null) {
            wake = engine.timers().after(delayMs, () -> wake = null);
        }
    }

    // ---- how it stands

    /** What is wrong with the disk. */
    AofTrouble trouble() {
        return trouble;
    }

    /** Up to which offset of replication everything lasts; -1 while no file is written. */
    long lastingOffset() {
        return file == null ? -1 : lastingOffset;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    int bufferedBytes() {
        return buffer.length();
    }

    int pendingSyncs() {
        return closing + (syncing ? 1 : 0);
    }

    long delayedSyncs() {
        return delayedSyncs;
    }
}
