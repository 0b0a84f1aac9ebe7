package io.clusterjar.runtime.tls;

import io.clusterjar.engine.port.net.TlsSettings;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32;

/**
 * Detects changes of the files that TLS settings name. It compares checksums of the content, because a copy or a swapped
 * symbolic link can keep the size and the modification time.
 */
final class FileVersions {
    /** Changes beyond this length are not noticed. A bundle of all public CAs has about 200 KB. */
    private static final int MAX_BYTES = 4 << 20;

    private static final long UNREADABLE = -1;

    private final List<Path> paths;

    FileVersions(TlsSettings settings) {
        List<String> names = new ArrayList<>(List.of(settings.caFile(), settings.caDirectory()));
        add(names, settings.server());
        add(names, settings.client());
        TlsSettings.Outgoing separate = settings.separateOutgoing();
        if (separate != null) {
            names.addAll(List.of(separate.caFile(), separate.caDirectory()));
            add(names, separate.client());
        }
        paths = names.stream()
                .filter(name -> !name.isEmpty())
                .distinct()
                .map(Path::of)
                .toList();
    }

    private static void add(List<String> names, TlsSettings.KeyFiles files) {
        names.add(files.certificate());
        names.add(files.key());
    }

    List<Path> paths() {
        return paths;
    }

    /** Returns a number for each path, which changes with its content. */
    List<Long> read() {
        return paths.stream().map(FileVersions::versionOf).toList();
    }

    private static long versionOf(Path path) {
        try {
            BasicFileAttributes attributes = Files.readAttributes(path, BasicFileAttributes.class);
            if (attributes.isDirectory()) {
                return ofDirectory(path);
            }
            return attributes.isRegularFile() ? ofFile(path) : UNREADABLE;
        } catch (IOException | DirectoryIteratorException _) {
            return UNREADABLE; // loading the file reports the cause
        }
    }

    private static long ofFile(Path file) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            CRC32 checksum = new CRC32();
            checksum.update(in.readNBytes(MAX_BYTES));
            return checksum.getValue();
        }
    }

    /** Uses only the names and modification times, because a CA directory can have hundreds of files. */
    private static long ofDirectory(Path directory) throws IOException {
        long sum = 0;
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory)) {
            for (Path file : files) {
                sum += file.hashCode() + file.toFile().lastModified();
            }
        }
        return sum;
    }
}
