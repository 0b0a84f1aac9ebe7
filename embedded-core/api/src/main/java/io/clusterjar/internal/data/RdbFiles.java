package io.clusterjar.internal.data;

import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.fixture.DefinitionCommands;
import io.clusterjar.engine.module.ModuleSet;
import io.clusterjar.engine.persistence.rdb.BackupSpace;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.persistence.rdb.LargeValue;
import io.clusterjar.engine.persistence.rdb.RdbCompatibility;
import io.clusterjar.engine.persistence.rdb.RdbRejectedException;
import io.clusterjar.engine.persistence.rdb.RdbSink;
import io.clusterjar.engine.store.EncodingLimits;
import io.clusterjar.engine.store.Value;
import io.clusterjar.runtime.os.ConfigFiles;
import io.clusterjar.runtime.os.FileAccess;
import io.clusterjar.runtime.os.FileDisk;
import io.clusterjar.runtime.os.FileUnlinker;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.FileSystemException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFileAttributeView;
import java.nio.file.attribute.PosixFileAttributes;
import java.nio.file.attribute.PosixFilePermission;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.UUID;
import java.util.function.Supplier;

/** Replaces and verifies RDB files that belong to the user, and not to a node. */
public final class RdbFiles {
    private RdbFiles() {}

    /** Writes the content of a temporary file. */
    public interface Content {
        void writeTo(FileOutputStream out, Path temporary) throws IOException;
    }

    /**
     * Writes and syncs a temporary file, and renames it to {@code file}, whose permissions it keeps. After a failure
     * that file is unchanged.
     *
     * @param access applies to a new file, and to the directories that it needs
     */
    public static void replace(Path file, FileAccess access, Content content) throws IOException {
        if (Files.exists(file) && !Files.isRegularFile(file)) {
            throw new IOException(Files.isDirectory(file) ? "Is a directory" : "Not a regular file");
        }
        Path target = Files.exists(file) ? file.toRealPath() : file.toAbsolutePath();
        Path directory = Objects.requireNonNull(target.getParent());
        access.createDirectories(directory);
        Path temporary = directory.resolve("temp-" + UUID.randomUUID() + ".rdb");
        PosixFileAttributeView view = Files.getFileAttributeView(target, PosixFileAttributeView.class);
        PosixFileAttributes replaced = view != null && Files.exists(target) ? view.readAttributes() : null;
        (replaced == null ? access : FileAccess.OWNER_ONLY).createFile(temporary);
        try {
            // Not a FileChannel, which would close if the thread that runs the node were interrupted.
            try (FileOutputStream out = new FileOutputStream(temporary.toFile())) {
                content.writeTo(out, temporary);
                if (replaced != null) {
                    copyAccess(replaced, temporary);
                }
                out.getFD().sync();
            }
            FileUnlinker.SYSTEM.rename(temporary, target);
            FileDisk.syncDirectory(directory);
        } finally {
            FileUnlinker.SYSTEM.delete(temporary);
        }
    }

    /** Sets only what differs, because some file systems refuse every change. */
    private static void copyAccess(PosixFileAttributes from, Path to) throws IOException {
        PosixFileAttributeView view = Files.getFileAttributeView(to, PosixFileAttributeView.class);
        PosixFileAttributes created = view.readAttributes();
        Set<PosixFilePermission> permissions = new HashSet<>(from.permissions());
        try {
            if (!created.group().equals(from.group())) {
                view.setGroup(from.group());
            }
            if (!created.owner().equals(from.owner())) {
                view.setOwner(from.owner());
            }
        } catch (FileSystemException notPermitted) {
            if (!view.readAttributes().group().equals(from.group())) { // another group must not gain access
                permissions.removeAll(PosixFilePermissions.fromString("---rwx---"));
            }
        }
        if (!created.permissions().equals(permissions)) {
            view.setPermissions(permissions);
        }
    }

    /**
     * Returns the sink of a backup, which leaves the {@link BackupSpace} of the data if the file can share its volume.
     *
     * @param dataVolumeBytes the sizes of the nodes' volumes, with 0 for an unknown one
     * @param dataFreeBytes measures the free space of each node
     */
    public static RdbSink backupSinkOf(
            FileOutputStream out, Path file, List<Long> dataVolumeBytes, Supplier<List<Long>> dataFreeBytes) {
        return dataVolumeBytes.stream().anyMatch(FileDisk.volumeOf(file)::mayBe)
                ? new BackupSpace(sinkOf(out), () -> FileDisk.volumeOf(file), dataFreeBytes)
                : sinkOf(out);
    }

    /** Returns the file that holds the definitions of a portable RDB. */
    public static Path commandsOf(Path file) {
        return file.resolveSibling(file.getFileName() + ".commands");
    }

    /** Replaces the file that holds the definitions of a portable RDB. */
    public static void writeCommands(Path file, FileAccess access, DefinitionCommands commands) throws IOException {
        replace(commandsOf(file), access, (out, _) -> commands.writeTo(sinkOf(out)));
    }

    public static RdbSink sinkOf(FileOutputStream out) {
        return (bytes, offset, length) -> {
            try {
                out.write(bytes, offset, length);
            } catch (IOException e) {
                throw new UncheckedIOException(ConfigFiles.reason(e), e);
            }
        };
    }

    /**
     * Decodes a whole file in a few megabytes of heap, and checks its version, its database numbers and its checksum. Of
     * a value with a large part that cannot be divided, it checks only the structure.
     *
     * @param config the configuration of the node that must be able to load the file
     * @return the number of keys
     * @throws CorruptRdbException if that node cannot load the file, or if other data follows the RDB
     */
    public static long verify(Path file, ServerConfig config) throws IOException {
        return verify(file, config, () -> {});
    }

    /** Like {@link #verify(Path, ServerConfig)}. {@code onProgress} runs before each read, and can throw to cancel. */
    public static long verify(Path file, ServerConfig config, Runnable onProgress) throws IOException {
        KeyCounter counter = new KeyCounter(config);
        read(file, counter, config, onProgress);
        return counter.keys;
    }

    /** Passes a whole file to a visitor. Throws a {@link CorruptRdbException} if other data follows the RDB. */
    public static void read(Path file, LargeValue.Visitor visitor, ServerConfig config, Runnable onProgress)
            throws IOException {
        try (SharedFile shared = new SharedFile(file, onProgress)) {
            long lengthBytes = LargeValue.readAll(shared::open, visitor, EncodingLimits.of(config));
            if (lengthBytes < shared.lengthBytes()) {
                throw new CorruptRdbException("unexpected data after the end of the RDB", lengthBytes);
            }
        }
    }

    private static final class KeyCounter implements LargeValue.Visitor {
        private final RdbCompatibility compatibility;
        private final int databases;
        private final EncodingLimits limits;
        private long keys;

        KeyCounter(ServerConfig config) {
            limits = EncodingLimits.of(config);
            ModuleSet.of(config); // finds the modules, whose types the file may have
            compatibility = RdbCompatibility.of(config);
            databases = config.integer(ConfigKey.DATABASES);
        }

        @Override
        public RdbCompatibility compatibility() {
            return compatibility;
        }

        @Override
        public void entry(int database, byte[] key, Value value, long expireAtMs, int idleSeconds, int frequency) {
            count(database);
        }

        @Override
        public void largeEntry(int database, byte[] key, LargeValue value, long expireAtMs) {
            count(database);
            if (value.wholeBytes() < LargeValue.MIN_BYTES) {
                value.verify(limits, _ -> {});
            }
        }

        private void count(int database) {
            if (database >= databases) {
                throw new RdbRejectedException("database " + database + " is out of range for databases=" + databases);
            }
            keys++;
        }
    }
}
