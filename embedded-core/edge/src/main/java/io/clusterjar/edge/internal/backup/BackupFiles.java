package io.clusterjar.edge.internal.backup;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.os.FileDisk;
import io.clusterjar.runtime.os.FileUnlinker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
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
 * stored in the data directory. A machine that has lost its disk therefore deletes none of its earlier backups.
 */
final class BackupFiles {
    /** Holds the format version and the ID, as in {@code 1 3fa94c1e}. */
    static final String ID_FILE = "backup-id";

    private static final Pattern ID_LINE = Pattern.compile("1 ([0-9a-f]{8})\\s*");
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuuMMdd'T'HHmmss'Z'", Locale.ROOT).withZone(ZoneOffset.UTC);

    private record Entry(Path file, long sequence, Instant time) {}

    private final Path directory;
    private final String prefix;
    private final Pattern names;

    BackupFiles(Path dataDirectory, Path directory) throws IOException {
        this.directory = directory;
        prefix = "backup-" + id(dataDirectory.resolve(ID_FILE)) + "-";
        names = Pattern.compile(prefix + "(\\d{6,18})-(\\d{8}T\\d{6}Z)\\.rdb");
    }

    /** Replaces a damaged ID, which only makes the earlier backups stay. */
    private static String id(Path file) throws IOException {
        Matcher stored = ID_LINE.matcher(Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "");
        if (stored.matches()) {
            return stored.group(1);
        }
        String id = UUID.randomUUID().toString().substring(0, 8);
        FileDisk.replace(file, Bytes.latin1("1 " + id + "\n"), true);
        return id;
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
        String name = prefix + String.format(Locale.ROOT, "%06d-", sequence) + TIME.format(time) + ".rdb";
        Path staging = directory.resolve("temp-" + prefix + "unfinished");
        deleteFolder(staging);
        try {
            writer.accept(staging.resolve(name));
            FileUnlinker.SYSTEM.rename(staging.resolve(name), directory.resolve(name));
            FileDisk.syncDirectory(directory);
        } finally {
            deleteFolder(staging);
        }
        return directory.resolve(name);
    }

    /**
     * Deletes all backups but the last {@code keep}, and those that are over twice as large as every later one. The
     * latter can be the only copy of deleted data. Together, they take less than twice the space of the largest.
     */
    void prune(int keep) throws IOException {
        List<Entry> entries = list();
        long largestBytes = 0;
        for (int age = 0; age < entries.size(); age++) {
            Path file = entries.get(age).file();
            long sizeBytes = Files.size(file);
            if (age < keep || sizeBytes > 2 * largestBytes) {
                largestBytes = Math.max(largestBytes, sizeBytes);
            } else {
                FileUnlinker.SYSTEM.delete(file);
            }
        }
    }

    /** Returns this machine's backups, the last one first. */
    private List<Entry> list() throws IOException {
        List<Entry> entries = new ArrayList<>();
        for (Path file : children(directory)) {
            Matcher name = names.matcher(String.valueOf(file.getFileName()));
            if (name.matches() && Files.isRegularFile(file)) {
                entries.add(new Entry(file, Long.parseLong(name.group(1)), timeOf(name.group(2))));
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
