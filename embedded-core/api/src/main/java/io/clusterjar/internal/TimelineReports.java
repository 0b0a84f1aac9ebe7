package io.clusterjar.internal;

import io.clusterjar.internal.settings.BuildDirectory;
import io.clusterjar.internal.timeline.HtmlTimeline;
import io.clusterjar.internal.timeline.JsonLines;
import io.clusterjar.internal.timeline.Recording;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** Writes the timelines of failed tests to the report directory. */
public final class TimelineReports {
    public static final String DIRECTORY_PROPERTY = "clusterjar.timeline.directory";
    public static final String NOWHERE = "none";

    private static final int MAX_FILE_NAME_CHARS = 120;

    private TimelineReports() {}

    /** Returns false if the system property {@value #DIRECTORY_PROPERTY} disables failure reports. */
    public static boolean isEnabled() {
        return configuredDirectory().isPresent();
    }

    /**
     * Returns the path, without an extension, for the timeline of a failed test.
     *
     * @param folder the subdirectory, usually the name of the test class
     * @param file the file name; invalid characters are replaced
     */
    public static Path baseOf(String folder, String file) {
        return configuredDirectory()
                .orElseGet(TimelineReports::defaultDirectory)
                .resolve(fileName(folder))
                .resolve(fileName(file));
    }

    /** Returns the absolute paths of a page and of its JSON Lines file. */
    public static List<String> filesOf(Path page) {
        String path = page.toAbsolutePath().toString();
        return List.of(path, path.replaceFirst("\\.html$", ".jsonl"));
    }

    /** Returns the directory that is used unless {@value #DIRECTORY_PROPERTY} is set. */
    public static Path defaultDirectory() {
        return BuildDirectory.ofClassPath().orElse(Path.of("target")).resolve("clusterjar");
    }

    /**
     * Writes {@code base.html} and {@code base.jsonl}, and returns the path of the page.
     *
     * @throws UncheckedIOException if a file cannot be written
     */
    public static Path write(Recording recording, Path base) {
        String stem = String.valueOf(base.getFileName()).replaceFirst("\\.(html|jsonl)$", "");
        Path page = base.resolveSibling(stem + ".html");
        try {
            Path directory = base.toAbsolutePath().getParent();
            if (directory != null) {
                Files.createDirectories(directory);
            }
            String lines = JsonLines.of(recording);
            Files.writeString(base.resolveSibling(stem + ".jsonl"), lines);
            Files.write(page, HtmlTimeline.of(recording, lines).getBytes(StandardCharsets.UTF_8));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
        return page;
    }

    /** Returns the directory selected by the system property, or empty if timeline files are disabled. */
    private static Optional<Path> configuredDirectory() {
        String directory = System.getProperty(DIRECTORY_PROPERTY, "").strip();
        if (directory.equals(NOWHERE)) {
            return Optional.empty();
        }
        return Optional.of(directory.isEmpty() ? defaultDirectory() : Path.of(directory));
    }

    /** Converts a name to a portable file name. */
    private static String fileName(String name) {
        String safe = name.replaceAll("[^\\p{Alnum}_$.-]", "_");
        return safe.length() <= MAX_FILE_NAME_CHARS ? safe : safe.substring(safe.length() - MAX_FILE_NAME_CHARS);
    }
}
