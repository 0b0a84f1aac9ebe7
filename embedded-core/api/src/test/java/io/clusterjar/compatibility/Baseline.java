package io.clusterjar.compatibility;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;

/** Reads the text files that record what a release printed. */
final class Baseline {
    private Baseline() {}

    static Path file(String name) {
        return Path.of("src/test/resources/io/clusterjar/compatibility", name);
    }

    /** Returns the lines of a file, without comments and blank lines. */
    static List<String> lines(String name) {
        try {
            return Files.readAllLines(file(name)).stream()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
