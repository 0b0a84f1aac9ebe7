package io.clusterjar.edge.internal.monitor;

import io.clusterjar.engine.site.events.FormerMasterEvents;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The time at which a replica's data was last current. It is kept in a file beside the data, because Redis' own files
 * do not contain it. Code that replaces the data must remove the file.
 *
 * @param timeMs the time, in milliseconds since the epoch
 * @param hadKeys true if the replica had keys then, so that an empty replica is known to have lost them
 */
public record SyncRecord(long timeMs, boolean hadKeys) {
    public static final String FILE = FormerMasterEvents.SYNC_FILE;

    private static final Pattern FORMAT = Pattern.compile("time-ms=(\\d{1,18}) had-keys=(true|false)\\s*");
    private static final int MAX_BYTES = 100;

    /** Returns the record in a node's directory, or null if there is none. */
    static @Nullable SyncRecord read(Path directory) throws IOException {
        Path file = directory.resolve(FILE);
        try (var in = Files.newInputStream(file)) {
            Matcher fields = FORMAT.matcher(new String(in.readNBytes(MAX_BYTES), StandardCharsets.US_ASCII));
            if (!fields.matches()) {
                throw new IOException(file + " is damaged");
            }
            return new SyncRecord(Long.parseLong(fields.group(1)), Boolean.parseBoolean(fields.group(2)));
        } catch (NoSuchFileException _) {
            return null;
        }
    }

    /** Replaces the file atomically. A power loss leaves the old or the new record. */
    void write(Path directory) throws IOException {
        Path temporary = directory.resolve(FILE + ".tmp");
        Files.writeString(
                temporary,
                "time-ms=" + timeMs + " had-keys=" + hadKeys + "\n",
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.WRITE,
                StandardOpenOption.SYNC);
        Files.move(temporary, directory.resolve(FILE), StandardCopyOption.ATOMIC_MOVE);
    }

    static void delete(Path directory) throws IOException {
        Files.deleteIfExists(directory.resolve(FILE));
    }
}
