package io.clusterjar.chronicle.internal;

import io.clusterjar.engine.port.disk.BlobStore;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.LongPredicate;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A blob store made of Chronicle Map files. A map cannot grow much beyond its planned size and throws when it is full,
 * so a new one is created before that. Space that becomes free in any map is reused.
 *
 * <p>The low bits of a blob ID identify its map.
 */
final class ChronicleMapStore implements BlobStore {
    private static final int MAP_BITS = 10;
    private static final int MAX_MAPS = 1 << MAP_BITS;
    /** Disk space that is left free for other files. */
    private static final long RESERVE_BYTES = 64L * 1024 * 1024;
    /** After a map could not be added, the next attempt follows this many rejected blobs. */
    private static final int RETRY_AFTER_REJECTIONS = 1000;
    /** Bytes that may be written before the free disk space is checked again. */
    private static final long SPACE_CHECK_BYTES = RESERVE_BYTES / 4;
    /** Maximum age of that check, because other processes also fill the disk. */
    private static final long SPACE_CHECK_NS = 10_000_000;
    /** Upper bound on the file pages that a blob dirties in addition to its bytes. */
    private static final int PAGE_OVERHEAD_BYTES = 3 * 4096;

    private final Path directory;
    private final MapSize size;
    private final LongSupplier usableBytes;
    private final LongSupplier clockNs;
    /** Access through {@link #maps}, which waits until they are open. */
    private final List<BlobMap> opened = new ArrayList<>();
    /** Index of the map that receives new blobs. */
    private int current;

    private long sequence;
    private int rejections;
    private long bytesUntilCheck;
    private long lastCheckNs;
    /** Completes when the background opening ends. Null afterwards. */
    private @Nullable CompletableFuture<Void> opening;

    private ChronicleMapStore(Path directory, MapSize size) {
        this(directory, size, directory.toFile()::getUsableSpace, System::nanoTime);
    }

    /** Creates a store with the given sources of free disk space and time. */
    ChronicleMapStore(Path directory, MapSize size, LongSupplier usableBytes, LongSupplier clockNs) {
        this.directory = directory;
        this.size = size;
        this.usableBytes = usableBytes;
        this.clockNs = clockNs;
    }

    /**
     * Opens the store in {@code directory}. After a clean shutdown the maps open in the background, and a failure is
     * thrown on first access. Otherwise they are recovered synchronously.
     */
    static ChronicleMapStore open(Path directory, MapSize size, boolean cleanShutdown) {
        ChronicleMapStore blobs = new ChronicleMapStore(directory, size);
        if (cleanShutdown) {
            blobs.opening = CompletableFuture.runAsync(
                    () -> blobs.openMaps(true), task -> new Thread(task, "clusterjar-values").start());
        } else {
            blobs.openMaps(false);
        }
        return blobs;
    }

    private void openMaps(boolean cleanShutdown) {
        try {
            for (Path file = file(0); Files.exists(file); file = file(opened.size())) {
                BlobMap map = BlobMap.open(file, size, cleanShutdown);
                opened.add(map);
                sequence = Math.max(sequence, map.lastId() >>> MAP_BITS);
            }
        } catch (RuntimeException e) {
            closeMaps();
            throw e;
        }
    }

    /** Returns the maps, waiting until they are open. */
    private List<BlobMap> maps() {
        if (opening != null) {
            try {
                opening.join();
            } catch (CompletionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof RuntimeException cause ? cause : e;
            }
            opening = null;
        }
        return opened;
    }

    /** Creates an empty store and deletes any existing files. */
    static ChronicleMapStore create(Path directory, MapSize size) {
        ChronicleMapStore blobs = new ChronicleMapStore(directory, size);
        blobs.deleteFiles();
        return blobs;
    }

    private Path file(int index) {
        return directory.resolve("values-" + index + ".map");
    }

    private void deleteFiles() {
        try {
            Files.createDirectories(directory);
            try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "values-*.map")) {
                for (Path file : files) {
                    Files.delete(file);
                }
            }
            Files.deleteIfExists(directory.resolve(BlobMap.TEMP_FILE));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete the value files in " + directory + ": " + e.getMessage(), e);
        }
    }

    @Override
    public long put(byte[] bytes, int offset, int length) {
        if (!selectMap(length)) {
            return NONE;
        }
        long id = ++sequence << MAP_BITS | current;
        return maps().get(current).put(id, bytes, offset, length) ? id : NONE;
    }

    /** Selects or creates a map with capacity for {@code length} bytes. Returns false if that is impossible. */
    private boolean selectMap(int length) {
        if (!hasSpaceForBlob(length)) {
            return false;
        }
        List<BlobMap> maps = maps();
        if (current < maps.size() && maps.get(current).hasCapacity(length)) {
            return true;
        }
        for (int i = 0; i < maps.size(); i++) {
            if (maps.get(i).isReusable()) {
                current = i;
                return true;
            }
        }
        if (rejections > 0 || maps.size() == MAX_MAPS || !hasSpaceForMap()) {
            rejections = (rejections + 1) % RETRY_AFTER_REJECTIONS;
            return false;
        }
        try {
            maps.add(BlobMap.create(file(maps.size()), size));
        } catch (UncheckedIOException _) { // disk full: the value stays on the heap
            rejections = 1;
            return false;
        }
        current = maps.size() - 1;
        return true;
    }

    /**
     * Returns true if the disk has space for a blob. The files are sparse, and writing to a mapped file on a full disk
     * raises a signal instead of an exception.
     */
    private boolean hasSpaceForBlob(int length) {
        long nowNs = clockNs.getAsLong();
        if (bytesUntilCheck <= 0 || nowNs - lastCheckNs > SPACE_CHECK_NS) {
            if (usableBytes.getAsLong() < RESERVE_BYTES) {
                return false;
            }
            bytesUntilCheck = SPACE_CHECK_BYTES;
            lastCheckNs = nowNs;
        }
        bytesUntilCheck -= length + PAGE_OVERHEAD_BYTES;
        return true;
    }

    private boolean hasSpaceForMap() {
        return usableBytes.getAsLong() > size.fileBytes() + RESERVE_BYTES;
    }

    private @Nullable BlobMap mapOf(long id) {
        int index = (int) id & MAX_MAPS - 1;
        return index < maps().size() ? maps().get(index) : null;
    }

    @Override
    public byte @Nullable [] get(long id) {
        BlobMap map = mapOf(id);
        return map == null ? null : map.get(id);
    }

    @Override
    public long lastId() {
        maps(); // opening the maps restores the sequence
        return sequence << MAP_BITS | MAX_MAPS - 1;
    }

    @Override
    public void remove(long id) {
        BlobMap map = mapOf(id);
        if (map != null) {
            map.remove(id);
        }
    }

    @Override
    public void clear() {
        release();
        deleteFiles();
    }

    @Override
    public long retain(LongPredicate keep) {
        long left = 0;
        for (BlobMap map : maps()) {
            left += map.retain(keep);
        }
        return left;
    }

    @Override
    public long count() {
        return maps().stream().mapToLong(BlobMap::count).sum();
    }

    @Override
    public void close() {
        long last = lastId();
        maps().forEach(map -> map.close(last));
        release();
    }

    /** Closes the files without a summary, so that the next open must recover them. */
    void release() {
        if (opening != null) {
            // A failure to open no longer matters.
            opening.handle((_, failure) -> failure == null).join();
            opening = null;
        }
        closeMaps();
    }

    private void closeMaps() {
        opened.forEach(BlobMap::release);
        opened.clear();
        current = 0;
    }
}
