package io.clusterjar.compatibility;

import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;

/** Reads the text files that record what a release printed. */
final class Baseline {
    private Baseline() {}

    /** Returns the lines of a resource of this package, without comments and blank lines. */
    static List<String> lines(String resource) {
        try (InputStream in = Objects.requireNonNull(Baseline.class.getResourceAsStream(resource), resource)) {
            return new String(in.readAllBytes(), StandardCharsets.UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
