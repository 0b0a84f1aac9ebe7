package io.clusterjar.chronicle;

import io.clusterjar.persistence.BlobStore;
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
 * Pieces of bytes in maps of Chronicle Map, a file each. One map cannot grow far beyond what it was made for, and throws
 * when it is full; so another is begun before, and room that becomes free in any of them is used again.
 *
 * <p>The lowest bits of a number say which map a piece is in.
 */
final class ChronicleBlobs implements BlobStore {
    private static final int MAP_BITS = 10;
    private static final int MAX_MAPS = 1 << MAP_BITS;
    /** What is left on the disk for others. */
    private static final long RESERVE_BYTES = 64L * 1024 * 1024;
    /** How many pieces are refused before it is looked again whether there is room on the disk. */
    private static final int PATIENCE = 1000;
    /** So much the files may take of the disk before it is looked again what is left of it. */
    private static final long LOOK_EVERY_BYTES = RESERVE_BYTES / 4;
    /** And so long a look is good for, as others fill the disk, too. */
    private static final long LOOK_EVERY_NS = 10_000_000;
    /** Pages of a file that a piece touches besides its bytes, at most. */
    private static final int PAGES_BYTES = 3 * 4096;

    private final Path directory;
    private final MapSize size;
    private final LongSupplier usableBytes;
    private final LongSupplier clockNs;
    /** To be had by {@link #maps}, which waits for them. */
    private final List<BlobMap> opened = new ArrayList<>();
    /** The one that pieces are put into. */
    private int open;

    private long sequence;
    private int refusals;
    private long unlookedBytes;
    private long lookedNs;
    /** Ends when all maps are open, or with what is against it; null when they are. */
    private @Nullable CompletableFuture<Void> opening;

    private ChronicleBlobs(Path directory, MapSize size) {
        this(directory, size, directory.toFile()::getUsableSpace, System::nanoTime);
    }

    /** {@code usableBytes} says how much room the disk has, {@code clockNs} for how long that has been known. */
    ChronicleBlobs(Path directory, MapSize size, LongSupplier usableBytes, LongSupplier clockNs) {
        this.directory = directory;
        this.size = size;
        this.usableBytes = usableBytes;
        this.clockNs = clockNs;
    }

    /**
     * What is in {@code directory}; if that was not closed {@code inOrder} it is made sound first. If it was, it is opened
     * beside what the caller does until it is asked for something, and only then says that it cannot be.
     */
    static ChronicleBlobs open(Path directory, MapSize size, boolean inOrder) {
        ChronicleBlobs blobs = new ChronicleBlobs(directory, size);
        if (inOrder) {
            blobs.opening = CompletableFuture.runAsync(
                    () -> blobs.openMaps(true), task -> new Thread(task, "clusterjar-values").start());
        } else {
            blobs.openMaps(false);
        }
        return blobs;
    }

    private void openMaps(boolean inOrder) {
        try {
            for (Path file = file(0); Files.exists(file); file = file(opened.size())) {
                BlobMap map = BlobMap.open(file, size, inOrder);
                opened.add(map);
                sequence = Math.max(sequence, map.last() >>> MAP_BITS);
            }
        } catch (RuntimeException e) {
            closeMaps();
            throw e;
        }
    }

    /** The maps, when they are open. */
    private List<BlobMap> maps() {
        if (opening != null) {
            try {
                opening.join();
            } catch (CompletionException e) {
                if (e.getCause() instanceof Error error) {
                    throw error;
                }
                throw e.getCause() instanceof RuntimeException why ? why : e;
            }
            opening = null;
        }
        return opened;
    }

    /** Nothing in {@code directory}, whatever was there. */
    static ChronicleBlobs create(Path directory, MapSize size) {
        ChronicleBlobs blobs = new ChronicleBlobs(directory, size);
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
            Files.deleteIfExists(directory.resolve(BlobMap.MAKING));
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot delete the value files in " + directory + ": " + e.getMessage(), e);
        }
    }

    @Override
    public long put(byte[] bytes, int offset, int length) {
        if (!findRoom(length)) {
            return NONE;
        }
        long number = ++sequence << MAP_BITS | open;
        return maps().get(open).put(number, bytes, offset, length) ? number : NONE;
    }

    /** Has a map open that takes so many bytes more; false when there is none and no room for another. */
    private boolean findRoom(int length) {
        if (!diskHolds(length)) {
            return false;
        }
        List<BlobMap> maps = maps();
        if (open < maps.size() && maps.get(open).hasRoom(length)) {
            return true;
        }
        for (int i = 0; i < maps.size(); i++) {
            if (maps.get(i).hasMuchRoom()) {
                open = i;
                return true;
            }
        }
        if (refusals > 0 || maps.size() == MAX_MAPS || !hasDisk()) {
            refusals = (refusals + 1) % PATIENCE;
            return false;
        }
        try {
            maps.add(BlobMap.create(file(maps.size()), size));
        } catch (UncheckedIOException e) { // the disk is full: what is on the heap stays there
            refusals = 1;
            return false;
        }
        open = maps.size() - 1;
        return true;
    }

    /**
     * Whether the disk has room for a piece. A file takes it only when something is written there, however long it is;
     * and a JVM that writes where there is none gets a signal, not an exception.
     */
    private boolean diskHolds(int length) {
        long nowNs = clockNs.getAsLong();
        if (unlookedBytes <= 0 || nowNs - lookedNs > LOOK_EVERY_NS) {
            if (usableBytes.getAsLong() < RESERVE_BYTES) {
                return false;
            }
            unlookedBytes = LOOK_EVERY_BYTES;
            lookedNs = nowNs;
        }
        unlookedBytes -= length + PAGES_BYTES;
        return true;
    }

    private boolean hasDisk() {
        return usableBytes.getAsLong() > size.fileBytes() + RESERVE_BYTES;
    }

    private @Nullable BlobMap mapOf(long number) {
        int index = (int) number & MAX_MAPS - 1;
        return index < maps().size() ? maps().get(index) : null;
    }

    @Override
    public byte @Nullable [] get(long number) {
        BlobMap map = mapOf(number);
        return map == null ? null : map.get(number);
    }

    @Override
    public long last() {
        maps(); // they know it
        return sequence << MAP_BITS | MAX_MAPS - 1;
    }

    @Override
    public void remove(long number) {
        BlobMap map = mapOf(number);
        if (map != null) {
            map.remove(number);
        }
    }

    @Override
    public void clear() {
        letGo();
        deleteFiles();
    }

    @Override
    public long retain(LongPredicate wanted) {
        long left = 0;
        for (BlobMap map : maps()) {
            left += map.retain(wanted);
        }
        return left;
    }

    @Override
    public long count() {
        return maps().stream().mapToLong(BlobMap::count).sum();
    }

    @Override
    public long diskBytes() {
        long bytes = 0;
        for (BlobMap map : maps()) {
            bytes += map.fileBytes();
        }
        return bytes;
    }

    @Override
    public void close() {
        long last = last();
        maps().forEach(map -> map.close(last));
        letGo();
    }

    /** Closes the files, and leaves it to the next who opens them to find out what is there. */
    void letGo() {
        if (opening != null) {
            // why they could not be opened matters no more
            opening.handle((nothing, failure) -> failure == null).join();
            opening = null;
        }
        closeMaps();
    }

    private void closeMaps() {
        opened.forEach(BlobMap::letGo);
        opened.clear();
        open = 0;
    }
}
