package io.clusterjar.engine.site.space;

import io.clusterjar.engine.persistence.rdb.RdbSpool;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.DiskBudget.Level;
import io.clusterjar.engine.port.disk.TemporarySpace;
import io.clusterjar.engine.replication.ReplicationGuard;
import java.io.UncheckedIOException;
import java.util.function.BooleanSupplier;

/**
 * Keeps a replica within the disk budget. It cannot refuse its master's writes, so it closes the link instead, and takes
 * only a snapshot that fits. Confined to the node's thread.
 */
public final class ReplicaSpace implements ReplicationGuard.Space {
    private static final long NEVER = Long.MIN_VALUE;

    private final NodeSpace space;
    private final boolean confirmsWrites;
    private BooleanSupplier deleteOptionalFile = () -> false;

    private boolean refused;

    /** The most spare space at which data has not fitted. Only more than that justifies an early attempt. */
    private long highestRefusedBytes = NEVER;

    private long snapshotBytes;
    private long memoryAtSync = NEVER;

    /** The bytes that were accepted since the replica's own rewrite last fitted. */
    private long overdrawnBytes;

    private long memoryBeforeOverdraft;

    /**
     * Creates the rules of a replica.
     *
     * @param confirmsWrites true in a site, whose master can delete nothing until its replicas have the transaction before
     */
    public ReplicaSpace(NodeSpace space, boolean confirmsWrites) {
        this.space = space;
        this.confirmsWrites = confirmsWrites;
    }

    /** Sets the action that deletes one file which the replica can do without, and returns false if there is none. */
    public void setOptionalFiles(BooleanSupplier deleteOne) {
        deleteOptionalFile = deleteOne;
    }

    @Override
    public void onCron() {
        while (space.level() != Level.ENOUGH && !space.expectsRewrite() && deleteOptionalFile.getAsBoolean()) {
            space.measure();
        }
    }

    @Override
    public boolean isLacking() {
        refused = refused && space.spareBytes() < highestRefusedBytes + space.unitBytes() / 4;

        return refused || (space.level() == Level.EXHAUSTED && !mayUseClaimedSpace(0));
    }

    @Override
    public boolean tryAdd(long bytes) {
        boolean isSpare = space.tryAdd(bytes, Level.EXHAUSTED);
        overdrawnBytes = isSpare ? 0 : overdrawnBytes;
        boolean fits = isSpare || mayUseClaimedSpace(bytes);
        if (!fits) {
            noteRefusal();
        }
        return fits;
    }

    /**
     * A site's copy can be needed to confirm the deletions that free its disk. It therefore uses the claims of the
     * machine's other nodes while its own resync would still fit, or its own rewrite if its data does not grow. Beyond
     * that, it takes only a little more than deletions have freed, because without space it could never catch up.
     */
    private boolean mayUseClaimedSpace(long bytes) {
        long leftBytes = space.volume().freeBytes() - bytes - space.floorBytes();
        if (!confirmsWrites || leftBytes < 0) {
            return false;
        }
        boolean grows = space.memoryBytes() > memoryAtSync + space.floorBytes();
        if (space.level() != Level.EXHAUSTED || leftBytes >= (grows ? 2 : 1) * space.nextBaseBytes()) {
            overdrawnBytes = 0;
            return true;
        }
        memoryBeforeOverdraft = overdrawnBytes == 0 ? space.memoryBytes() : memoryBeforeOverdraft;
        long freedBytes = Math.max(0, memoryBeforeOverdraft - space.memoryBytes());
        boolean fits = !grows && overdrawnBytes < space.unitBytes() / 2 + freedBytes;
        overdrawnBytes += fits ? bytes : 0;
        return fits;
    }

    /** What remains beside that data must hold a backup of it, or in a site the next resync. */
    private boolean fitsSnapshot(long lengthBytes) {
        return space.spareAfterReplacement(lengthBytes)
                        >= Level.EXHAUSTED.limitBytes(space.volume()) + space.floorBytes()
                || (confirmsWrites && space.freeAfterReplacement(lengthBytes) >= lengthBytes + space.unitBytes());
    }

    @Override
    public void onSnapshotLoaded() {
        space.onSnapshotLoaded(Math.max(RdbSpool.MAX_IN_MEMORY_BYTES, snapshotBytes + space.unitBytes() / 8));
    }

    @Override
    public boolean isNearlyFull() {
        return space.level().isAtLeast(Level.NO_GROWTH);
    }

    @Override
    public TemporarySpace forSentSnapshot() {
        return space.newTemporary(_ -> {});
    }

    @Override
    public TemporarySpace forReceivedSnapshot() {
        snapshotBytes = 0;
        return space.newTemporary(lengthBytes -> {
            snapshotBytes = lengthBytes;

            while (!fitsSnapshot(lengthBytes) || space.volume().freeBytes() < 2 * space.floorBytes()) {
                if (!space.deleteDamagedCopyForSnapshot() && !deleteOptionalFile.getAsBoolean()) {
                    break;
                }
                space.measure();
            }
            if (!fitsSnapshot(lengthBytes)
                    || (space.spareBytes() + space.nextBaseBytes() < lengthBytes
                            && space.volume().freeBytes() < 2 * space.floorBytes())) {
                throw refuse("the disk has no room for the master's data and a rewrite of the AOF");
            }
        });
    }

    /** Returns the space that is missing for a backup of the data, before the received snapshot replaces it. */
    public long missingForBackup() {
        space.measure();
        long availableBytes = Math.min(
                space.volume().freeBytes() - space.floorBytes(),
                space.spareAfterReplacement(snapshotBytes) - space.unitBytes());
        return space.volume().totalBytes() == 0 ? 0 : Math.max(0, space.nextBaseBytes() - availableBytes);
    }

    /** Returns the space for that backup. */
    public TemporarySpace forBackup() {
        return space.newTemporary(lengthBytes -> {
            if (space.spareAfterReplacement(snapshotBytes) - lengthBytes < space.unitBytes()
                    || space.volume().freeBytes() < space.floorBytes() + space.unitBytes() / 8) {
                throw refuse("the disk has no room for it beside the master's data");
            }
        });
    }

    private UncheckedIOException refuse(String reason) {
        noteRefusal();
        return Disk.failure(reason);
    }

    private void noteRefusal() {
        refused = true;
        highestRefusedBytes = Math.max(highestRefusedBytes, space.spareBytes());
        space.requestExactSize();
    }

    @Override
    public void onSynchronised() {
        memoryAtSync = space.memoryBytes();
        refused = false;
        highestRefusedBytes = NEVER;
    }
}
