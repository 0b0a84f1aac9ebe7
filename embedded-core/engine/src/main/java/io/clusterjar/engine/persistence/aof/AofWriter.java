package io.clusterjar.engine.persistence.aof;

import io.clusterjar.engine.core.CallListeners;
import io.clusterjar.engine.core.Clients;
import io.clusterjar.engine.core.FsyncListener;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.engine.protocol.Args;
import io.clusterjar.engine.protocol.RespWriter;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * Writes the open incremental file. Commands are buffered during an event-loop iteration, written at its end, and
 * fsynced by the {@link AofSyncer}.
 *
 * <p>After a write error the data stays buffered and is retried. With {@code appendfsync always} the node exits instead,
 * because it cannot guarantee durability, unless it {@linkplain AofFormat#servesAlone serves alone}.
 */
final class AofWriter {
    /** The buffer that a confirming node keeps, because each round of large writes would grow it again. */
    private static final int ROUND_BUFFER_BYTES = 1024 * 1024;

    /** The longest time that {@code everysec} postpones a write while an fsync is in progress. */
    private static final long MAX_POSTPONED_MS = 2000;

    /** The result of {@link #markPosition} if the buffer could not be written. */
    static final long NO_POSITION = -1;

    private static final long NEVER = Long.MIN_VALUE / 2;

    private final NodeEnvironment env;
    private final CallListeners callListeners;
    private final AofFormat format;
    private final AofSyncer syncer;
    private final AofErrors errors;
    private final AofBuffer encoder;
    private final RespWriter buffer;

    private Disk.@Nullable Appender file;
    private long writtenBytes;

    /**
     * The length of the buffer prefix that the base being written also contains. It must not be applied twice, so
     * nothing is written until the rewrite succeeds or fails.
     */
    private int bytesInBase;

    private long postponedMs = NEVER;
    private long failingSinceMs;

    /** True while the commands stay in the buffer for a file that is being created. */
    private boolean held;

    /** The length up to which the buffer may grow without asking for memory again. */
    private long approvedBytes = Memory.SMALL_BYTES;

    /** The length of the file when {@link #markPosition} last appended a stamp. */
    private long stampedBytes = -1;

    private long delayedSyncs;

    /**
     * Creates a writer without an open file.
     *
     * @param onFsynced runs when {@link AofSyncer#fsyncedOffset} changes
     */
    AofWriter(
            NodeEnvironment env,
            NodeRole role,
            AofErrors errors,
            CallListeners callListeners,
            Clients clients,
            AofFiles files,
            AppendOnlyFile aof,
            FsyncListener onFsynced) {
        this.env = env;
        this.callListeners = callListeners;
        this.errors = errors;
        format = files.format();
        encoder = new AofBuffer(env.clock(), env.config(), format);
        buffer = encoder.buffer();
        syncer = new AofSyncer(env, role, callListeners, clients, files, errors, aof, this, onFsynced);
    }

    // ---- file lifecycle

    Disk.@Nullable Appender file() {
        return file;
    }

    AofSyncer syncer() {
        return syncer;
    }

    boolean isOpen() {
        return file != null;
    }

    /** Writes and fsyncs the file, and returns the result of {@link AofSyncer#syncBeforeSwitch}. */
    boolean finish() {
        write();
        try {
            format.beforeAppend();
        } catch (UncheckedIOException e) {
            errors.warn(String.valueOf(e.getMessage()));
            return false;
        }
        return file == null || syncer.syncBeforeSwitch(file);
    }

    /**
     * Switches to {@code next}, and closes the previous file. {@link #finish} must have been called. Bytes still buffered
     * wait for {@link #onRewriteEnded}.
     *
     * @return the length of the previous file
     */
    long open(Disk.Appender next) {
        long bytesBefore = switchTo(next);
        encoder.prependSelect();
        bytesInBase = buffer.length();
        encoder.resetContext();
        return bytesBefore;
    }

    private long switchTo(Disk.Appender next) {
        long lengthBytes = next.lengthBytes();
        endBatch();
        stampedBytes = -1;
        Disk.Appender before = file;
        if (before != null) {
            syncer.closeLater(before);
        }
        long bytesBefore = writtenBytes;
        file = next;
        format.onPaddingRemoved();
        writtenBytes = lengthBytes;
        syncer.onOpened();
        return bytesBefore;
    }

    /** Writes the buffer, and returns true if a rewrite can start or end without blocking. */
    boolean canSwitchInBackground() {
        if (file == null || !syncer.runsInBackground() || errors.current() != null) {
            return false;
        }
        write();
        return buffer.length() == 0;
    }

    /** Keeps all further commands in the buffer, which must be empty, until {@link #release}. */
    void hold() {
        held = true;
        syncer.onHeld();
        encoder.resetContext();
    }

    boolean isHeld() {
        return held;
    }

    /** Continues in {@code next}, or in the same file if that is null. Returns the length of a file that it has left. */
    long release(Disk.@Nullable Appender next) {
        held = false;
        syncer.wakeAfter(0);
        return next == null ? 0 : switchTo(next);
    }

    /** Handles the end of the rewrite that started with the open file. */
    void onRewriteEnded(boolean succeeded) {
        if (succeeded) {
            syncer.markBaseFsynced();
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

    /** Appends an annotation, then calls {@link #flushAndSync()}. */
    void flushAndSync(String annotation) {
        if (file != null && format.hasChecksums()) {
            flushAndSync(); // so that the last header shows that all commands have been fsynced
            encoder.appendAnnotation(format.stampLine());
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
            format.beforeAppend();
            open.write(buffer.buffer(), 0, buffer.length());
            writtenBytes += buffer.length();
            buffer.truncate(0);
            bytesInBase = 0;
            if (format.hasPadding()) {
                truncate(open);
            }
            syncer.syncUnacknowledged(open);
        } catch (UncheckedIOException e) {
            env.log().warning("Fail to fsync the AOF file: " + Disk.reason(e));
            undoPartialWrite(open); // allows a retry when disk space is available
        }
    }

    /** Closes the file and discards the buffer. */
    void close() {
        Disk.Appender open = file;
        file = null;

        if (open != null) {
            open.close();
        }
        endBatch();
        buffer.truncate(0);
        bytesInBase = 0;
        held = false;
        writtenBytes = 0;
        postponedMs = NEVER;
        errors.clear();
        syncer.onClosed();
    }

    // ---- space

    /** Makes space for the buffer and a further command, or sets the error that rejects writes. */
    void reserve(long commandBytes) {
        if (file != null && !held) {
            errors.setReserveError(format.reserve(file, writtenBytes + buffer.length() + commandBytes));
            if (errors.hasReserveError()) {
                syncer.wakeAfter(AofSyncer.SYNC_INTERVAL_MS);
            }
        }
    }

    private void truncate(Disk.Appender open) {
        format.onPaddingRemoved();
        open.truncate(writtenBytes);
    }

    // ---- writing

    void append(int db, Args args) {
        encoder.append(db, args);
    }

    private void endBatch() {
        format.endBatch(buffer, syncer.unsyncedBytes());
    }

    /** Returns the start of a new file. */
    byte[] firstBytes() {
        return format.firstBytes(buffer.length() == 0);
    }

    private void appendStamp() {
        endBatch();
        encoder.appendAnnotation(format.stampLine());
    }

    /** Appends the current stamp and fsyncs the file, on the node's thread. Returns false if that is not possible now. */
    boolean syncStamp() {
        if (file == null || syncer.isClosingEarlierFile() || bytesInBase > 0 || errors.current() != null) {
            return false;
        }
        appendStamp();
        return finish() && buffer.length() == 0;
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
        if ((format.hasPosition() || format.hasPadding()) && !finish()) {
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
        if (syncer.unsyncedBytes() > 0 || errors.hasReserveError()) {
            reserve(0);
        }
        syncer.sync();
    }

    /** Applies the fsync policy synchronously, for a caller that gets its reply before the iteration ends. */
    void ensureDurable() {
        Disk.Appender open = file;
        if (open != null) {
            write();
            syncer.ensureDurable(open);
        }
    }

    /** Returns true if the write should be postponed, because writing during an fsync can block. */
    private boolean shouldPostponeWrite() {
        if (!syncer.blocksWrites()) {
            return false;
        }
        if (!syncer.isEverySecond()) {
            return syncer.isHoldingReplies(); // the next fsync covers these writes and their replies
        }
        if (!canBufferGrow()) {
            return false;
        }
        if (postponedMs == NEVER) {
            postponedMs = env.clock().monotonicNs() / 1_000_000;
        }
        long remainingMs = postponedMs + MAX_POSTPONED_MS - env.clock().monotonicNs() / 1_000_000;
        if (remainingMs > 0) {
            syncer.wakeAfter(remainingMs);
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
        if (to == null || buffer.length() == 0 || bytesInBase > 0 || held) {
            return;
        }
        encoder.appendAnnotation(format.fillerAt(writtenBytes + buffer.length()));
        endBatch();
        int length = buffer.length();
        long startNs = env.clock().monotonicNs();
        try {
            format.beforeAppend();
            to.write(buffer.buffer(), 0, length);
        } catch (UncheckedIOException e) {
            onWriteError(to, e);
            return;
        }
        callListeners.notifyLatencyEvent("aof-write", env.clock().monotonicNs() - startNs);
        writtenBytes += length;
        buffer.clear(format.hasPadding() ? ROUND_BUFFER_BYTES : Memory.SMALL_BYTES);
        if (errors.hasWriteError()) {
            errors.setWriteError(null);
        }
    }

    private void onWriteError(Disk.Appender to, UncheckedIOException failure) {
        errors.warn("Error writing to the AOF file: " + Disk.reason(failure));
        if (syncer.isAlways() && !format.servesAlone()) {
            env.log().warning("Can't recover from AOF write error when the AOF fsync policy is 'always'. Exiting...");
            throw failure;
        }
        undoPartialWrite(to);
        failingSinceMs = errors.hasWriteError() ? failingSinceMs : env.monotonicMs();
        format.onWriteFailed(failure, env.monotonicMs() - failingSinceMs);
        errors.setWriteError(Disk.reason(failure));
        syncer.wakeAfter(AofSyncer.SYNC_INTERVAL_MS);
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

    // ---- status

    AofErrors errors() {
        return errors;
    }

    long writtenBytes() {
        return writtenBytes;
    }

    int bufferedBytes() {
        return buffer.length();
    }

    long delayedSyncs() {
        return delayedSyncs;
    }
}
