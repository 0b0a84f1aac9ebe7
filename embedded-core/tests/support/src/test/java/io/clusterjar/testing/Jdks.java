package io.clusterjar.testing;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The installed JDKs of version 25 or later. */
public final class Jdks {
    /** The directory that is searched, in addition to the variables {@code JAVA_HOME_*}. */
    public static final Path INSTALLED = Path.of("/usr/lib/jvm");

    private Jdks() {}

    /** Returns the home of the current JDK, followed by {@link #others}. */
    public static List<Path> all() throws IOException {
        List<Path> homes = new ArrayList<>(List.of(Path.of(System.getProperty("java.home"))));
        homes.addAll(others());
        return homes;
    }

    /** Returns the homes of JDKs with another feature version. */
    public static List<Path> others() throws IOException {
        Set<Path> candidates = new TreeSet<>();
        if (Files.isDirectory(INSTALLED)) {
            try (Stream<Path> entries = Files.list(INSTALLED)) {
                entries.forEach(candidates::add);
            }
        }
        System.getenv().forEach((name, value) -> {
            if (name.startsWith("JAVA_HOME_")) { // set by GitHub's setup-java
                candidates.add(Path.of(value));
            }
        });
        List<Path> homes = new ArrayList<>();
        for (Path home : candidates) {
            Path release = home.resolve("release");
            // Debian's Maven installs a JRE, which has no compiler.
            if (Files.isExecutable(home.resolve("bin/javac")) && Files.exists(release)) {
                int feature = feature(Files.readString(release));
                if (feature >= 25 && feature != Runtime.version().feature()) {
                    homes.add(home);
                }
            }
        }
        return homes;
    }

    private static int feature(String release) {
        return release.lines()
                .filter(line -> line.startsWith("JAVA_VERSION="))
                .map(line -> line.replaceAll("[^0-9.]", "").split("[.]")[0])
                .mapToInt(Integer::parseInt)
                .findFirst()
                .orElse(0);
    }
}
