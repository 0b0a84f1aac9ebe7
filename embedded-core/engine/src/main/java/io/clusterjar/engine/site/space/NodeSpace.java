package io.clusterjar.engine.site.space;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.persistence.aof.AppendOnlyFile;
import io.clusterjar.engine.persistence.aof.RewritePolicy;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.DiskBudget;
import io.clusterjar.engine.port.disk.DiskBudget.Level;
import io.clusterjar.engine.port.disk.TemporarySpace;
import io.clusterjar.engine.port.disk.Volume;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.function.LongConsumer;

/**
 * One node's part of the {@link DiskBudget}. It claims the space of the next AOF rewrite, and starts that rewrite while
 * it still fits. Confined to the node's thread.
 */
public final class NodeSpace implements RewritePolicy {
    /** The time for which a measurement is used while the node writes. Other programs can fill the disk too. */
    private static final long MEASURE_MS = 10;

    /** Rewrites keep this many units spare, which is more than the first warning needs. */
    private static final int TARGET_UNITS = 5;

    private static final long MAX_BACKOFF_MS = 15_000;

    /** The pause after a rewrite that has not fitted, unless the data or the free space changes. */
    private static final long BLIND_RETRY_MS = 600_000;

    private final Engine engine;
    private final AppendOnlyFile aof;
    private final Disk disk;
    private final DiskBudget budget;
    private final DamagedCopies damaged;
    private Volume volume = Volume.UNKNOWN;
    private Level level = Level.ENOUGH;
    private long spareBytes;

    /** In cached wall time, because reading a clock would slow every write. */
    private long measuredMs = Long.MIN_VALUE / 2;

    private long measuredAofBytes;

    /** The bytes that were permitted since the last measurement. */
    private long grantedBytes;

    /** The length of the snapshots, bases and backups that are being written. */
    private long temporaryBytes;

    /** The memory of the data in the base file, or -1 until the data is loaded. */
    private long memoryOfBase = -1;

    /** The memory of the data when the last rewrite started. */
    private long memoryOfLastAttempt;

    /** The size of the snapshot that a full resync has loaded, until a base file has that data, or else -1. */
    private long snapshotBytes = -1;

    /** False until the first rewrite, because the loaded files can have any amount of obsolete data. */
    private boolean isBaseKnown;

    /** An upper bound for the next base file. */
    private long nextBaseBytes;

    /** The claim in the budget. */
    private long neededBytes;

    /** An upper bound for what a rewrite would free or prove unnecessary. */
    private long obsoleteBytes;

    /** The length of the AOF's files, which stay during a full resync. */
    private long storedBytes;

    /** The time at which a write last asked for a rewrite. */
    private long checkedMs;

    /** True if only a rewrite can show whether a refused write fits. */
    private boolean wantsExactSize;

    private boolean checkPending;
    private boolean isMeasured;
    private boolean pausesWrites;
    private long freeAtFailureBytes;
    private long blindRetryAtMs = Long.MIN_VALUE;

    /** The files that the node has set aside as damaged. */
    public interface DamagedCopies {
        /** Deletes one copy, and returns false if none can be spared. {@code isReceiving} means that a master sends its data. */
        boolean deleteOne(boolean isReceiving);
    }

    private static final class ReserveReachedException extends UncheckedIOException {
        private static final long serialVersionUID = 1L;
        private static final String MESSAGE = "No space left on device, apart from the reserve for deletions";

        ReserveReachedException() {
            super(MESSAGE, new IOException(MESSAGE));
        }
    }

    public NodeSpace(Engine engine, AppendOnlyFile aof, Disk disk, DiskBudget budget, DamagedCopies damaged) {
        this.damaged = damaged;
        this.engine = engine;
        this.aof = aof;
        this.disk = disk;
        this.budget = budget;
        aof.setRewritePolicy(this);
    }

    /** The memory bounds the size of an RDB, and so do the last base and the changes since. */
    void measure() {
        measuredMs = engine.env().nowMs();
        measuredAofBytes = aof.lengthBytes();
        storedBytes = measuredAofBytes > 0 ? measuredAofBytes : storedBytes;
        grantedBytes = 0;
        if (engine.role().isLoading()) {
            return;
        }
        isMeasured = true;
        volume = disk.volume(engine.env().config().text(ConfigKey.APPENDDIRNAME));
        long memory = memoryBytes();
        memoryOfBase = memoryOfBase < 0 ? memory : memoryOfBase;
        long baseBytes = snapshotBytes < 0 ? aof.baseBytes() : snapshotBytes;
        long addedBytes =
                Math.max(Math.max(0, measuredAofBytes - baseBytes) + aof.bufferedBytes(), memory - memoryOfBase);
        nextBaseBytes = Math.min(memory, baseBytes + addedBytes);
        obsoleteBytes = addedBytes + Math.clamp(memoryOfBase - memory, 0, baseBytes);
        // Data that no file has yet needs its base, and then that base's rewrite.
        neededBytes = nextBaseBytes + (measuredAofBytes == 0 ? Math.max(0, nextBaseBytes - storedBytes) : 0);
        budget.claim(disk.path(), volume, neededBytes + aof.bufferedBytes() - temporaryBytes);
        spareBytes = budget.spareBytes(volume);
        level = Level.of(spareBytes, volume);
    }

    long memoryBytes() {
        return engine.usedMemory().keyspaceBytes() + engine.usedMemory().functionBytes();
    }

    private void measureIfOutdated() {
        if (grantedBytes >= unitBytes() / 8 || Math.abs(engine.env().nowMs() - measuredMs) >= MEASURE_MS) {
            measure();
        }
    }

    long unitBytes() {
        return DiskBudget.unitBytes(volume);
    }

    /** Returns the level of the disk, which can be a second old. */
    public Level level() {
        if (!isMeasured) {
            measure();
        }
        return level;
    }

    /** Returns true if data of this size can be added without reaching a level. It needs space in the AOF and its rewrite. */
    public boolean tryAdd(long bytes, Level refusedFrom) {
        grantedBytes += bytes;
        measureIfOutdated();
        boolean fits = volume.totalBytes() == 0
                || (spareBytes - 2 * bytes >= refusedFrom.limitBytes(volume)
                        && volume.freeBytes() - bytes >= floorBytes());
        wantsExactSize |= !fits && !level.isAtLeast(refusedFrom) && obsoleteBytes >= Math.max(bytes, unitBytes()) / 4;
        return fits;
    }

    /** Returns the free space that no temporary file takes, because deletions need it. */
    long floorBytes() {
        return unitBytes() / 4;
    }

    Volume volume() {
        return volume;
    }

    long spareBytes() {
        return spareBytes;
    }

    long nextBaseBytes() {
        return nextBaseBytes;
    }

    /** Returns the spare space once data of this size has replaced the AOF. */
    long spareAfterReplacement(long bytes) {
        return spareBytes + storedBytes + neededBytes - 2 * bytes;
    }

    boolean deleteDamagedCopyForSnapshot() {
        return damaged.deleteOne(true);
    }

    /** Like {@link #spareAfterReplacement}, without any claim. */
    long freeAfterReplacement(long bytes) {
        return volume.freeBytes() + temporaryBytes + storedBytes - bytes;
    }

    void onSnapshotLoaded(long lengthBytes) {
        snapshotBytes = lengthBytes;
        memoryOfBase = memoryBytes();
        measure();
    }

    /** Asks for a rewrite, if that can show that more space is spare. */
    void requestExactSize() {
        wantsExactSize |= obsoleteBytes >= unitBytes() / 4;
    }

    /** Returns true if a rewrite is running or about to start. */
    boolean expectsRewrite() {
        return aof.isRewriting() || (needsRewrite() && permitsAttempt() && !aof.lastRewriteFailed());
    }

    /** A rewrite is due when the obsolete bytes match the slack, or earlier if there is little data to write. */
    private boolean needsRewrite() {
        if (volume.totalBytes() == 0) {
            return false;
        } else if (wantsExactSize || (!isBaseKnown && level != Level.ENOUGH && measuredAofBytes >= unitBytes() / 4)) {
            return true;
        }
        long slackBytes = spareBytes - TARGET_UNITS * unitBytes();
        long minBytes = Math.clamp((spareBytes - Level.NO_GROWTH.limitBytes(volume)) / 4, unitBytes() / 4, unitBytes());
        return obsoleteBytes >= Math.max(minBytes, Math.min(slackBytes, Math.max(nextBaseBytes, slackBytes / 4)));
    }

    @Override
    public boolean isDue() {
        checkPending = false;
        measure();
        updatePause();
        if (level != Level.ENOUGH && !expectsRewrite() && damaged.deleteOne(false)) {
            measure();
        }
        return needsRewrite() || aof.lastRewriteFailed(); // health reports the failure until one succeeds
    }

    @Override
    public boolean onFlushed() {
        long addedBytes = aof.lengthBytes() - measuredAofBytes;
        if (volume.totalBytes() > 0 && Math.abs(addedBytes) >= unitBytes() / 8) {
            measure();
        }
        if (pausesWrites != needsPause()) {
            engine.env().timers().after(0, this::updatePause);
        }
        if (addedBytes == 0 || volume.totalBytes() == 0) {
            return false;
        }
        boolean asks = !checkPending
                && !aof.isRewriting()
                && needsRewrite()
                && engine.env().monotonicMs() != checkedMs;
        checkPending |= asks;
        checkedMs = asks ? engine.env().monotonicMs() : checkedMs;
        return asks;
    }

    /** Deletions extend the AOF too. They wait before they take the space of the rewrite that will free theirs. */
    private boolean needsPause() {
        return level == Level.EXHAUSTED && aof.isRewriting() && !engine.role().isReplica();
    }

    private void updatePause() {
        boolean paused = pausesWrites;
        pausesWrites = needsPause();
        if (pausesWrites && !paused) {
            engine.execution().pauses().begin(Pauses.Purpose.DISK_SPACE, Long.MAX_VALUE, Pauses.Mode.WRITE);
        } else if (paused && !pausesWrites) {
            engine.execution().pauses().end(Pauses.Purpose.DISK_SPACE);
        }
    }

    /** The bound can be far too high, so a rewrite that may not fit is tried too, and again with less data or more space. */
    @Override
    public boolean permitsAttempt() {
        return engine.env().monotonicMs() >= blindRetryAtMs
                || memoryBytes() < memoryOfLastAttempt
                || volume.freeBytes() >= Math.min(nextBaseBytes, freeAtFailureBytes) + floorBytes();
    }

    @Override
    public boolean avoidsBlocking() {
        return true;
    }

    @Override
    public long maxBackoffMs() {
        return MAX_BACKOFF_MS;
    }

    @Override
    public TemporarySpace onStarted() {
        memoryOfLastAttempt = memoryBytes();
        wantsExactSize = false;
        return newTemporary(_ -> {});
    }

    @Override
    public void onSucceeded() {
        memoryOfBase = memoryOfLastAttempt;
        isBaseKnown = true;
        snapshotBytes = -1;
        wantsExactSize = false;
        blindRetryAtMs = Long.MIN_VALUE;
    }

    /** After a full resync, the old AOF gives way if that helps. A backup has its data, unless the master has. */
    @Override
    public void onFailed(Throwable failure) {
        measure();
        // Java has no type for ENOSPC, and its text depends on the system.
        if (!(failure instanceof ReserveReachedException) && volume.freeBytes() >= floorBytes() + unitBytes() / 8) {
            return;
        }
        boolean fitsAlone = volume.freeBytes() + storedBytes >= nextBaseBytes + floorBytes();
        if (snapshotBytes >= 0 && storedBytes > 0 && fitsAlone && aof.discardReplacedFiles()) {
            storedBytes = 0;
        } else {
            blindRetryAtMs = engine.env().monotonicMs() + BLIND_RETRY_MS;
            freeAtFailureBytes = volume.freeBytes();
        }
    }

    /**
     * Returns the space for a temporary file, which may use what the rewrites have claimed.
     *
     * @param check receives the length of the file after each measurement, and can throw
     */
    public TemporarySpace newTemporary(LongConsumer check) {
        return new TemporarySpace() {
            private long lengthBytes;
            private long checkedBytes;

            @Override
            public void take(int bytes) {
                long stepBytes = unitBytes() / 8;
                if (lengthBytes + bytes - checkedBytes >= stepBytes) {
                    measure();
                    checkedBytes = lengthBytes + bytes;
                    if (volume.totalBytes() > 0) {
                        check.accept(checkedBytes);
                        if (volume.freeBytes() - bytes < floorBytes()) {
                            throw new ReserveReachedException();
                        }
                    }
                }
                lengthBytes += bytes;
                temporaryBytes += bytes;
            }

            @Override
            public void release() {
                temporaryBytes -= lengthBytes;
                lengthBytes = 0;
                measure();
            }
        };
    }
}
