package io.clusterjar.edge.internal.backup;

import io.clusterjar.runtime.os.FileDisk;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/**
 * Identifies the backup that a node's data was restored from. It is stored as two lines in the node's directory, so it
 * is installed and moved aside together with the data.
 *
 * @param path the absolute path of the backup
 * @param fingerprint its length and RDB checksum, or {@link #UNKNOWN}
 */
record RestoredFile(String path, String fingerprint) {
    static final String FILE_NAME = "restored-from";

    private static final String UNKNOWN = "unknown";

    /** Returns the fingerprint of a file, which is unknown if the file is missing or has no checksum. */
    static String fingerprintOf(Path file) throws IOException {
        if (!Files.isRegularFile(file) || !Files.isReadable(file) || Files.size(file) < Long.BYTES) {
            return UNKNOWN;
        }
        try (RandomAccessFile in = new RandomAccessFile(file.toFile(), "r")) {
            in.seek(in.length() - Long.BYTES);
            long checksum = Long.reverseBytes(in.readLong());
            return checksum == 0 ? UNKNOWN : in.length() + " " + Long.toHexString(checksum);
        }
    }

    static Optional<RestoredFile> read(Path nodeDirectory) throws IOException {
        Path file = nodeDirectory.resolve(FILE_NAME);
        if (!Files.exists(file)) {
            return Optional.empty();
        }
        List<String> lines = new String(Files.readAllBytes(file), StandardCharsets.UTF_8)
                .lines()
                .toList();
        if (lines.size() < 2) {
            throw new IOException(file + " is damaged. Delete it to restore again");
        }
        return Optional.of(new RestoredFile(String.join("\n", lines.subList(1, lines.size())), lines.get(0)));
    }

    void write(Path nodeDirectory) throws IOException {
        byte[] text = (fingerprint + "\n" + path + "\n").getBytes(StandardCharsets.UTF_8);
        FileDisk.replace(nodeDirectory.resolve(FILE_NAME), text, true);
    }

    boolean isKnown() {
        return !fingerprint.equals(UNKNOWN);
    }
}
