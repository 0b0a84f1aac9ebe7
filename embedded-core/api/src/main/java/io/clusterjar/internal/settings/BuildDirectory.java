package io.clusterjar.internal.settings;

import java.io.File;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.security.CodeSource;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * Derives the build output directory from a class directory: {@code target/test-classes} (Maven, sbt),
 * {@code build/classes/java/test} (Gradle), {@code out/test/module} (IntelliJ) or {@code bin/test} (Eclipse). The Maven
 * and Gradle directories may have been renamed or moved.
 */
public final class BuildDirectory {
    /** Number of path elements to inspect, from the class directory upwards. */
    private static final int MAX_LEVELS = 3;

    private BuildDirectory() {}

    /** Returns the build directory that contains a class, if it can be determined. */
    public static Optional<Path> of(Class<?> type) {
        CodeSource source = type.getProtectionDomain().getCodeSource();
        if (source == null || source.getLocation() == null) {
            return Optional.empty();
        }
        try {
            return findAbove(Path.of(source.getLocation().toURI()));
        } catch (URISyntaxException | RuntimeException _) {
            return Optional.empty(); // the class was not loaded from a file
        }
    }

    /** Returns the first build directory on the class path. Build tools put test classes first. */
    public static Optional<Path> ofClassPath() {
        return Stream.of(System.getProperty("java.class.path", "").split(Pattern.quote(File.pathSeparator)))
                .flatMap(entry -> parsePath(entry).stream())
                .filter(Files::isDirectory)
                .flatMap(classes -> findAbove(classes).stream())
                .findFirst();
    }

    private static Optional<Path> parsePath(String entry) {
        try {
            return Optional.of(Path.of(entry).toAbsolutePath());
        } catch (InvalidPathException _) {
            return Optional.empty();
        }
    }

    public static Optional<Path> findAbove(Path classes) {
        Path current = classes;
        for (int level = 0; level < MAX_LEVELS && current != null && current.getParent() != null; level++) {
            Path parent = current.getParent();
            String name = String.valueOf(current.getFileName());
            if (name.equals("classes") || name.endsWith("-classes")) {
                return Optional.of(parent);
            }
            if (name.equals("out") || name.equals("bin")) {
                return Optional.of(current);
            }
            current = parent;
        }
        return Optional.empty();
    }
}
