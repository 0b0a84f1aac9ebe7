package io.clusterjar.runtime;

import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.memory.Memory;
import io.clusterjar.runtime.disk.MemoryDisk;
import io.clusterjar.runtime.os.FileAccess;
import io.clusterjar.runtime.os.FileDisk;
import io.clusterjar.runtime.os.FileUnlinker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Creates the disks of a deployment's nodes. A node keeps its disk across restarts, and the deployment closes it. Equal
 * instances use the same location.
 */
public interface DiskFactory {
    /**
     * Opens the disk of the named node.
     *
     * @param memory the budget for in-memory files
     * @param access applies to new directories and files
     * @throws java.io.UncheckedIOException if the disk cannot be opened
     */
    Disk disk(String node, Memory memory, FileAccess access);

    /**
     * Opens a disk for the deployment's own metadata, or returns empty if nothing outlives the deployment.
     *
     * @throws java.io.UncheckedIOException if the disk cannot be opened
     */
    default Optional<Disk> deploymentDisk(FileAccess access) {
        Optional<Path> root = directory();
        return root.isPresent() ? Optional.of(new FileDisk(root.get(), access, null)) : Optional.empty();
    }

    /** Returns the persistent directory, if there is one. */
    default Optional<Path> directory() {
        return Optional.empty();
    }

    /** Returns disks that keep files on the heap. */
    static DiskFactory memory() {
        return new InMemory();
    }

    /** Deletes temporary files after the deployment has closed. */
    default void cleanUp() {}

    /** Returns disks in a new temporary directory, whose name includes {@code name}. */
    static DiskFactory temporary(String name) {
        try {
            return new Temporary(Files.createTempDirectory(name.replaceAll("[^\\w.-]", "_")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    record Temporary(Path path) implements DiskFactory {
        @Override
        public Disk disk(String node, Memory memory, FileAccess access) {
            return new FileDisk(path.resolve(node), access, null);
        }

        @Override
        public void cleanUp() {
            try (Stream<Path> files = Files.walk(path)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    FileUnlinker.SYSTEM.delete(file);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Returns disks that use one subdirectory per node. */
    static DiskFactory directory(Path directory) {
        return new InDirectory(directory);
    }

    record InMemory() implements DiskFactory {
        @Override
        public Disk disk(String node, Memory memory, FileAccess access) {
            return new MemoryDisk("/" + node, memory);
        }
    }

    record InDirectory(Path path) implements DiskFactory {
        @Override
        public Disk disk(String node, Memory memory, FileAccess access) {
            return new FileDisk(path.resolve(node), access, null);
        }

        @Override
        public Optional<Path> directory() {
            return Optional.of(path);
        }
    }
}
