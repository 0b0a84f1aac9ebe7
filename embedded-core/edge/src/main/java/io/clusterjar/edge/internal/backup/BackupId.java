package io.clusterjar.edge.internal.backup;

import io.clusterjar.engine.util.Bytes;
import io.clusterjar.runtime.os.FileDisk;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Objects;
import java.util.UUID;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The record in a machine's directory that identifies its scheduled backups. A clone of the disk has the same ID, so the
 * record also names the last file. A later file with this ID is then another machine's.
 *
 * <pre>
 * 2 3fa94c1e 000012-20260131T020000Z      the format version, the ID, and the last file, or "-" before the first
 * 1 3fa94c1e                              the same without the last file
 * </pre>
 *
 * @param last null in version 1
 */
record BackupId(String id, @Nullable String last) {
    static final String FILE = "backup-id";
    static final String NO_FILE = "-";

    private static final Pattern LINE = Pattern.compile("(?:1 ([0-9a-f]{8})|2 ([0-9a-f]{8}) (-|\\d{6,18}-\\w+))\\s*");

    static BackupId random() {
        return new BackupId(UUID.randomUUID().toString().substring(0, 8), NO_FILE);
    }

    /** Returns a new ID if the record is missing or damaged, which only makes the earlier backups stay. */
    static BackupId read(Path dataDirectory) throws IOException {
        Path file = dataDirectory.resolve(FILE);
        Matcher line = LINE.matcher(Files.exists(file) ? Files.readString(file, StandardCharsets.ISO_8859_1) : "");
        return line.matches()
                ? new BackupId(Objects.requireNonNullElse(line.group(1), line.group(2)), line.group(3))
                : random();
    }

    void write(Path dataDirectory) throws IOException {
        FileDisk.replace(dataDirectory.resolve(FILE), Bytes.latin1("2 " + id + " " + last + "\n"), true);
    }
}
