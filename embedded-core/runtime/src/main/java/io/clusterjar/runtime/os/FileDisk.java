package io.clusterjar.runtime.os;

import io.clusterjar.engine.port.disk.ByteSource;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.disk.OffHeapConfig;
import io.clusterjar.engine.port.disk.Volume;
import java.io.Closeable;
import java.io.FileNotFoundException;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.io.UncheckedIOException;
import java.nio.channels.AsynchronousFileChannel;
import java.nio.file.AccessDeniedException;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.FileSystemException;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * A node's directory on the real file system. A lock excludes other nodes in any process, unless they share the
 * directory under different names. Each file is used by one thread at a time.
 */
public final class FileDisk implements Disk {
    public static final String LOCK_NAME = ".lock";

    private static final String TEMPORARY_PREFIX = ".temp-";
    /** Prefix of files that a node renames once they are complete. */
    private static final String UNFINISHED_PREFIX = "temp-";

    private static final int MAX_DEPTH = 2;

    /** Limits each system call, because the JDK copies the data to native memory first. */
    static final int MAX_IO_BYTES = 64 * 1024;

    private final Path directory;
    /** This node's name in a shared directory, or empty if the directory is exclusive. */
    private final String shareName;

    private final FilePlatform platform;
    private final FileAccess access;
    private final Closeable lock;
    private final @Nullable OffHeapConfig offHeap;

    /**
     * Locks a directory, creating it if necessary.
     *
     * @throws UncheckedIOException if another node uses it, or it is not writable
     */
    public FileDisk(Path directory) {
        this(directory, FileAccess.DEFAULT, null);
    }

    /** Locks a directory whose new files get {@code access}. An off-heap store in it is closed with this disk. */
    public FileDisk(Path directory, FileAccess access, @Nullable OffHeapConfig offHeap) {
        this(directory, "", offHeap, FilePlatform.SYSTEM, access);
    }

    /**
     * Opens a directory that other nodes may share, as Redis processes can. Temporary file names include
     * {@code shareName}. All other files need distinct configured names, and may be outside the directory.
     *
     * @param shareName a relative file name that is unique to this node; the file need not exist
     * @throws UncheckedIOException if another node uses that name. A read-only directory is used without a lock.
     */
    public FileDisk(Path directory, String shareName) {
        this(directory, shareName, null, FilePlatform.SYSTEM, FileAccess.DEFAULT);
    }

    FileDisk(
            Path directory,
            String shareName,
            @Nullable OffHeapConfig offHeap,
            FilePlatform platform,
            FileAccess access) {
        this.platform = platform;
        this.access = access;
        this.offHeap = offHeap;
        this.directory = directory.toAbsolutePath().normalize();
        Path namedFile = this.directory.resolve(shareName).normalize();
        this.shareName = shareName.replaceAll("[/\\\\:]", "_");
        Path locked = shareName.isEmpty()
                ? this.directory.resolve(LOCK_NAME)
                : namedFile.resolveSibling(LOCK_NAME + "-" + namedFile.getFileName());
        try {
            access.createDirectories(this.directory);
            // Redis starts in a read-only directory and fails only when it has to write.
            boolean unlocked = !shareName.isEmpty() && platform.isReadOnly(folderOf(locked));
            lock = unlocked ? () -> {} : DirectoryLock.acquire(locked, this.directory, platform);
        } catch (IOException e) {
            throw failed("opening", locked.resolveSibling("").toString(), e);
        }
    }

    @Override
    public @Nullable ByteSource open(String name) {
        try {
            return new FileSource(name, new RandomAccessFile(resolve(name).toFile(), "r"));
        } catch (FileNotFoundException e) {
            if (Files.exists(resolve(name)) || SymbolicLinks.mayHaveTarget(resolve(name))) {
                throw failed("opening", name, e);
            }
            return null;
        } catch (IOException e) {
            throw failed("opening", name, e);
        }
    }

    @Override
    public void replace(String name, byte[] content, boolean sync) {
        Path target = resolve(name);
        try {
            access.createDirectories(folderOf(target));
            replace(target, content, sync, platform, access);
        } catch (IOException e) {
            throw failed("replacing", name, e);
        }
    }

    /** Like {@link #replace(String, byte[], boolean)}, for any absolute path. */
    public static void replace(Path target, byte[] content, boolean sync) throws IOException {
        replace(target, content, sync, FilePlatform.SYSTEM, FileAccess.DEFAULT);
    }

    /** Makes the renames in a directory durable. A directory that may be written but not read cannot be synced. */
    public static void syncDirectory(Path directory) throws IOException {
        if (Files.isReadable(directory)) {
            DirectorySync.sync(directory, FilePlatform.SYSTEM);
        }
    }

    private static void replace(Path target, byte[] content, boolean sync, FilePlatform platform, FileAccess access)
            throws IOException {
        Path temporary = target.resolveSibling(TEMPORARY_PREFIX + target.getFileName());
        access.beforeOpening(temporary);
        try (FileOutputStream file = new FileOutputStream(temporary.toFile())) {
            file.write(content);
            if (sync && platform.syncFlushesDrive()) {
                file.getFD().sync();
            } else if (sync) {
                try (AsynchronousFileChannel channel = platform.openForSync(temporary)) {
                    channel.force(true);
                }
            }
        }
        new FileUnlinker(platform).rename(temporary, target);
        if (sync) {
            DirectorySync.sync(temporary.resolveSibling(""), platform);
        }
    }

    @Override
    public Appender create(String name) {
        return open(name, true);
    }

    @Override
    public Appender createPrivate(String name) {
        try {
            Files.deleteIfExists(resolve(name));
            FileAccess.OWNER_ONLY.beforeOpening(resolve(name));
        } catch (IOException e) {
            throw failed("opening", name, e);
        }
        return create(name);
    }

    @Override
    public Appender append(String name) {
        return open(name, false);
    }

    @Override
    public void writeAgain(String name, long fromBytes) {
        byte[] buffer = new byte[MAX_IO_BYTES];
        try (RandomAccessFile file = new RandomAccessFile(resolve(name).toFile(), "rw")) {
            file.seek(fromBytes);
            for (int count; (count = file.read(buffer)) > 0; ) {
                file.seek(file.getFilePointer() - count);
                file.write(buffer, 0, count);
            }
        } catch (IOException e) {
            throw failed("writing", name, e);
        }
    }

    private Appender open(String name, boolean empty) {
        Path target = resolve(name);
        try {
            Path folder = folderOf(target);
            access.createDirectories(folder);
            boolean created = !Files.exists(target);
            access.beforeOpening(target);
            FileAppender file = new FileAppender(name, target, platform);
            try {
                file.truncate(empty ? 0 : Long.MAX_VALUE);
                if (created && !String.valueOf(target.getFileName()).startsWith(UNFINISHED_PREFIX)) {
                    DirectorySync.sync(folder, platform);
                }
                return file;
            } catch (IOException | RuntimeException e) {
                file.close();
                throw e;
            }
        } catch (IOException e) {
            throw failed("opening", name, e);
        }
    }

    @Override
    public void rename(String from, String to) {
        startRename(from, to).run();
    }

    @Override
    public Runnable startRename(String from, String to) {
        Path source = resolve(from);
        Path target = resolve(to);
        boolean moves = !folderOf(source).equals(folderOf(target));
        Runnable finish = unlinkDeferred(target, "renaming", from, () -> {
            if (moves && !Files.isDirectory(folderOf(target))) {
                access.createDirectories(folderOf(target));
                DirectorySync.sync(folderOf(folderOf(target)), platform);
            }
            new FileUnlinker(platform).rename(source, target);
            return true;
        });
        return !moves
                ? finish
                : () -> {
                    finish.run();
                    finishUnlink(() -> {}, folderOf(source), "renaming", from);
                };
    }

    /**
     * Applies a change that unlinks {@code file}, but keeps the file open, because freeing a large file is slow. The
     * returned task closes it and syncs the directory.
     */
    private Runnable unlinkDeferred(Path file, String operation, String name, FileUnlinker.Change change) {
        try {
            Closeable held = DirectorySync.isPosix(file) && Files.exists(file)
                    ? new RandomAccessFile(file.toFile(), "r")
                    : () -> {};
            boolean changed = false;
            try {
                changed = change.apply();
            } finally {
                if (!changed) {
                    held.close();
                }
            }
            return changed ? () -> finishUnlink(held, folderOf(file), operation, name) : () -> {};
        } catch (IOException e) {
            throw failed(operation, name, e);
        }
    }

    private void finishUnlink(Closeable held, Path folder, String operation, String name) {
        try {
            held.close();
            DirectorySync.sync(folder, platform);
        } catch (IOException e) {
            throw failed(operation, name, e);
        }
    }

    @Override
    public void delete(String name) {
        startDelete(name).run();
    }

    @Override
    public Runnable startDelete(String name) {
        Path target = resolve(name);
        return unlinkDeferred(target, "deleting", name, () -> new FileUnlinker(platform).delete(target));
    }

    @Override
    public List<String> list() {
        return files().stream()
                .filter(Files::isRegularFile)
                .filter(file -> !isInternalFile(file))
                .map(file -> directory.relativize(file).toString().replace('\\', '/'))
                .filter(name -> shareName.isEmpty()
                        || !name.startsWith(UNFINISHED_PREFIX)
                        || name.startsWith(temporaryName("")))
                .map(name -> shareName.isEmpty() || !name.startsWith(UNFINISHED_PREFIX)
                        ? name
                        : UNFINISHED_PREFIX + name.substring(temporaryName("").length()))
                .sorted()
                .collect(Collectors.toCollection(ArrayList::new));
    }

    @Override
    public List<String> list(String ownPrefix) {
        String folderName = ownPrefix.substring(0, ownPrefix.lastIndexOf('/') + 1);
        Path folder = folderOf(resolve(ownPrefix));
        Set<String> names = new TreeSet<>(list());
        try {
            SymbolicLinks.requireTarget(folder);
            if (Files.isDirectory(folder)) {
                try (DirectoryStream<Path> files = Files.newDirectoryStream(folder)) {
                    for (Path file : files) {
                        String name = folderName + file.getFileName();
                        if (name.startsWith(ownPrefix) && !Files.isDirectory(file)) {
                            SymbolicLinks.requireTarget(file);
                            names.add(name);
                        }
                    }
                } catch (DirectoryIteratorException e) {
                    throw new IOException(e.getMessage(), e);
                }
            }
        } catch (IOException e) {
            throw failed("listing", folder.toString(), e);
        }
        return new ArrayList<>(names);
    }

    /** Lists the files, skipping entries that are unreadable or are deleted concurrently. */
    private List<Path> files() {
        List<Path> files = new ArrayList<>();
        try {
            // A walk does not enter a symbolic link.
            Path root = Files.isDirectory(directory, LinkOption.NOFOLLOW_LINKS) ? directory : directory.toRealPath();
            Files.walkFileTree(root, Set.of(), MAX_DEPTH, new SimpleFileVisitor<>() {
                @Override
                public FileVisitResult visitFile(Path file, BasicFileAttributes attributes) {
                    files.add(directory.resolve(root.relativize(file)));
                    return FileVisitResult.CONTINUE;
                }

                @Override
                public FileVisitResult visitFileFailed(Path file, IOException failure) throws IOException {
                    return skipUnlessRoot(root, file, failure);
                }

                @Override
                public FileVisitResult postVisitDirectory(Path folder, @Nullable IOException failure)
                        throws IOException {
                    return skipUnlessRoot(root, folder, failure);
                }
            });
        } catch (IOException e) {
            throw failed("listing", directory.toString(), e);
        }
        return files;
    }

    private static FileVisitResult skipUnlessRoot(Path root, Path visited, @Nullable IOException failure)
            throws IOException {
        if (failure != null && visited.equals(root)) {
            throw failure;
        }
        return FileVisitResult.CONTINUE;
    }

    @Override
    public Volume volume() {
        return volumeOf(directory);
    }

    @Override
    public Volume volume(String subdirectory) {
        return volumeOf(directory.resolve(subdirectory));
    }

    /** Returns the space on the file system of an existing file or directory. */
    public static Volume volumeOf(Path path) {
        return new Volume(path.toFile().getUsableSpace(), path.toFile().getTotalSpace());
    }

    @Override
    public String path() {
        return directory.toString();
    }

    @Override
    public @Nullable OffHeapConfig offHeapConfig() {
        return offHeap;
    }

    /** Releases the directory. Idempotent. */
    @Override
    public void close() {
        if (offHeap != null) {
            offHeap.opener().close();
        }
        try {
            lock.close();
        } catch (IOException e) {
            throw failed("closing", directory.toString(), e);
        }
    }

    private static boolean isInternalFile(Path file) {
        String name = String.valueOf(file.getFileName());
        return name.startsWith(LOCK_NAME) || name.startsWith(TEMPORARY_PREFIX);
    }

    private Path resolve(String name) {
        boolean shared = !shareName.isEmpty() && name.startsWith(UNFINISHED_PREFIX);
        Path resolved;
        try {
            resolved = directory
                    .resolve(shared ? temporaryName(name.substring(UNFINISHED_PREFIX.length())) : name)
                    .normalize();
        } catch (InvalidPathException e) {
            // Windows forbids characters such as ':', and the POSIX locale forbids all that are not ASCII.
            throw failed("opening", name, new IOException(e.getReason(), e));
        }
        if (!resolved.startsWith(directory) && shareName.isEmpty() || resolved.equals(directory)) {
            throw new IllegalArgumentException("name=" + name + " is outside the node's directory");
        }
        return resolved;
    }

    /** Returns this node's name for a temporary file in a shared directory. */
    private String temporaryName(String suffix) {
        return UNFINISHED_PREFIX + shareName + "-" + suffix;
    }

    private Path folderOf(Path file) {
        Path parent = file.getParent();
        return parent == null ? directory : parent;
    }

    static void close(Closeable file, String name) {
        try {
            file.close();
        } catch (IOException e) {
            throw failed("closing", name, e);
        }
    }

    /** Returns an exception whose message ends with the operating system's reason. */
    public static UncheckedIOException failed(String operation, String name, IOException cause) {
        return new UncheckedIOException(operation + " " + name + ": " + reason(cause), cause);
    }

    /** Extracts the reason. Some exceptions convey it only by their type, others in parentheses after the file name. */
    private static String reason(IOException cause) {
        if (cause instanceof AccessDeniedException) {
            return "Permission denied";
        } else if (cause instanceof FileSystemException fileFailure) {
            return fileFailure.getReason() == null ? fileFailure.getClass().getSimpleName() : fileFailure.getReason();
        }
        String message = String.valueOf(cause.getMessage());
        int bracket = cause instanceof FileNotFoundException ? message.lastIndexOf('(') : -1;
        return bracket < 0 ? message : message.substring(bracket + 1, message.length() - 1);
    }
}
