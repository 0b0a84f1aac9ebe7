package io.clusterjar;

import io.clusterjar.runtime.OffHeapDiskFactory;
import java.nio.file.Path;
import java.util.Objects;

/**
 * Directory storage for data sets larger than the heap. The least recently used values are moved to files that
 * <a href="https://github.com/OpenHFT/Chronicle-Map">Chronicle Map</a> maps into memory. This is transparent to
 * clients, except that {@code OBJECT ENCODING} can differ for a value that was moved. Keys and TTLs stay on the heap,
 * at about 30 bytes per key plus the key's length.
 *
 * <pre>{@code
 * EmbeddedRedis.builder().storage(ChronicleStorage.at(directory).expecting(1_000_000, 500)).start();
 * }</pre>
 *
 * <p>AOF is enabled unless {@code appendonly} is set to {@code no}. After a clean shutdown, a node starts without
 * reading any value. After a crash, it recovers from the last checkpoint and the rest of the AOF, with the guarantees
 * of {@code appendfsync}. Without AOF it recovers the state of its last save or clean shutdown, regardless of what its
 * master sent later.
 *
 * <p>This storage requires {@code io.clusterjar:clusterjar-chronicle} on the class path, JDK 25, and JVM flags.
 * Otherwise the start fails before it touches a file, with a message that names what is missing. When both disk and
 * heap are full, writes fail with {@code OOM} errors.
 *
 * <p>To keep repeated writes fast, each database leaves one value that is larger than {@code onHeap} on the heap: the
 * last one that was changed, if it has at least 256 KB. It returns to the file after 10 seconds without a write. With
 * an {@code onHeap} of 64 MB, writes to a hash of 100 MB and reads of another of 80 MB therefore need 244 MB.
 *
 * <p>Instances are immutable and thread-safe.
 *
 * <p>Strings of up to 4 KB are read directly from the file. After a start, the first {@code INFO memory} or
 * {@code maxmemory} check reads every key once.
 *
 * @since 0.1.0
 */
public final class ChronicleStorage extends Storage {
    private static final long DEFAULT_ENTRIES = 1_000_000;
    private static final int DEFAULT_AVERAGE_BYTES = 256;
    private static final long MAX_ENTRIES = 1L << 40;
    private static final int MAX_AVERAGE_BYTES = 512 * 1024 * 1024;
    private static final long MIN_BYTES = 1024 * 1024;
    private static final long DEFAULT_CHECKPOINT_BYTES = 64L * 1024 * 1024;

    private final OffHeapDiskFactory disks;

    private ChronicleStorage(OffHeapDiskFactory disks) {
        super(disks);
        this.disks = disks;
    }

    /** Returns storage in the given directory, which is created if missing. Each node uses a subdirectory. */
    public static ChronicleStorage at(Path directory) {
        Objects.requireNonNull(directory, "directory");
        return new ChronicleStorage(new OffHeapDiskFactory(
                directory,
                DEFAULT_ENTRIES,
                DEFAULT_AVERAGE_BYTES,
                OffHeapDiskFactory.AUTO_HEAP_BYTES,
                DEFAULT_CHECKPOINT_BYTES));
    }

    /**
     * Returns a copy whose files are sized for the expected data of each node. The default is one million values of 256
     * bytes. This is not a limit, but a poor estimate costs speed and space.
     *
     * @param entries the number of values longer than 64 bytes, 1 to 2<sup>40</sup>
     * @param averageBytes their average length, 1 byte to 512 MB
     */
    public ChronicleStorage expecting(long entries, int averageBytes) {
        if (entries < 1 || entries > MAX_ENTRIES) {
            throw new IllegalArgumentException("entries=" + entries + " is not within 1 to " + MAX_ENTRIES);
        }
        if (averageBytes < 1 || averageBytes > MAX_AVERAGE_BYTES) {
            throw new IllegalArgumentException(
                    "averageBytes=" + averageBytes + " is not within 1 to " + MAX_AVERAGE_BYTES);
        }
        return new ChronicleStorage(
                new OffHeapDiskFactory(disks.path(), entries, averageBytes, disks.heapBytes(), disks.tailBytes()));
    }

    /**
     * Returns a copy with the given heap budget for each node's most recently used values. The default is an eighth of
     * the heap, at most 64 MB. A larger budget speeds up repeated access to collections; a smaller one shortens the
     * start.
     *
     * @param bytes at least 1 MB
     */
    public ChronicleStorage onHeap(long bytes) {
        if (bytes < MIN_BYTES) {
            throw new IllegalArgumentException("bytes=" + bytes + " must be at least " + MIN_BYTES);
        }
        return new ChronicleStorage(
                new OffHeapDiskFactory(disks.path(), disks.entries(), disks.averageBytes(), bytes, disks.tailBytes()));
    }

    /**
     * Returns a copy with the given checkpoint interval. A node writes a checkpoint when its AOF has grown by this
     * amount and by a quarter of its previous size. The default is 64 MB. After a crash, the node replays the AOF from
     * the last checkpoint. A checkpoint blocks the node for about 50 ms per million keys.
     *
     * @param logBytes at least 1 MB
     */
    public ChronicleStorage checkpointEvery(long logBytes) {
        if (logBytes < MIN_BYTES) {
            throw new IllegalArgumentException("logBytes=" + logBytes + " must be at least " + MIN_BYTES);
        }
        return new ChronicleStorage(new OffHeapDiskFactory(
                disks.path(), disks.entries(), disks.averageBytes(), disks.heapBytes(), logBytes));
    }
}
