package io.clusterjar.edge.internal.backup;

import io.clusterjar.runtime.os.ConfigFiles;
import io.clusterjar.runtime.os.FileDisk;
import io.clusterjar.runtime.os.FileUnlinker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeParseException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The scheduled backups of one machine, in a directory that may hold other files. Used by one thread.
 *
 * <pre>
 * backup-3fa94c1e-000012-20260131T020000Z.rdb      the machine's ID, a sequence number, and the time in UTC
 * </pre>
 *
 * <p>The sequence number orders the files, so the clock never decides which one is deleted. The ID is random, and is
 * stored in the data directory. A machine that has lost its disk therefore deletes none of its earlier backups. Nor
 * does one that finds files of a clone: it takes a new {@link BackupId}.
 */
final class BackupFiles {

    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private record Entry(Path file, long sequence, Instant time, String suffix) {}

    private final Path directory;
    private final Path dataDirectory;
    private final Consumer<String> warnings;
    private BackupId id;

    BackupFiles(Path dataDirectory, Path directory, Consumer<String> warnings) throws IOException {
        this.dataDirectory = dataDirectory;
        this.directory = directory;
        this.warnings = warnings;
        id = BackupId.read(dataDirectory);
        if (id.last() == null) { // other machines cannot have written to this one's own volume
            List<Entry> entries = listById();
            id = entries.isEmpty()
                    ? new BackupId(id.id(), BackupId.NO_FILE)
                    : isBesideData() ? new BackupId(id.id(), entries.getFirst().suffix()) : BackupId.random();
            store();
        }
    }

    /** Returns true if the backups take space from the machine's data. */
    boolean isBesideData() throws IOException {
        return Files.exists(directory) && Files.getFileStore(directory).equals(Files.getFileStore(dataDirectory));
    }

    /** A full disk of the data must not prevent a backup. Without the record, the next start only takes a new ID. */
    private void store() {
        try {
            id.write(dataDirectory);
        } catch (IOException e) {
            warnings.accept("cannot write " + BackupId.FILE + ", so a restart keeps the backups until now: "
                    + ConfigFiles.reason(e));
        }
    }

    private String prefix() {
        return "backup-" + id.id() + "-";
    }

    /** Returns the time of the last backup, or null if there is none. */
    @Nullable
    Instant lastTime() throws IOException {
        List<Entry> entries = list();
        return entries.isEmpty() ? null : entries.getFirst().time();
    }

    /**
     * Adds a backup, and returns its file. {@code writer} works in a subdirectory, which identifies the temporary files
     * that a kill of this machine has left.
     */
    Path add(Instant time, Consumer<Path> writer) throws IOException {
        List<Entry> entries = list();
        long sequence = entries.isEmpty() ? 1 : entries.getFirst().sequence() + 1;
        String suffix = String.format(Locale.ROOT, "%06d-", sequence) + TIME.format(time);
        String name = prefix() + suffix + ".rdb";
        String stagingPrefix = "temp-" + prefix() + "unfinished";
        for (Path left : children(directory)) {
            if (String.valueOf(left.getFileName()).startsWith(stagingPrefix)) {
                deleteFolder(left);
            }
        }
        Path staging = directory.resolve(stagingPrefix + "-" + UUID.randomUUID());
        try {
            writer.accept(staging.resolve(name));
            checkForClone(listById()); // one may have written meanwhile
            id = new BackupId(id.id(), suffix);
            store();
            Path file = directory.resolve(prefix() + suffix + ".rdb");
            FileUnlinker.SYSTEM.rename(staging.resolve(name), file);
            FileDisk.syncDirectory(directory);
            return file;
        } finally {
            deleteFolder(staging);
        }
    }

    /**
     * Deletes all backups but the last {@code keep}, and those that are over twice as large as every later one. The
     * latter can be the only copy of deleted data. Together, they take less than twice the space of the largest.
     */
    void prune(int keep) throws IOException {
        for (Path file : beyond(keep)) {
            FileUnlinker.SYSTEM.delete(file);
        }
    }

    /** Deletes the oldest backup that {@code prune(1)} would delete, and returns it, or null if there is none. */
    @Nullable
    Path deleteOldest() throws IOException {
        List<Path> files = beyond(1);
        if (files.isEmpty()) {
            return null;
        }
        FileUnlinker.SYSTEM.delete(files.getLast());
        return files.getLast();
    }

    /** Returns the size of the last backup, or 0. */
    long lastBytes() throws IOException {
        List<Entry> entries = list();
        return entries.isEmpty() ? 0 : Files.size(entries.getFirst().file());
    }

    private List<Path> beyond(int keep) throws IOException {
        List<Entry> entries = list();
        List<Path> files = new ArrayList<>();
        long largestBytes = 0;
        for (int age = 0; age < entries.size(); age++) {
            Path file = entries.get(age).file();
            long sizeBytes = Files.size(file);
            if (age < keep || sizeBytes > 2 * largestBytes) {
                largestBytes = Math.max(largestBytes, sizeBytes);
            } else {
                files.add(file);
            }
        }
        return files;
    }

    /** Returns this machine's backups, the last one first. */
    private List<Entry> list() throws IOException {
        List<Entry> entries = listById();
        return checkForClone(entries) ? List.of() : entries;
    }

    /** Takes a new ID, and returns true, if this machine cannot have written all these files. */
    private boolean checkForClone(List<Entry> entries) {
        String last = Objects.requireNonNull(id.last());
        long sequence = last.equals(BackupId.NO_FILE) ? 0 : Long.parseLong(last.substring(0, last.indexOf('-')));
        if (entries.stream()
                .noneMatch(
                        entry -> entry.sequence() >= sequence && !entry.suffix().equals(last))) {
            return false;
        }
        warnings.accept("a clone of this machine, or a later state of its disk, has written backups as " + prefix()
                + "*. This machine keeps those files, and continues with another name");
        id = BackupId.random();
        store();
        return true;
    }

    private List<Entry> listById() throws IOException {
        Pattern names = Pattern.compile(prefix() + "((\\d{6,18})-(\\d{8}T\\d{6}Z))\\.rdb");
        List<Entry> entries = new ArrayList<>();
        for (Path file : children(directory)) {
            Matcher name = names.matcher(String.valueOf(file.getFileName()));
            if (name.matches() && Files.isRegularFile(file)) {
                entries.add(new Entry(file, Long.parseLong(name.group(2)), timeOf(name.group(3)), name.group(1)));
            }
        }
        entries.sort(Comparator.comparingLong(Entry::sequence)
                .thenComparing(Entry::time)
                .reversed());
        return entries;
    }

    private static Instant timeOf(String text) {
        try {
            return Instant.from(TIME.parse(text));
        } catch (DateTimeParseException renamed) {
            return Instant.EPOCH;
        }
    }

    private static void deleteFolder(Path folder) throws IOException {
        if (Files.isDirectory(folder)) {
            for (Path file : children(folder)) {
                FileUnlinker.SYSTEM.delete(file);
            }
            FileUnlinker.SYSTEM.delete(folder);
        }
    }

    private static List<Path> children(Path folder) throws IOException {
        if (!Files.exists(folder)) {
            return List.of();
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.toList();
        }
    }
}
