package io.clusterjar.engine.persistence.aof.checked;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.Volume;
import io.clusterjar.engine.port.time.Timers;
import java.io.UncheckedIOException;
import org.jspecify.annotations.Nullable;

/**
 * The padding after the last batch of the open AOF file, on a node that confirms its replies. Later batches overwrite
 * it. Most fsyncs thus change no metadata, and a full disk is noticed before a write runs. Large writes get no padding
 * while the disk has ample space. Confined to the node's thread.
 *
 * <p>The padding consists of annotations, so Redis skips it. Its lines end at multiples of {@link #LINE_BYTES}, and no
 * batch ends directly before their CR or LF:
 *
 * <pre>
 * | batch | batch | ####### CR LF | ################ CR LF | ################ CR LF |
 * </pre>
 */
final class AofReserve {
    /** The space for what the node writes by itself, and for commands that are longer in the AOF than in a request. */
    private static final int HEADROOM_BYTES = 64 * 1024;

    private static final long CHUNK_BYTES = 256 * 1024;

    /** From this size of an fsync, writing the bytes twice costs more than committing the length of the file. */
    private static final long LARGE_SYNC_BYTES = 48 * 1024;

    /** The interval at which the free space is checked while there is no padding. */
    private static final long UNPADDED_BYTES = 4 * 1024 * 1024;

    private static final long RETRY_MS = 1000;

    /** Below this free space, the padding leaves the rest of the disk to deletions and rewrites. */
    private static final long SCARCE_BYTES = 1024 * 1024;

    private static final int SCARCE_STEP_BYTES = 4096;

    /** Redis reads annotations of up to 1,023 bytes. */
    private static final int LINE_BYTES = 512;

    private final byte[] lines = new byte[HEADROOM_BYTES];
    private final Timers timers;

    private final Disk disk;
    private long endBytes;
    private long headroomBytes = HEADROOM_BYTES;
    private @Nullable String failure;
    private boolean padded;
    /** A moving average. */
    private long syncBytes;

    private Timers.@Nullable Timer retry;

    AofReserve(Timers timers, Disk disk) {
        this.disk = disk;
        this.timers = timers;
        for (int i = 0; i < lines.length; i++) {
            lines[i] = paddingAt(i);
        }
    }

    static byte paddingAt(long offset) {
        return switch ((int) (offset % LINE_BYTES)) {
            case LINE_BYTES - 2 -> '\r';
            case LINE_BYTES - 1 -> '\n';
            default -> '#';
        };
    }

    /** Pads the file so that it can grow to a length and keep its headroom. Returns null, or the failure. */
    @Nullable
    String cover(Disk.Appender file, long lengthBytes) {
        boolean failed = failure != null;
        if (failed ? retry != null : lengthBytes + headroomBytes <= endBytes) {
            return failure;
        }
        Volume volume = disk.volume();
        boolean scarce = volume.totalBytes() > 0 && volume.freeBytes() < SCARCE_BYTES;
        headroomBytes = scarce ? SCARCE_STEP_BYTES : HEADROOM_BYTES;
        long unpaddedEnd = lengthBytes + UNPADDED_BYTES;
        if (!failed && syncBytes >= LARGE_SYNC_BYTES && volume.missingBytes(unpaddedEnd - file.lengthBytes()) == 0) {
            endBytes = unpaddedEnd;
            padded = false;
            return null;
        }
        // A retry asks for more, so that health does not change with each write.
        long end = (lengthBytes + headroomBytes + (failed ? 2 : 1) * (scarce ? SCARCE_STEP_BYTES : CHUNK_BYTES))
                / LINE_BYTES
                * LINE_BYTES;
        try {
            file.preallocate(end, lines);
            endBytes = end;
            padded = true;
            failure = null;
        } catch (UncheckedIOException e) {
            failure = Disk.reason(e);
            retry = timers.after(RETRY_MS, () -> retry = null); // the end of that iteration retries
        }
        return failure;
    }

    void onSync(long lengthBytes) {
        syncBytes += (Math.min(lengthBytes, CHUNK_BYTES) - syncBytes) / 4;
        endBytes = padded || syncBytes >= LARGE_SYNC_BYTES ? endBytes : 0;
    }

    /** Forgets the padding of a file that has been truncated or replaced. */
    void clear() {
        endBytes = 0;
    }
}
