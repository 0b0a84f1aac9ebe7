package io.clusterjar.engine.persistence.rdb;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.Volume;
import java.util.List;
import java.util.function.Supplier;

/**
 * Fails a backup before its file takes the disk space that the data needs. An AOF grows by the size of the data until
 * it is rewritten, and the rewrite needs that size again. Used by one thread at a time.
 */
public final class BackupSpace implements RdbSink {
    /** The bytes that one check permits. */
    private static final int STEP_BYTES = 256 << 10;

    private static final int RESERVED_COPIES = 2;

    private final RdbSink file;
    private final Supplier<Volume> volume;
    private final Supplier<List<Long>> dataFreeBytes;
    private long writtenBytes;
    private long permittedBytes;

    /** Creates a sink on the data's volume, whose first {@code uncheckedBytes} need no space. */
    public BackupSpace(RdbSink file, Supplier<Volume> volume, long uncheckedBytes) {
        this(file, volume, () -> List.of(Volume.UNKNOWN_FREE_BYTES), uncheckedBytes);
    }

    /**
     * Creates a sink on a volume that may be the data's. The free space decides that once it runs short. Device numbers
     * cannot, because subvolumes share their space, and the data can be on another computer.
     *
     * @param dataFreeBytes measures the free space of each node
     */
    public BackupSpace(RdbSink file, Supplier<Volume> volume, Supplier<List<Long>> dataFreeBytes) {
        this(file, volume, dataFreeBytes, 0);
    }

    private BackupSpace(
            RdbSink file, Supplier<Volume> volume, Supplier<List<Long>> dataFreeBytes, long uncheckedBytes) {
        this.dataFreeBytes = dataFreeBytes;
        this.file = file;
        this.volume = volume;
        permittedBytes = uncheckedBytes;
    }

    /** Returns the space that a backup of this size needs, apart from the margin of its volume. */
    public static long bytesFor(long lengthBytes) {
        return (1 + RESERVED_COPIES) * (lengthBytes + STEP_BYTES);
    }

    @Override
    public void write(byte[] bytes, int offset, int length) {
        if (writtenBytes + length > permittedBytes) {
            int stepBytes = Math.max(length, STEP_BYTES);
            Volume space = volume.get();
            if (space.missingBytes(stepBytes + RESERVED_COPIES * (writtenBytes + stepBytes)) == 0) {
                permittedBytes = writtenBytes + stepBytes;
            } else if (mayHoldData(space)) {
                throw Disk.failure("the data needs the remaining disk space. Delete older backups, or use a larger"
                        + " or a separate volume. One with the same size and free space counts as the data's");
            } else {
                permittedBytes = Long.MAX_VALUE;
            }
        }
        file.write(bytes, offset, length);
        writtenBytes += length;
    }

    private boolean mayHoldData(Volume before) {
        List<Long> ofNodes = dataFreeBytes.get();
        Volume after = volume.get();
        return ofNodes.stream().anyMatch(freeBytes -> before.mayHaveHadFree(freeBytes, after));
    }
}
