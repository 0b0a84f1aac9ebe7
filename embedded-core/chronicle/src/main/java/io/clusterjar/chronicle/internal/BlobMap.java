package io.clusterjar.chronicle.internal;

import io.clusterjar.engine.port.disk.BlobStore.CorruptBlobStoreException;
import io.clusterjar.engine.util.Bytes;
import io.clusterjar.engine.util.LazyLogger;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger;
import java.lang.System.Logger.Level;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Arrays;
import java.util.function.LongPredicate;
import net.openhft.chronicle.hash.ChronicleHashRecoveryFailedException;
import net.openhft.chronicle.hash.impl.SizePrefixedBlob;
import net.openhft.chronicle.map.ChronicleMap;
import net.openhft.chronicle.map.ChronicleMapBuilder;
import org.jspecify.annotations.Nullable;

/** One Chronicle Map file of blobs, with its fill level. */
final class BlobMap {
    private static final Logger LOG = LazyLogger.of(BlobMap.class);

    /** Chronicle's bloat factor, which allows for an uneven distribution of entries over segments. */
    private static final double MAX_BLOAT_FACTOR = 3;
    /** Key of the record with the entry count and average size that the map was created for. */
    private static final long SIZE_KEY = -1;
    /** Key of the record with the highest assigned ID and the byte count. Present only after a clean close. */
    private static final long SUMMARY_KEY = -2;
    /** A full map is used again when one part in this many is free. */
    private static final int REUSE_DIVISOR = 8;

    /** The name of a map file while it is being created. */
    static final String TEMP_FILE = "making.tmp";

    private final Path file;
    private final ChronicleMap<Long, byte[]> map;
    private final MapSize size;
    private long lastId;
    private long bytes;
    private long count;
    /** True after a failed write. The map then accepts no more blobs until it is reopened. */
    private boolean writeFailed;

    private BlobMap(Path file, ChronicleMap<Long, byte[]> map) {
        this.file = file;
        this.map = map;
        byte[] made = map.get(SIZE_KEY);
        if (made == null) {
            map.close();
            throw new CorruptBlobStoreException(file + " is incomplete: its size record is missing", null);
        }
        size = new MapSize(Bytes.longLe(made, 0), (int) Bytes.longLe(made, Long.BYTES));
    }

    /**
     * Creates an empty map. The file is renamed into place when it is complete, so a kill cannot leave a partial one.
     */
    static BlobMap create(Path file, MapSize size) {
        try {
            Path tempFile = file.resolveSibling(TEMP_FILE);
            Files.deleteIfExists(tempFile);
            try (ChronicleMap<Long, byte[]> made = builder(size).createPersistedTo(tempFile.toFile())) {
                made.put(SIZE_KEY, encodePair(size.entries(), size.averageBytes()));
            }
            Files.move(tempFile, file, StandardCopyOption.ATOMIC_MOVE);
            return new BlobMap(file, builder(size).createPersistedTo(file.toFile()));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot create " + file + ": " + e.getMessage(), e);
        }
    }

    private static byte[] encodePair(long first, long second) {
        byte[] both = new byte[2 * Long.BYTES];
        Bytes.putLongLe(both, 0, first);
        Bytes.putLongLe(both, Long.BYTES, second);
        return both;
    }

    private static ChronicleMapBuilder<Long, byte[]> builder(MapSize size) {
        return ChronicleMapBuilder.of(Long.class, byte[].class)
                .name("clusterjar")
                .entries(size.entries())
                .averageValueSize(size.averageBytes())
                .maxBloatFactor(MAX_BLOAT_FACTOR)
                .skipCloseOnExitHook(true); // the hook would close it while the node is still shutting down
    }

    /**
     * Opens an existing map, and recovers it if it was not closed cleanly or fails to open. Recovery drops damaged
     * blobs, which the caller must detect. Chronicle's corruption reports are no evidence, because it also reports a
     * stale header field of an intact map.
     *
     * @throws CorruptBlobStoreException if recovery fails
     * @throws UncheckedIOException if the file cannot be read
     */
    static BlobMap open(Path file, MapSize size, boolean cleanShutdown) {
        try {
            markReady(file);
            ChronicleMap<Long, byte[]> found = cleanShutdown ? tryOpen(file, size) : null;
            if (found != null) {
                BlobMap map = new BlobMap(file, found);
                map.readSummary();
                return map;
            }
            ChronicleMap<Long, byte[]> recovered = builder(size)
                    .recoverPersistedTo(
                            file.toFile(), false, report -> LOG.log(Level.DEBUG, () -> file + ": " + report.message()));
            BlobMap map = new BlobMap(file, recovered);
            map.countAll();
            return map;
        } catch (ChronicleHashRecoveryFailedException e) {
            throw new CorruptBlobStoreException(file + " cannot be recovered", e);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot open " + file + ": " + e.getMessage(), e);
        }
    }

    /** Returns null if opening fails. The subsequent recovery distinguishes a damaged file from a disk error. */
    private static @Nullable ChronicleMap<Long, byte[]> tryOpen(Path file, MapSize size) {
        try {
            return builder(size).createPersistedTo(file.toFile());
        } catch (IOException _) {
            return null;
        }
    }

    /**
     * Sets the ready flag in the file header. After an interrupted recovery or header damage it may be unset, and
     * Chronicle would wait a minute for it.
     */
    private static void markReady(Path file) throws IOException {
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.READ, StandardOpenOption.WRITE)) {
            ByteBuffer word = ByteBuffer.allocate(Integer.BYTES).order(ByteOrder.LITTLE_ENDIAN);
            if (channel.read(word, SizePrefixedBlob.SIZE_WORD_OFFSET) == Integer.BYTES
                    && !SizePrefixedBlob.isReady(word.getInt(0))) {
                int ready = word.getInt(0) & ~SizePrefixedBlob.NOT_COMPLETE;
                if (!SizePrefixedBlob.isReady(ready)) {
                    throw new CorruptBlobStoreException(file + " has a corrupt header", null);
                }
                word.putInt(0, ready).rewind();
                channel.write(word, SizePrefixedBlob.SIZE_WORD_OFFSET);
            }
        }
    }

    private void readSummary() {
        byte[] summary = map.remove(SUMMARY_KEY);
        if (summary == null) {
            map.close();
            throw new CorruptBlobStoreException(file + " was not closed cleanly", null);
        }
        lastId = Bytes.longLe(summary, 0);
        bytes = Bytes.longLe(summary, Long.BYTES);
        count = map.longSize() - 1;
    }

    private void countAll() {
        map.remove(SUMMARY_KEY);
        map.forEachEntry(entry -> {
            long id = entry.key().get();
            if (id > 0) {
                lastId = Math.max(lastId, id);
                bytes += entry.value().size();
                count++;
            }
        });
    }

    /** Returns the highest ID that is known to have been assigned. */
    long lastId() {
        return lastId;
    }

    long count() {
        return count;
    }

    boolean hasCapacity(int length) {
        return !writeFailed && bytes + length <= size.bytes() && count < size.entries();
    }

    boolean isReusable() {
        return !writeFailed
                && bytes < size.bytes() / REUSE_DIVISOR * (REUSE_DIVISOR - 1)
                && count < size.entries() / REUSE_DIVISOR * (REUSE_DIVISOR - 1);
    }

    /**
     * Stores a blob, and returns false on failure. An overfull segment extends the file, which fails on a full disk.
     */
    boolean put(long id, byte[] from, int offset, int length) {
        boolean stored = put(
                id, offset == 0 && length == from.length ? from : Arrays.copyOfRange(from, offset, offset + length));
        if (stored) {
            bytes += length;
            count++;
        }
        return stored;
    }

    private boolean put(long id, byte[] blob) {
        try {
            map.put(id, blob);
            return true;
        } catch (RuntimeException e) { // Chronicle has no specific exception for this
            LOG.log(Level.WARNING, "Cannot store more values in " + file + ": " + e.getMessage());
            writeFailed = true;
            return false;
        }
    }

    byte @Nullable [] get(long id) {
        return map.get(id);
    }

    void remove(long id) {
        byte[] removed = map.remove(id);
        if (removed != null) {
            bytes -= removed.length;
            count--;
        }
    }

    long retain(LongPredicate keep) {
        map.forEachEntry(entry -> {
            long id = entry.key().get();
            if (id > 0 && !keep.test(id)) {
                bytes -= entry.value().size();
                count--;
                entry.doRemove();
            }
        });
        return count;
    }

    /** Writes the summary record, closes the map and syncs the file. */
    void close(long highestId) {
        boolean summaryWritten = put(SUMMARY_KEY, encodePair(highestId, bytes));
        release();
        if (!summaryWritten) {
            throw new UncheckedIOException(
                    new IOException("Cannot close " + file + ": no space for the summary record"));
        }
        try (FileChannel channel = FileChannel.open(file, StandardOpenOption.WRITE)) {
            channel.force(true);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot fsync " + file + ": " + e.getMessage(), e);
        }
    }

    /** Closes the map without a summary record. Idempotent. */
    void release() {
        map.close();
    }
}
