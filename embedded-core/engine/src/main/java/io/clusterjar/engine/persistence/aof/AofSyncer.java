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
import io.clusterjar.engine.port.time.Timers;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * The fsync state of an {@link AofWriter}. With {@code appendfsync always}, the iteration's replies wait for the fsync,
 * and the node exits if it fails. With {@code everysec}, it runs in the background once a second.
 */
final class AofSyncer implements ConfigListener {
    static final long SYNC_INTERVAL_MS = 1000;
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final NodeEnvironment env;
    private final NodeRole role;
    private final CallListeners callListeners;
    private final Clients clients;
    private final ServerConfig config;
    private final boolean inMemory;
    private final AppendOnlyFile aof;
    private final AofWriter writer;
    private final AofFiles files;
    private final AofFormat format;
    private final AofErrors errors;
    private final FsyncListener onFsynced;

    private long fsyncedBytes;
    private long fsyncedOffset = -1;

    /** True from a failed fsync until the bytes after {@link #fsyncedBytes} have been stored. */
    private boolean retrying;

    /** An fsync that has run beside a failed one proves nothing. */
    private int failures;

    /** The replication offset when the file was opened, and thus of a base that was started with it. */
    private long openedAtOffset = -1;

    private long heldAtOffset = -1;

    /** The replication offset that must be fsynced at once, whatever the policy. */
    private long urgentOffset = -1;

    private boolean always;
    private boolean everySecond;

    /** True while an fsync of the open file is in progress. */
    private boolean syncing;

    /** Receives the result of that fsync. */
    private @Nullable Consumer<@Nullable Throwable> whenSynced;

    private long syncedMs = Long.MIN_VALUE / 2;

    /** The number of earlier files whose fsync is still in progress. */
    private int closing;

    private long closingSinceMs;

    /** Earlier files that stay open until their background sync ends. */
    private final List<Disk.Appender> retired = new ArrayList<>();
    /** The file of each background fsync in progress. They can run in any order. */
    private final List<Disk.Appender> inUse = new ArrayList<>();

    /** True while replies are held for an fsync. */
    private boolean holdingReplies;

    /** Incremented on close, so that callbacks of earlier fsyncs are ignored. */
    private int generation;

    private Timers.@Nullable Timer wakeTimer;

    AofSyncer(
            NodeEnvironment env,
            NodeRole role,
            CallListeners callListeners,
            Clients clients,
            AofFiles files,
            AofErrors errors,
            AppendOnlyFile aof,
            AofWriter writer,
            FsyncListener onFsynced) {
        this.env = env;
        this.role = role;
        this.callListeners = callListeners;
        this.clients = clients;
        this.errors = errors;
        this.aof = aof;
        this.writer = writer;
        this.onFsynced = onFsynced;
        config = env.config();
        this.files = files;
        format = files.format();
        inMemory = files.disk().isInMemory() && config.simulatedDisk() == null;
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

    /**
     * Runs {@code next} once the bytes written so far are fsynced, so that {@link #syncBeforeSwitch} blocks only briefly. It does
     * not run if the fsync fails or the file is closed first.
     */
    void prepareToFinish(Runnable next) {
        Disk.Appender open = writer.file();
        if (open == null || !everySecond || writer.writtenBytes() == fsyncedBytes) {
            next.run();
            return;
        }
        whenSynced = failure -> {
            if (failure == null) {
                next.run();
            }
        };
        if (!syncing) {
            syncLater(open);
        }
    }

    /** Fsyncs all that has been written in the background. {@code onDone} does not run if the file is closed first. */
    void syncInBackground(Disk.Appender open, Consumer<@Nullable Throwable> onDone) {
        if (syncing) {
            whenSynced = failure -> {
                if (failure == null && writer.file() == open) {
                    syncInBackground(open, onDone);
                } else {
                    onDone.accept(failure);
                }
            };
        } else {
            whenSynced = onDone;
            syncLater(open);
        }
    }

    private void prepareRetry() {
        if (retrying) {
            format.beforeFsyncRetry(files, files.openPart(), fsyncedBytes, writer.writtenBytes());
        }
    }

    private void syncBlocking(Disk.Appender open) {
        try {
            prepareRetry();
            open.sync();
            retrying = false;
        } catch (UncheckedIOException e) {
            noteFailure(e);
            throw e;
        }
    }

    private void noteFailure(Throwable failure) {
        if (failure instanceof UncheckedIOException exit && EarlierDiskException.isExit(exit)) {
            throw exit;
        }
        retrying = format.hasChecksums();
        failures += retrying ? 1 : 0;
    }

    /**
     * Fsyncs the file before a new one is started. A power loss may truncate only the last file, or the AOF would have a
     * gap. With {@code appendfsync no}, only a file with checksums gets the fsync.
     *
     * @return false if the fsync fails; with {@code always} the method throws instead
     */
    boolean syncBeforeSwitch(Disk.Appender open) {
        if (unsyncedBytes() == 0 || (!always && !everySecond && !format.hasChecksums())) {
            return true;
        }
        if (always) {
            syncNow(open);
            return true;
        }
        try {
            syncBlocking(open);
        } catch (UncheckedIOException e) {
            onFsyncError(e);
            return false;
        }
        markFsynced(writer.writtenBytes(), writtenOffset());
        return true;
    }

    /** Fsyncs the file on the node's thread if the policy is {@code always}. */
    void ensureDurable(Disk.Appender open) {
        if (always && unsyncedBytes() > 0 && !isFsyncSuppressed()) {
            syncNow(open);
        }
    }

    /** Fsyncs the file without acknowledging anything, or throws. */
    void syncUnacknowledged(Disk.Appender open) {
        syncBlocking(open);
        fsyncedBytes = format.hasChecksums() ? writer.writtenBytes() : fsyncedBytes;
    }

    /** Called when the writer has switched to another file. */
    void onOpened() {
        retrying = false;
        openedAtOffset = role.replicationOffset();
        fsyncedBytes = 0; // a killed process may have left bytes that are only in the page cache
        if (!always && !everySecond && format.hasPosition()) {
            requestFsync(0); // a replica acknowledges its term only once it has an fsynced offset
        }
    }

    void onClosed() {
        Timers.cancel(wakeTimer);
        wakeTimer = null;
        urgentOffset = -1;
        whenSynced = null;
        fsyncedBytes = 0;
        fsyncedOffset = -1;
        syncing = false;
        retrying = false;
        closing = 0;
        generation++;
        if (holdingReplies) {
            holdingReplies = false;
            env.timers().after(0, clients::releaseReplies); // not inside the command that closes the AOF
        }
    }

    /** Closes the previous file after a last fsync. */
    void closeLater(Disk.Appender before) {
        int startGeneration = generation;
        closingSinceMs = closing == 0 ? nowMs() : closingSinceMs;
        closing++;
        retired.add(before);
        if (always) {
            holdReplies();
        }
        syncAsync(before, failure -> {
            if (generation == startGeneration) {
                closing--;
                onSyncDone(failure);
            }
        });
    }

    private void syncAsync(Disk.Appender file, Consumer<@Nullable Throwable> onDone) {
        inUse.add(file);
        file.syncAsync(failure -> {
            inUse.remove(file);
            if (!inUse.contains(file) && retired.remove(file)) {
                file.close();
            }
            onDone.accept(failure);
        });
    }

    /** Closes earlier files without waiting for their sync, so that Windows can delete them. Follows {@link #onClosed}. */
    void closeRetired() {
        retired.forEach(Disk.Appender::close);
        retired.clear();
    }

    /** Fsyncs at the end of each iteration until {@link #fsyncedOffset} has reached {@code offset}. */
    void requestFsync(long offset) {
        urgentOffset = Math.max(urgentOffset, offset);
    }

    private boolean isUrgent() {
        return fsyncedOffset < urgentOffset && !errors.hasFsyncError();
    }

    /**
     * Returns a condition that becomes true when the writes so far satisfy the fsync policy, for a caller whose reply
     * the engine does not hold. Returns null if they already do.
     */
    @Nullable
    BooleanSupplier durabilityCondition() {
        if (!canHoldReplies()) {
            writer.ensureDurable();
            return null;
        }
        Disk.Appender open = writer.file();
        long upTo = writer.writtenBytes() + writer.bufferedBytes();
        if (open == null || !always || isFsyncSuppressed() || fsyncedBytes == upTo && closing == 0) {
            return null;
        }
        int startGeneration = generation;
        return () -> generation != startGeneration
                || closing == 0 && (writer.file() != open || fsyncedBytes >= upTo)
                || !holdingReplies && (!always || isFsyncSuppressed());
    }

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

    /** Fsyncs as the policy requires. */
    void sync() {
        Disk.Appender open = writer.file();
        if (open == null || syncing && (holdingReplies || !always)) {
            return;
        }
        if (writer.writtenBytes() == fsyncedBytes && !errors.hasFsyncError()) {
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
            syncBlocking(open);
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
        markFsynced(writer.writtenBytes(), role.replicationOffset());
    }

    /** Returns a replication offset up to which the file has all writes. */
    private long writtenOffset() {
        return writer.bufferedBytes() == 0 ? role.replicationOffset() : writer.isHeld() ? heldAtOffset : fsyncedOffset;
    }

    /** Called when the writer begins to keep all further writes in its buffer. */
    void onHeld() {
        heldAtOffset = role.replicationOffset();
    }

    private void syncLater(Disk.Appender open) {
        int startGeneration = generation;
        long bytes = writer.writtenBytes();
        long upTo = writtenOffset();
        long startNs = env.clock().monotonicNs();
        syncing = true;
        syncedMs = nowMs();
        int startFailures = failures;
        Consumer<@Nullable Throwable> onDone = failure -> {
            if (generation != startGeneration) {
                return;
            }
            syncing = false;
            if (holdingReplies) {
                callListeners.notifyLatencyEvent("aof-fsync-always", env.clock().monotonicNs() - startNs);
            }
            if (failure != null) {
                noteFailure(failure);
            } else if (writer.file() == open && failures == startFailures) {
                retrying = false;
                markFsynced(bytes, upTo);
            }
            onSyncDone(failure);
            Consumer<@Nullable Throwable> next = whenSynced;
            whenSynced = null;
            if (next != null) {
                next.accept(failure);
            }
        };
        try {
            prepareRetry();
        } catch (UncheckedIOException e) {
            onDone.accept(e);
            return;
        }
        syncAsync(open, onDone);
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
        format.onFsyncFailed(failure);
        errors.warn("Fail to fsync the AOF file: " + Disk.reason(failure));
        errors.setFsyncError(Disk.reason(failure));
        wakeAfter(SYNC_INTERVAL_MS);
    }

    private void markFsynced(long bytes, long upTo) {
        if (bytes > fsyncedBytes) {
            format.onSynced(bytes - fsyncedBytes);
        }
        fsyncedBytes = Math.max(fsyncedBytes, bytes);
        if (errors.hasFsyncError()) {
            errors.setFsyncError(null);
        }
        advanceFsyncedOffset(upTo);
    }

    /** Marks the whole replication offset as durable, including stream bytes such as pings that are not in the AOF. */
    private void markAllFsynced() {
        if (writer.bufferedBytes() == 0 && (always || everySecond || isUrgent())) {
            advanceFsyncedOffset(role.replicationOffset());
        }
    }

    /**
     * Counts an installed base under {@code appendfsync no}, where no later fsync would. A site's offset also covers the
     * term in the open file, so it waits for the fsync of that file.
     */
    void markBaseFsynced() {
        if (writer.file() != null
                && !always
                && !everySecond
                && !format.hasPosition()
                && openedAtOffset > fsyncedOffset) {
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
    void wakeAfter(long delayMs) {
        if (wakeTimer == null) {
            wakeTimer = env.timers().after(delayMs, () -> wakeTimer = null);
        }
    }

    // ---- status

    /** Returns true if an fsync can run in the background while other clients get their replies. */
    boolean runsInBackground() {
        return !inMemory && !always;
    }

    boolean isAlways() {
        return always;
    }

    boolean isEverySecond() {
        return everySecond;
    }

    /** Returns true if a write to the open file can block, because its fsync is in progress. */
    boolean blocksWrites() {
        return syncing && !inMemory;
    }

    boolean isHoldingReplies() {
        return holdingReplies;
    }

    boolean isClosingEarlierFile() {
        return closing > 0;
    }

    long unsyncedBytes() {
        return writer.writtenBytes() - fsyncedBytes;
    }

    boolean isSyncing() {
        return syncing || closing > 0;
    }

    /** Returns the replication offset up to which all writes are fsynced, or -1 if no file is open. */
    long fsyncedOffset() {
        return writer.file() == null ? -1 : fsyncedOffset;
    }

    int pendingSyncs() {
        return closing + (syncing ? 1 : 0);
    }

    /** Returns the time for which the oldest background fsync has been running, or 0. */
    long pendingSyncMs() {
        return Math.max(syncing ? nowMs() - syncedMs : 0, closing > 0 ? nowMs() - closingSinceMs : 0);
    }

    private long nowMs() {
        return env.clock().monotonicNs() / NANOS_PER_MILLI;
    }
}
