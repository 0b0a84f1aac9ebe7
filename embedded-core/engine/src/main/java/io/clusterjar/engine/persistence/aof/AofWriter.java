package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ConfigListener;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.CallListeners;
import io.clusterjar.engine.core.Clients;
import io.clusterjar.engine.core.FsyncListener;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.EarlierDiskException;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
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
 * cannot guarantee durability. A machine that confirms alone survives a write error, because its replies wait for the
 * retry. It exits after a failed fsync, because a second one can succeed without the data.
 */
final class AofWriter implements ConfigListener {
    /** The buffer that a confirming node keeps, because each round of large writes would grow it again. */
    private static final int ROUND_BUFFER_BYTES = 1024 * 1024;

    private static final long SYNC_INTERVAL_MS = 1000;
    /** The longest time that {@code everysec} postpones a write while an fsync is in progress. */
    private static final long MAX_POSTPONED_MS = 2000;

    /** The result of {@link #markPosition} if the buffer could not be written. */
    static final long NO_POSITION = -1;

    private static final long NANOS_PER_MILLI = 1_000_000;
    private static final long NEVER = Long.MIN_VALUE / 2;

    private final NodeEnvironment env;
    private final NodeRole role;
    private final CallListeners callListeners;
    private final Clients clients;
    private final ServerConfig config;
    private final boolean inMemory;
    private final AppendOnlyFile aof;
    private final FsyncListener onFsynced;
    private final AofErrors errors;
    private final AofBuffer encoder;
    private final RespWriter buffer;
    /** Null unless the node confirms its replies. */
    private final @Nullable AofReserve reserve;

    private Disk.@Nullable Appender file;
    private long writtenBytes;
    private long fsyncedBytes;
    private long fsyncedOffset = -1;

    /** The replication offset when the file was opened, and thus of a base that was started with it. */
    private long openedAtOffset = -1;

    private boolean always;
    private boolean everySecond;
    /** True while an fsync of the open file is in progress. */
    private boolean syncing;

    private long closingSinceMs;
    /** Runs when that fsync succeeds. */
    private @Nullable Runnable whenSynced;
    /** The number of earlier files whose fsync is still in progress. */
    private int closing;
    /** Earlier files that stay open until their background sync ends. */
    private final List<Disk.Appender> retired = new ArrayList<>();
    /** True while replies are held for an fsync. */
    private boolean holdingReplies;
    /**
     * The length of the buffer prefix that the base being written also contains. It must not be applied twice, so
     * nothing is written until the rewrite succeeds or fails.
     */
    private int bytesInBase;
    /** Incremented on close, so that callbacks of earlier fsyncs are ignored. */
    private int generation;

    private long syncedMs = NEVER;
    private long postponedMs = NEVER;
    /** The length up to which the buffer may grow without asking for memory again. */
    private long approvedBytes = Memory.SMALL_BYTES;

    /** The replication offset that must be fsynced at once, whatever the policy. */
    private long urgentOffset = -1;
    /** The length of the file when {@link #markPosition} last appended a stamp. */
    private long stampedBytes = -1;

    private long delayedSyncs;
    private Timers.@Nullable Timer wakeTimer;

    /**
     * Creates a writer without an open file.
     *
     * @param onFsynced runs when {@link #fsyncedOffset} changes
     */
    AofWriter(
            NodeEnvironment env,
            NodeRole role,
            AofErrors errors,
            CallListeners callListeners,
            Clients clients,
            Disk disk,
            AppendOnlyFile aof,
            FsyncListener onFsynced) {
        this.env = env;
        this.role = role;
        this.callListeners = callListeners;
        this.clients = clients;
        this.config = env.config();
        this.errors = errors;
        reserve = config.confirmsReplies() ? new AofReserve(env, disk, errors) : null;
        encoder = new AofBuffer(env.clock(), config);
        buffer = encoder.buffer();
        this.inMemory = disk.isInMemory() && config.simulatedDisk() == null;
        this.aof = aof;
        this.onFsynced = onFsynced;
        config.onChange(ConfigKey.APPENDFSYNC, this);
        readPolicy();
    }

    @Override
    public void onConfigChanged(ConfigKey key) {
        readPolicy();
    }

    private void readPolicy() {
        String policy = config.text(ConfigKey.APPENDFSYNC);
        always = policy.equals("always");
        everySecond = policy.equals("everysec");
    }

    private long nowMs() {
        return env.clock().monotonicNs() / NANOS_PER_MILLI;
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
        if (open == null || !everySecond || writtenBytes == fsyncedBytes) {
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
     * would have a gap. With {@code appendfsync no}, only an edge node does the fsync.
     *
     * @return false if the fsync fails; with {@code always} the method throws instead
     */
    boolean finish() {
        write();
        Disk.Appender open = file;
        if (open == null || writtenBytes == fsyncedBytes || !always && !everySecond && !config.protectsData()) {
            return true;
        }
        if (always) {
            syncNow(open);
            return true;
        }
        try {
            open.sync();
        } catch (UncheckedIOException e) {
            onFsyncError(e);
            return false;
        }
        markFsynced(writtenBytes, buffer.length() == 0 ? role.replicationOffset() : fsyncedOffset);
        return true;
    }

    /**
     * Switches to {@code next}, and closes the previous file. {@link #finish} must
     * have been called. Bytes still buffered wait for {@link #onRewriteEnded}.
     *
     * @return the length of the previous file
     */
    long open(Disk.Appender next) {
        long lengthBytes = next.lengthBytes();
        endBatch();
        stampedBytes = -1;
        Disk.Appender before = file;
        if (before != null) {
            closeLater(before);
        }
        encoder.prependSelect();
        bytesInBase = buffer.length();
        long bytesBefore = writtenBytes;
        file = next;
        clearReserve();
        openedAtOffset = role.replicationOffset();
        writtenBytes = lengthBytes;
        fsyncedBytes = 0; // a killed process may have left bytes that are only in the page cache
        if (!always && !everySecond && config.siteCopies() > 0) {
            requestFsync(0); // a replica acknowledges its term only once it has an fsynced offset
        }
        encoder.resetContext();
        return bytesBefore;
    }

    /** Handles the end of the rewrite that started with the open file. */
    void onRewriteEnded(boolean succeeded) {
        if (succeeded) {
            markBaseFsynced();
        }
        if (bytesInBase == 0) {
            return;
        }
        if (succeeded) {
            endBatch();
            buffer.drop(bytesInBase);
        }
        appendStamp(); // the file begins without one
        bytesInBase = 0;
        if (buffer.length() == 0) {
            errors.setWriteError(null);
        } else {
            write();
        }
    }

    private void closeLater(Disk.Appender before) {
        int startGeneration = generation;
        closingSinceMs = closing == 0 ? nowMs() : closingSinceMs;
        closing++;
        retired.add(before);
        if (always) {
            holdReplies();
        }
        before.syncAsync(failure -> {
            retired.remove(before);
            before.close();
            if (generation == startGeneration) {
                closing--;
                onSyncDone(failure);
            }
        });
    }

    /** Appends an annotation, then calls {@link #flushAndSync()}. */
    void flushAndSync(String annotation) {
        if (file != null && config.protectsData()) {
            flushAndSync(); // so that the last header shows that all commands have been fsynced
            encoder.appendAnnotation(AofBatch.termLine(encoder.stamp()));
        }
        if (file != null) {
            encoder.appendAnnotation(annotation);
        }
        flushAndSync();
    }

    /** Writes and fsyncs the buffer, usually before shutdown. A failure is only logged. */
    void flushAndSync() {
        Disk.Appender open = file;
        if (open == null) {
            return;
        }
        endBatch();
        try {
            open.write(buffer.buffer(), 0, buffer.length());
            writtenBytes += buffer.length();
            buffer.truncate(0);
            bytesInBase = 0;
            if (reserve != null) {
                truncate(open);
            }
            open.sync();
            fsyncedBytes = config.protectsData() ? writtenBytes : fsyncedBytes;
        } catch (UncheckedIOException e) {
            env.log().warning("Fail to fsync the AOF file: " + Disk.reason(e));
            undoPartialWrite(open); // allows a retry when disk space is available
        }
    }

    /** Closes the file and discards the buffer. */
    void close() {
        Disk.Appender open = file;
        file = null;
        Timers.cancel(wakeTimer);
        wakeTimer = null;
        if (open != null) {
            open.close();
        }
        endBatch();
        buffer.truncate(0);
        bytesInBase = 0;
        urgentOffset = -1;
        whenSynced = null;
        writtenBytes = 0;
        fsyncedBytes = 0;
        fsyncedOffset = -1;
        postponedMs = NEVER;
        errors.clear();
        syncing = false;
        closing = 0;
        generation++;
        if (holdingReplies) {
            holdingReplies = false;
            env.timers().after(0, clients::releaseReplies); // not inside the command that closes the AOF
        }
    }

    /** Closes earlier files without waiting for their sync, so that Windows can delete them. Follows {@link #close}. */
    void closeRetired() {
        retired.forEach(Disk.Appender::close);
        retired.clear();
    }

    // ---- space

    boolean hasReserve() {
        return reserve != null;
    }

    /** Makes space for the buffer and a further command, or sets the error that rejects writes. */
    void reserve(long commandBytes) {
        if (reserve != null && file != null) {
            reserve.cover(file, writtenBytes + buffer.length() + commandBytes);
        }
    }

    private void truncate(Disk.Appender open) {
        clearReserve();
        open.truncate(writtenBytes);
    }

    private void clearReserve() {
        if (reserve != null) {
            reserve.clear();
        }
    }

    // ---- writing

    void append(int db, Args args) {
        encoder.append(db, args);
    }

    private void endBatch() {
        encoder.endBatch(writtenBytes - fsyncedBytes);
    }

    void setStamps(AofStamp.Source source) {
        encoder.setStamps(source);
    }

    /** Returns the stamp for the start of a new file, or null if it would include commands that are in no file. */
    @Nullable
    AofStamp firstStamp() {
        return buffer.length() == 0 ? encoder.stamp() : null;
    }

    private void appendStamp() {
        if (config.protectsData()) {
            endBatch();
            encoder.appendAnnotation(AofBatch.termLine(encoder.stamp()));
        }
    }

    /** Appends the current stamp and fsyncs the file, on the node's thread. Returns false if that is not possible now. */
    boolean syncStamp() {
        if (file == null || closing > 0 || bytesInBase > 0 || errors.current() != null) {
            return false;
        }
        appendStamp();
        return finish() && buffer.length() == 0;
    }

    /** Fsyncs at the end of each iteration until {@link #fsyncedOffset} has reached {@code offset}. */
    void requestFsync(long offset) {
        urgentOffset = Math.max(urgentOffset, offset);
    }

    private boolean isUrgent() {
        return fsyncedOffset < urgentOffset && !errors.hasFsyncError();
    }

    /**
     * Writes the buffer and returns an offset from which loading can start, or {@link #NO_POSITION}. The next command
     * will be preceded by {@code SELECT}.
     */
    long markPosition() {
        if (file != null && (buffer.length() > 0 || writtenBytes != stampedBytes)) {
            appendStamp(); // loading reads no earlier batch
        }
        write();
        // A power cut must not leave a checkpoint without its stamp, or with a position in the padding.
        if ((config.siteCopies() > 0 || reserve != null) && !finish()) {
            return NO_POSITION;
        }
        stampedBytes = writtenBytes;
        encoder.resetContext();
        return file == null || buffer.length() > 0 ? NO_POSITION : writtenBytes;
    }

    /** Writes the buffer and fsyncs as the policy requires. Called at the end of each iteration. */
    void flush() {
        if (file == null) {
            return;
        }
        if (buffer.length() > 0 && !shouldPostponeWrite()) {
            write();
        }
        if (writtenBytes > fsyncedBytes || errors.hasReserveError()) {
            reserve(0);
        }
        sync();
    }

    /** Applies the fsync policy synchronously, for a caller that gets its reply before the iteration ends. */
    void ensureDurable() {
        Disk.Appender open = file;
        if (open != null) {
            write();
            if (always && writtenBytes > fsyncedBytes && !isFsyncSuppressed()) {
                syncNow(open);
            }
        }
    }

    /**
     * Returns a condition that becomes true when the writes so far satisfy the fsync policy, for a caller whose reply
     * the engine does not hold. Returns null if they already do.
     */
    @Nullable
    BooleanSupplier durabilityCondition() {
        if (!canHoldReplies()) {
            ensureDurable();
            return null;
        }
        Disk.Appender open = file;
        long upTo = writtenBytes + buffer.length();
        if (open == null || !always || isFsyncSuppressed() || fsyncedBytes == upTo && closing == 0) {
            return null;
        }
        int startGeneration = generation;
        return () -> generation != startGeneration
                || closing == 0 && (file != open || fsyncedBytes >= upTo)
                || !holdingReplies && (!always || isFsyncSuppressed());
    }

    /** Returns true if the write should be postponed, because writing during an fsync can block. */
    private boolean shouldPostponeWrite() {
        if (!syncing || inMemory) {
            return false;
        }
        if (!everySecond) {
            return holdingReplies; // the next fsync covers these writes and their replies
        }
        if (!canBufferGrow()) {
            return false;
        }
        if (postponedMs == NEVER) {
            postponedMs = nowMs();
        }
        long remainingMs = postponedMs + MAX_POSTPONED_MS - nowMs();
        if (remainingMs > 0) {
            wakeAfter(remainingMs);
            return true;
        }
        delayedSyncs++;
        errors.warn(
                "Asynchronous AOF fsync is taking too long (disk is busy?). Writing the AOF buffer without waiting for "
                        + "fsync to complete, this may slow down Redis.");
        return false;
    }

    /** Returns false if the heap has no room for more postponed writes. A failure to buffer one stops the node. */
    private boolean canBufferGrow() {
        if (buffer.length() > approvedBytes) {
            if (!env.memory().canAllocate(2L * buffer.length())) {
                return false;
            }
            approvedBytes = 2L * buffer.length();
        }
        return true;
    }

    private void write() {
        Disk.Appender to = file;
        postponedMs = NEVER;
        approvedBytes = Memory.SMALL_BYTES;
        if (to == null || buffer.length() == 0 || bytesInBase > 0) {
            return;
        }
        if (reserve != null && AofReserve.paddingAt(writtenBytes + buffer.length()) != '#') {
            encoder.appendAnnotation("#\r\n"); // the padding that remains must begin like an annotation
        }
        endBatch();
        int length = buffer.length();
        long startNs = env.clock().monotonicNs();
        try {
            to.write(buffer.buffer(), 0, length);
        } catch (UncheckedIOException e) {
            onWriteError(to, e);
            return;
        }
        callListeners.notifyLatencyEvent("aof-write", env.clock().monotonicNs() - startNs);
        writtenBytes += length;
        buffer.clear(reserve != null ? ROUND_BUFFER_BYTES : Memory.SMALL_BYTES);
        if (errors.hasWriteError()) {
            errors.setWriteError(null);
        }
    }

    private void onWriteError(Disk.Appender to, UncheckedIOException failure) {
        errors.warn("Error writing to the AOF file: " + Disk.reason(failure));
        if (always && !config.confirmsAlone()) {
            env.log().warning("Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...");
            throw failure;
        }
        undoPartialWrite(to);
        errors.setWriteError(Disk.reason(failure));
        wakeAfter(SYNC_INTERVAL_MS);
    }

    /** Truncates a partial write. If that fails, the partial bytes count as written. */
    private void undoPartialWrite(Disk.Appender to) {
        try {
            truncate(to);
        } catch (UncheckedIOException _) {
            int part = (int) Math.max(0, Math.min(buffer.length(), to.lengthBytes() - writtenBytes));
            writtenBytes += part;
            buffer.drop(part);
            bytesInBase = Math.max(0, bytesInBase - part);
        }
    }

    // ---- fsync

    private boolean canHoldReplies() {
        return !inMemory && clients.mayHoldReplies();
    }

    private void holdReplies() {
        if (!holdingReplies && canHoldReplies()) {
            holdingReplies = true;
            clients.holdReplies();
        }
    }

    private void releaseReplies() {
        if (holdingReplies && !syncing && closing == 0) {
            holdingReplies = false;
            clients.releaseReplies();
        }
    }

    private boolean isFsyncSuppressed() {
        return aof.isBackgroundWriteRunning() && config.flag(ConfigKey.NO_APPENDFSYNC_ON_REWRITE);
    }

    private void sync() {
        Disk.Appender open = file;
        if (open == null || syncing && (holdingReplies || !always)) {
            return;
        }
        if (writtenBytes == fsyncedBytes && !errors.hasFsyncError()) {
            markAllFsynced();
        } else if (always && !isFsyncSuppressed()) {
            if (canHoldReplies() && !syncing) {
                holdReplies();
                syncLater(open);
            } else {
                syncNow(open);
            }
        } else if (isUrgent() && !syncing) {
            syncLater(open);
        } else if (always || everySecond) {
            long waitMs = syncedMs + SYNC_INTERVAL_MS - nowMs();
            if (waitMs <= 0 && !isFsyncSuppressed()) {
                syncLater(open);
            } else {
                wakeAfter(waitMs > 0 ? waitMs : SYNC_INTERVAL_MS);
            }
        }
    }

    /** Fsyncs on the node's thread: for an in-memory disk, or when replies cannot be held, as in an in-process call. */
    private void syncNow(Disk.Appender open) {
        long startNs = env.clock().monotonicNs();
        try {
            open.sync();
        } catch (UncheckedIOException e) {
            throw fatalFsyncError(e);
        }
        long tookNs = env.clock().monotonicNs() - startNs;
        callListeners.notifyLatencyEvent("aof-fsync-always", tookNs);
        if (inMemory && tookNs >= NANOS_PER_MILLI && !holdingReplies && clients.mayHoldReplies()) {
            holdingReplies = true;
            clients.holdReplies();
            // models the fsync latency: the node is stalled until the timer fires
            env.timers().after(0, this::releaseReplies);
        }
        markFsynced(writtenBytes, role.replicationOffset());
    }

    private void syncLater(Disk.Appender open) {
        int startGeneration = generation;
        long bytes = writtenBytes;
        long upTo = buffer.length() == 0 ? role.replicationOffset() : fsyncedOffset;
        long startNs = env.clock().monotonicNs();
        syncing = true;
        syncedMs = nowMs();
        open.syncAsync(failure -> {
            if (generation != startGeneration) {
                return;
            }
            syncing = false;
            if (holdingReplies) {
                callListeners.notifyLatencyEvent("aof-fsync-always", env.clock().monotonicNs() - startNs);
            }
            if (failure == null && file == open) {
                markFsynced(bytes, upTo);
            }
            onSyncDone(failure);
            Runnable next = whenSynced;
            whenSynced = null;
            if (next != null && failure == null) {
                next.run();
            }
        });
    }

    /** Handles the completion of a background fsync. */
    private void onSyncDone(@Nullable Throwable failure) {
        if (failure != null) {
            if (always) {
                throw fatalFsyncError(failure);
            }
            onFsyncError(failure);
        }
        releaseReplies();
    }

    private RuntimeException fatalFsyncError(Throwable failure) {
        env.log()
                .warning("Can't persist AOF for fsync error when the AOF fsync policy is 'always': "
                        + Disk.reason(failure) + ". Exiting...");
        return failure instanceof RuntimeException unchecked ? unchecked : new IllegalStateException(failure);
    }

    private void onFsyncError(Throwable failure) {
        if (config.confirmsAlone()) {
            throw EarlierDiskException.exit("Cannot fsync the AOF file: " + Disk.reason(failure));
        }
        errors.warn("Fail to fsync the AOF file: " + Disk.reason(failure));
        errors.setFsyncError(Disk.reason(failure));
        wakeAfter(SYNC_INTERVAL_MS);
    }

    private void markFsynced(long bytes, long upTo) {
        if (reserve != null && bytes > fsyncedBytes) {
            reserve.onSync(bytes - fsyncedBytes);
        }
        fsyncedBytes = Math.max(fsyncedBytes, bytes);
        if (errors.hasFsyncError()) {
            errors.setFsyncError(null);
        }
        advanceFsyncedOffset(upTo);
    }

    /** Marks the whole replication offset as durable, including stream bytes such as pings that are not in the AOF. */
    private void markAllFsynced() {
        if (buffer.length() == 0 && (always || everySecond || isUrgent())) {
            advanceFsyncedOffset(role.replicationOffset());
        }
    }

    /**
     * Counts an installed base under {@code appendfsync no}, where no later fsync would. A site's offset also covers the
     * term in the open file, so it waits for the fsync of that file.
     */
    private void markBaseFsynced() {
        if (file != null && !always && !everySecond && config.siteCopies() == 0 && openedAtOffset > fsyncedOffset) {
            fsyncedOffset = openedAtOffset;
            onFsynced.onAofFsynced();
        }
    }

    private void advanceFsyncedOffset(long upTo) {
        if (closing == 0 && upTo > fsyncedOffset) {
            fsyncedOffset = upTo;
            onFsynced.onAofFsynced();
        }
    }

    /** Ensures that an iteration runs within {@code delayMs}; its end retries the write or fsync. */
    private void wakeAfter(long delayMs) {
        if (wakeTimer == null) {
            wakeTimer = env.timers().after(delayMs, () -> wakeTimer = null);
        }
    }

    // ---- status

    boolean isSyncing() {
        return syncing || closing > 0;
    }

    AofErrors errors() {
        return errors;
    }

    /** Returns the replication offset up to which all writes are fsynced, or -1 if no file is open. */
    long fsyncedOffset() {
        return file == null ? -1 : fsyncedOffset;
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

    /** Returns the time for which the oldest background fsync has been running, or 0. */
    long pendingSyncMs() {
        return Math.max(syncing ? nowMs() - syncedMs : 0, closing > 0 ? nowMs() - closingSinceMs : 0);
    }

    long delayedSyncs() {
        return delayedSyncs;
    }
}
