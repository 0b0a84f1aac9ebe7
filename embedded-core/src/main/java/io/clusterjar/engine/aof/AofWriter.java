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
 * Writes the open incremental file. Commands are buffered during an event-loop iteration, written at its end, and
 * fsynced according to {@code appendfsync}. With {@code always}, the iteration's replies wait for the fsync. With
 * {@code everysec}, it runs in the background once a second.
 *
 * <p>After a write error the data stays buffered and is retried. With {@code always} the node exits instead, because it
 * cannot guarantee durability.
 */
final class AofWriter {
    private static final long SYNC_EVERY_MS = 1000;
    /** The longest time that {@code everysec} postpones a write while an fsync is in progress. */
    private static final long MAX_POSTPONED_MS = 2000;

    /** The result of {@link #pauseAt} if the buffer could not be written. */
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
    /** True while an fsync of the open file is in progress. */
    private boolean syncing;
    /** Runs when that fsync succeeds. */
    private @Nullable Runnable whenSynced;
    /** The number of earlier files whose fsync is still in progress. */
    private int closing;
    /** Earlier files that stay open until their background sync ends. */
    private final List<Disk.Appender> retired = new ArrayList<>();
    /** True while replies are held for an fsync. */
    private boolean holding;
    /**
     * The length of the buffer prefix that the base being written also contains. It must not be applied twice, so
     * nothing is written until the rewrite succeeds or fails.
     */
    private int inBase;
    /** Incremented on close, so that callbacks of earlier fsyncs are ignored. */
    private int life;

    private long syncedMs = NEVER;
    private long postponedMs = NEVER;
    private long delayedSyncs;
    private Timers.@Nullable Timer wake;

    /**
     * Creates a writer without an open file.
     *
     * @param busy returns true while a background save or rewrite is running
     * @param whenLasting runs when {@link #lastingOffset} changes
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

    // ---- file lifecycle

    boolean isOpen() {
        return file != null;
    }

    /**
     * Runs {@code next} once the bytes written so far are fsynced, so that {@link #finish} blocks only briefly. It does
     * not run if the fsync fails or the file is closed first.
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
     * Writes and fsyncs the file before a new one is started. A power loss may truncate only the last file, or the AOF
     * would have a gap. With {@code appendfsync no} the fsync is skipped.
     *
     * @return false if the fsync fails; with {@code always} the method throws instead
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
     * Switches to {@code next}, whose length is {@code lengthBytes}, and closes the previous file. {@link #finish} must
     * have been called. Bytes still buffered wait for {@link #baseEnded}.
     *
     * @return the length of the previous file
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
        lastingBytes = 0; // a killed process may have left bytes that are only in the page cache
        text.anotherFile();
        return bytesBefore;
    }

    /** Handles the end of the rewrite that started with the open file. */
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

    /** Appends an annotation, then calls {@link #makeLast()}. */
    void makeLast(String comment) {
        if (file != null) {
            buffer.raw(comment);
        }
        makeLast();
    }

    /** Writes and fsyncs the buffer, usually before shutdown. A failure is only logged. */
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
            takeBack(open); // allows a retry when disk space is available
        }
    }

    /** Closes the file and discards the buffer. */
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
            engine.timers().after(0, engine::releaseReplies); // not inside the command that closes the AOF
        }
    }

    /** Closes earlier files without waiting for their sync, so that Windows can delete them. Follows {@link #close}. */
    void closeRetired() {
        retired.forEach(Disk.Appender::close);
        retired.clear();
    }

    // ---- writing

    void append(int in, Args words) {
        text.append(in, words);
    }

    /**
     * Writes the buffer and returns an offset from which loading can start, or {@link #NOWHERE}. The next command will
     * be preceded by {@code SELECT}.
     */
    long pauseAt() {
        write();
        text.anotherFile();
        return file == null || buffer.length() > 0 ? NOWHERE : writtenBytes;
    }

    /** Writes the buffer and fsyncs as the policy requires. Called at the end of each iteration. */
    void flush() {
        if (file == null) {
            return;
        }
        if (buffer.length() > 0 && !waitsForSync()) {
            write();
        }
        sync();
    }

    /** Applies the fsync policy synchronously, for a caller that gets its reply before the iteration ends. */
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
     * Returns a condition that becomes true when the writes so far satisfy the fsync policy, for a caller whose reply
     * the engine does not hold. Returns null if they already do.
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

    /** Returns true if the write should be postponed, because writing during an fsync can block. */
    private boolean waitsForSync() {
        if (!syncing || inMemory) {
            return false;
        }
        if (!everySecond) {
            return holding; // the next fsync covers these writes and their replies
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

    /** Truncates a partial write. If that fails, the partial bytes count as written. */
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

    // ---- fsync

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

    /** Fsyncs on the node's thread: for an in-memory disk, or when replies cannot be held, as in an in-process call. */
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
            // models the fsync latency: the node is stalled until the timer fires
            engine.timers().after(0, this::release);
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

    /** Handles the completion of a background fsync. */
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

    /** Marks the whole replication offset as durable, including stream bytes such as pings that are not in the AOF. */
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

    /** Ensures that an iteration runs within {@code delayMs}; its end retries the write or fsync. */
    private void wakeAfter(long delayMs) {
        if (wake == null) {
            wake = engine.timers().after(delayMs, () -> wake = null);
        }
    }

    // ---- status

    AofTrouble trouble() {
        return trouble;
    }

    /** Returns the replication offset up to which all writes are fsynced, or -1 if no file is open. */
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
