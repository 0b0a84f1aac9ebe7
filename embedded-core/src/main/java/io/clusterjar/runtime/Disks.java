package io.clusterjar.runtime;

import io.clusterjar.base.Memory;
import io.clusterjar.persistence.Disk;
import io.clusterjar.persistence.MemoryDisk;
import io.clusterjar.runtime.real.FileDisk;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Makes the disks of a deployment's nodes. Each node gets one, which it keeps through its lives; the deployment closes
 * them at its end. Equal ones keep files in the same place.
 */
public interface Disks {
    /**
     * The disk of the node of that name.
     *
     * @param memory what files may take that are kept in memory
     * @throws java.io.UncheckedIOException when it cannot be had
     */
    Disk disk(String node, Memory memory);

    /**
     * A disk for what the deployment itself has to keep, beside those of its nodes; nothing where all is gone at its
     * end.
     *
     * @throws java.io.UncheckedIOException when it cannot be had
     */
    default Optional<Disk> ownDisk() {
        return directory().map(FileDisk::new);
    }

    /** The directory of this machine that the files are in, if they are in one. */
    default Optional<Path> directory() {
        return Optional.empty();
    }

    /** Nodes keep their files in the memory of this JVM, and nothing is left behind. */
    static Disks memory() {
        return new InMemory();
    }

    /** The deployment has ended: what was only for it goes. */
    default void end() {}

    /**
     * Nodes keep their files in a directory of this machine that is made now, and gone at the end.
     *
     * @param name part of the directory's name
     */
    static Disks scratch(String name) {
        try {
            return new Scratch(Files.createTempDirectory(name.replaceAll("[^\\w.-]", "_")));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * {@link #scratch(String)}.
     *
     * @param path where the nodes' directories are
     */
    record Scratch(Path path) implements Disks {
        @Override
        public Disk disk(String node, Memory memory) {
            return new FileDisk(path.resolve(node));
        }

        @Override
        public void end() {
            try (Stream<Path> files = Files.walk(path)) {
                for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
                    Files.delete(file);
                }
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        }
    }

    /** Nodes keep their files in a sub-directory each. */
    static Disks directory(Path directory) {
        return new InDirectory(directory);
    }

    /** {@link #memory()}. */
    record InMemory() implements Disks {
        @Override
        public Disk disk(String node, Memory memory) {
            return new MemoryDisk("/" + node, memory);
        }
    }

    /**
     * {@link #directory(Path)}.
     *
     * @param path where the nodes' directories are
     */
    record InDirectory(Path path) implements Disks {
        @Override
        public Disk disk(String node, Memory memory) {
            return new FileDisk(path.resolve(node));
        }

        @Override
        public Optional<Path> directory() {
            return Optional.of(path);
        }
    }
}
