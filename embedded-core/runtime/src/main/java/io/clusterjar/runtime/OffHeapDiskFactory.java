package io.clusterjar.runtime;

import io.clusterjar.engine.port.disk.BlobStoreProvider;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.OffHeapConfig;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.runtime.os.ConfigFiles;
import io.clusterjar.runtime.os.FileAccess;
import io.clusterjar.runtime.os.FileDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.Optional;
import java.util.ServiceLoader;

/**
 * Creates one directory per node, with an off-heap value store in it.
 *
 * @param path the parent of the nodes' directories
 * @param entries expected number of values per node
 * @param averageBytes expected average value size
 * @param heapBytes heap budget for values, or {@link #AUTO_HEAP_BYTES}
 * @param tailBytes AOF growth that triggers a checkpoint
 */
public record OffHeapDiskFactory(Path path, long entries, int averageBytes, long heapBytes, long tailBytes)
        implements DiskFactory {
    /** Selects an eighth of the heap, up to 64 MB. */
    public static final long AUTO_HEAP_BYTES = 0;

    private static final int HEAP_DIVISOR = 8;
    private static final long MAX_AUTO_BYTES = 64L * 1024 * 1024;
    private static final String VALUES = "values";

    /** Throws an {@link IllegalStateException} if this JVM cannot open a store. Touches no file. */
    public static void checkJvm() {
        provider().opener(VALUES, 1, 1).close();
    }

    private static BlobStoreProvider provider() {
        return ServiceLoader.load(BlobStoreProvider.class, OffHeapDiskFactory.class.getClassLoader())
                .findFirst()
                .orElseThrow(() -> new IllegalStateException(
                        "ChronicleStorage needs io.clusterjar:clusterjar-chronicle on the class path"));
    }

    @Override
    public Optional<Disk> deploymentDisk(FileAccess access) {
        checkJvm(); // a start opens this disk first
        return DiskFactory.super.deploymentDisk(access);
    }

    @Override
    public Disk disk(String node, Memory memory, FileAccess access) {
        Path directory = path.resolve(node);
        long bytes = heapBytes == AUTO_HEAP_BYTES
                ? Math.min(MAX_AUTO_BYTES, Runtime.getRuntime().maxMemory() / HEAP_DIVISOR)
                : heapBytes;
        OffHeapConfig offHeap = new OffHeapConfig(
                provider().opener(directory.resolve(VALUES).toString(), entries, averageBytes), bytes, tailBytes);
        if (access == FileAccess.OWNER_ONLY) { // the store creates its files with the default mode
            try {
                access.createDirectories(directory.resolve(VALUES));
            } catch (IOException e) {
                throw new UncheckedIOException(
                        "Cannot create " + directory.resolve(VALUES) + ": " + ConfigFiles.reason(e), e);
            }
        }
        return new FileDisk(directory, access, offHeap);
    }

    @Override
    public Optional<Path> directory() {
        return Optional.of(path);
    }
}
