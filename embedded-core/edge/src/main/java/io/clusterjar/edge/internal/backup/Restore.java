package io.clusterjar.edge.internal.backup;

import io.clusterjar.StartFailedException;
import io.clusterjar.edge.internal.machine.Machine;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.persistence.rdb.CorruptRdbException;
import io.clusterjar.engine.util.LazyLogger;
import io.clusterjar.internal.data.RdbFiles;
import io.clusterjar.runtime.os.ConfigFiles;
import io.clusterjar.runtime.os.FileAccess;
import io.clusterjar.runtime.os.FileDisk;
import io.clusterjar.runtime.os.FileUnlinker;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.lang.System.Logger.Level;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Installs a backup in the directory of a stopped machine. Every step is durable before the next begins:
 *
 * <ol>
 *   <li>The file is copied to {@value #UNVERIFIED} and verified there.
 *   <li>That directory is renamed to {@value #VERIFIED}.
 *   <li>{@value #NODE} is renamed to {@value #REPLACED} and the time. This step commits the restore.
 *   <li>{@value #VERIFIED} is renamed to {@value #NODE}.
 *   <li>The node loads the file. If it fails or is killed before that is done, the replaced data returns.
 * </ol>
 *
 * <p>After a kill, {@link #recover} completes a committed restore and discards any other. The copy has the name of a
 * single-file AOF, which the node adopts as its base file, as Redis does. A Chronicle store is rebuilt from it.
 */
public final class Restore {
    private static final String NODE = "node-1";
    private static final String SECOND_NODE = "node-2";
    private static final String UNVERIFIED = "restore-unverified";
    private static final String VERIFIED = "restore-verified";
    private static final String REPLACED = "replaced-";

    private final Path directory;
    private final Path node;
    private final Path file;
    private final boolean replace;
    /** Set by a start that replaces data, and used if that start succeeds. */
    private @Nullable ReplacedEvents replacedEvents;

    /** Prepares a restore. With {@code replace}, existing data is moved aside instead of refused. */
    public Restore(Path directory, Path file, boolean replace) {
        this.directory = directory.toAbsolutePath().normalize();
        this.node = this.directory.resolve(NODE);
        this.file = file.toAbsolutePath().normalize();
        this.replace = replace;
    }

    /** Completes or discards a restore that was interrupted. Must precede every start, with or without a restore. */
    public static void recover(Path directory) {
        Path node = directory.resolve(NODE);
        Path verified = directory.resolve(VERIFIED);
        Path unverified = directory.resolve(UNVERIFIED);
        if (!Files.exists(verified) && !Files.exists(unverified) && !Replacement.exists(node)) {
            return;
        }
        try (FileDisk locked = new FileDisk(directory)) {
            if (Files.exists(verified) && !Files.exists(node)) {
                locked.rename(VERIFIED, NODE);
                log(Level.WARNING, "Completed an interrupted restore in " + directory);
            } else if (Files.exists(verified) || Files.exists(unverified)) {
                discard(directory);
                log(Level.WARNING, "Discarded an interrupted restore in " + directory + ". The data is unchanged");
            }
            if (undoUnlessLoaded(directory)) {
                log(Level.WARNING, "Undid a restore in " + directory + " that was not loaded. The data is unchanged");
            }
        } catch (IOException e) {
            throw new StartFailedException(
                    "Cannot clean up the restore in " + directory + ": " + ConfigFiles.reason(e), e);
        } catch (UncheckedIOException e) {
            throw new StartFailedException("Cannot clean up the restore in " + directory + ": " + e.getMessage(), e);
        }
    }

    /** Brings the replaced data back and returns true, unless the node has loaded the backup. Needs the lock. */
    private static boolean undoUnlessLoaded(Path directory) throws IOException {
        Path node = directory.resolve(NODE);
        if (Replacement.replaced(node) == null || Replacement.wasLoaded(node)) {
            Replacement.delete(node);
            return false;
        }
        FileUnlinker.SYSTEM.rename(node, directory.resolve(UNVERIFIED));
        FileDisk.syncDirectory(directory);
        discard(directory);
        return true;
    }

    /** Discards the copies of a backup, and renames the data back that one of them has replaced. */
    private static void discard(Path directory) throws IOException {
        Path replaced = Replacement.replaced(directory.resolve(UNVERIFIED));
        if (replaced != null && !Files.exists(directory.resolve(NODE))) {
            FileUnlinker.SYSTEM.rename(replaced, directory.resolve(NODE));
            FileDisk.syncDirectory(directory);
        }
        discardCopies(directory);
    }

    /**
     * Runs the start that calls {@link #run}, and brings the replaced data back if the node does not load the backup.
     */
    public Machine load(Supplier<Machine> start) {
        Machine machine;
        replacedEvents = null;
        try {
            machine = start.get();
        } catch (RuntimeException | Error e) {
            if (undoAfter(e) && e instanceof StartFailedException) {
                throw failure(e.getMessage() + ". The data is unchanged", e);
            }
            throw e;
        }
        if (replacedEvents != null) {
            replacedEvents.report(machine);
        }
        try {
            Replacement.delete(node);
        } catch (IOException e) {
            log(Level.WARNING, "The next start cleans up the restore in " + directory + ": " + ConfigFiles.reason(e));
        }
        return machine;
    }

    private boolean undoAfter(Throwable failure) {
        if (!Replacement.exists(node)) {
            return false;
        }
        try (FileDisk locked = new FileDisk(directory)) {
            return undoUnlessLoaded(Path.of(locked.path()));
        } catch (IOException | UncheckedIOException e) { // the next start tries again
            failure.addSuppressed(e);
            return false;
        }
    }

    private static void log(Level level, String text) {
        LazyLogger.of("io.clusterjar.edge").log(level, text);
    }

    /**
     * Restores the file, unless the current data stems from it.
     *
     * @param config the configuration of the node that will load the file
     * @throws StartFailedException if the file is invalid, the directory is in use or has data that must not be
     *     replaced, or a file cannot be read or written
     */
    public void run(ServerConfig config) {
        try (FileDisk locked = new FileDisk(directory, FileAccess.OWNER_ONLY, null)) {
            if (!wasRestored()) {
                install(locked, config);
            }
        } catch (IOException e) {
            throw failure(ConfigFiles.reason(e), e);
        } catch (UncheckedIOException e) {
            throw failure(String.valueOf(e.getMessage()), e);
        } catch (CorruptRdbException e) {
            throw failure(e.getMessage() + ". The data is unchanged", e);
        }
    }

    private StartFailedException failure(String reason, @Nullable Throwable cause) {
        return new StartFailedException("Cannot restore " + file + " into " + directory + ": " + reason, cause);
    }

    /** The path counts as well as the content, because scheduled backups may overwrite the file that was restored. */
    private boolean wasRestored() throws IOException {
        RestoredFile previous = RestoredFile.read(node).orElse(null);
        if (previous == null) {
            return false;
        }
        RestoredFile requested = new RestoredFile(file.toString(), RestoredFile.fingerprintOf(file));
        boolean sameContent = requested.isKnown() && requested.fingerprint().equals(previous.fingerprint());
        if (!sameContent && !requested.path().equals(previous.path())) {
            return false;
        }
        boolean changed = requested.isKnown() && !sameContent;
        log(
                changed ? Level.WARNING : Level.INFO,
                "Keeping the current data, because " + file + " was restored before"
                        + (changed ? ", although the file has changed since" : "") + ". To restore it again, delete "
                        + node.resolve(RestoredFile.FILE_NAME) + (replace ? "" : " and use restoreReplacing"));
        return true;
    }

    private void install(FileDisk locked, ServerConfig config) throws IOException {
        if (!Files.isRegularFile(file)) {
            throw new IOException(Files.exists(file) ? "Not a regular file" : "No such file");
        }
        boolean hasData = checkDirectory();
        long keys;
        String aside = hasData ? unusedName() : null;
        try {
            keys = copyAndVerify(config);
            if (aside != null) {
                replacedEvents = ReplacedEvents.of(node, directory.resolve(aside), config);
                Replacement.write(directory.resolve(UNVERIFIED), aside);
            }
            locked.rename(UNVERIFIED, VERIFIED);
            if (aside != null) {
                FileUnlinker.SYSTEM.rename(node, directory.resolve(aside));
            } else {
                deleteAll(node);
            }
        } catch (IOException | RuntimeException | OutOfMemoryError e) {
            try {
                discardCopies(directory);
            } catch (IOException second) {
                e.addSuppressed(second);
            }
            throw e;
        }
        FileDisk.syncDirectory(directory);
        locked.rename(VERIFIED, NODE);
        String previous = aside == null ? "" : ". The previous data is in " + directory.resolve(aside);
        log(Level.INFO, "Restored " + keys + " keys from " + file + " into " + directory + previous);
    }

    /** Returns true if the node has files, and throws if they must not be replaced. */
    private boolean checkDirectory() throws IOException {
        if (Files.exists(directory.resolve(SECOND_NODE))) {
            throw failure("the directory contains several nodes. Use another directory", null);
        }
        if (!Files.exists(node)) {
            return false;
        }
        new FileDisk(node).close(); // a server process locks only this directory
        boolean hasData = list(node).stream().anyMatch(entry -> !entry.endsWith(FileDisk.LOCK_NAME));
        if (hasData && !replace) {
            throw failure(
                    "the directory already has data. Use an empty directory, or"
                            + " restoreReplacing, which moves the current data aside",
                    null);
        }
        return hasData;
    }

    private long copyAndVerify(ServerConfig config) throws IOException {
        Path staging = directory.resolve(UNVERIFIED);
        FileAccess.OWNER_ONLY.createDirectories(staging);
        Path copy = staging.resolve(
                config.path(config.flag(ConfigKey.APPENDONLY) ? ConfigKey.APPENDFILENAME : ConfigKey.DBFILENAME));
        FileAccess.OWNER_ONLY.createFile(copy);
        try (FileOutputStream out = new FileOutputStream(copy.toFile())) {
            Files.copy(file, out);
            out.getFD().sync();
        }
        long keys = RdbFiles.verify(copy, config);
        new RestoredFile(file.toString(), RestoredFile.fingerprintOf(copy)).write(staging); // syncs the directory
        return keys;
    }

    private String unusedName() {
        String base = REPLACED
                + DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT)
                        .withZone(ZoneOffset.UTC)
                        .format(Instant.now());
        String name = base;
        for (int i = 2; Files.exists(directory.resolve(name)); i++) {
            name = base + "-" + i;
        }
        return name;
    }

    /** Renames a verified copy first, so that a partly deleted one is never installed. */
    private static void discardCopies(Path directory) throws IOException {
        Path unverified = directory.resolve(UNVERIFIED);
        deleteAll(unverified);
        if (Files.exists(directory.resolve(VERIFIED))) {
            FileUnlinker.SYSTEM.rename(directory.resolve(VERIFIED), unverified);
            deleteAll(unverified);
        }
    }

    /** Deletes a directory, if it exists. It does not follow symbolic links. */
    private static void deleteAll(Path folder) throws IOException {
        if (Files.exists(folder)) {
            try (Stream<Path> entries = Files.walk(folder)) {
                for (Path entry : entries.sorted(Comparator.reverseOrder()).toList()) {
                    FileUnlinker.SYSTEM.delete(entry);
                }
            }
        }
    }

    private static List<Path> list(Path folder) throws IOException {
        try (Stream<Path> entries = Files.list(folder)) {
            return entries.toList();
        }
    }
}
