package io.clusterjar.edge.internal.backup;

import io.clusterjar.engine.node.DamageCheck;
import io.clusterjar.runtime.os.FileDisk;
import io.clusterjar.runtime.os.FileUnlinker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The file in a restored directory that names the directory of the replaced data, until the node has loaded the backup.
 *
 * <pre>
 * 1 replaced-TIME LF      the format version and the name
 * </pre>
 */
final class Replacement {
    private static final String FILE_NAME = "replaces";
    private static final Pattern FORMAT = Pattern.compile("1 (replaced-[\\w-]+)\n");

    private Replacement() {}

    static void write(Path restored, String replaced) throws IOException {
        FileDisk.replace(
                restored.resolve(FILE_NAME), ("1 " + replaced + "\n").getBytes(StandardCharsets.US_ASCII), true);
    }

    static boolean exists(Path restored) {
        return Files.exists(restored.resolve(FILE_NAME));
    }

    /** Returns the directory with the replaced data, or null if there is none. */
    static @Nullable Path replaced(Path restored) throws IOException {
        if (!exists(restored)) {
            return null;
        }
        Matcher text = FORMAT.matcher(Files.readString(restored.resolve(FILE_NAME), StandardCharsets.ISO_8859_1));
        Path replaced = text.matches() ? restored.resolveSibling(text.group(1)) : null;
        return replaced != null && Files.isDirectory(replaced) ? replaced : null;
    }

    /** Returns true if the node may have served clients. It creates an incremental file before it serves the first. */
    static boolean wasLoaded(Path restored) throws IOException {
        try (Stream<Path> files = Files.walk(restored.toRealPath())) {
            return files.anyMatch(
                    file -> file.toString().endsWith(".incr.aof") || file.endsWith(DamageCheck.AOF_MARKER));
        }
    }

    static void delete(Path restored) throws IOException {
        if (exists(restored)) {
            FileUnlinker.SYSTEM.delete(restored.resolve(FILE_NAME));
            FileDisk.syncDirectory(restored);
        }
    }
}
