package io.clusterjar.testsummary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports what a build left out: the excluded tiers, and the tests whose program is not installed. */
public final class OmittedTests {
    private static final Pattern SKIPPED =
            Pattern.compile("<skipped [^\\n]*?Assumption failed: ([\\w. -]+) is not installed");

    /** Deep enough for {@code embedded-core/modules/json/target/surefire-reports/TEST-x.xml}. */
    private static final int MAX_DEPTH = 6;

    private OmittedTests() {}

    /**
     * Prints the summary when Maven exits, so that it comes last and covers modules that are built in parallel.
     * Runs inside Maven's JVM.
     *
     * @param args the root directory of the project, the start of the build in ISO 8601, and {@code excluded=TAGS}
     */
    public static void main(String[] args) {
        Path root = Path.of(args[0]);
        Instant buildStart = Instant.parse(args[1]);
        // The exec plugin destroys the current thread group when main returns, and the hook could not start in it.
        ThreadGroup mavenThreads = Thread.currentThread().getThreadGroup().getParent();
        Runtime.getRuntime().addShutdownHook(new Thread(mavenThreads, () -> print(root, buildStart, args[2])));
    }

    private static void print(Path root, Instant buildStart, String excludedTags) {
        try {
            summary(root, buildStart, excludedTags).forEach(System.out::println);
        } catch (IOException e) {
            throw new UncheckedIOException("Cannot read the test reports in " + root, e);
        }
    }

    /** Returns no line if no test ran, or if all did. Ignores the reports of earlier builds. */
    static List<String> summary(Path root, Instant buildStart, String excludedTags) throws IOException {
        List<Path> reports;
        try (Stream<Path> found = Files.find(root, MAX_DEPTH, (file, info) -> isReport(file, info, buildStart))) {
            reports = found.toList();
        }
        if (reports.isEmpty()) {
            return List.of();
        }
        return Stream.concat(excludedTiers(excludedTags).stream(), skippedComparisons(reports).stream())
                .toList();
    }

    private static Optional<String> excludedTiers(String tags) {
        if (tags.contains("slow")) {
            return Optional.of("Left out the slow tests: more seeds, large data, process kills, older libraries,"
                    + " the browser and the samples. To include them, add -Pslow -DexcludedGroups=long");
        }
        if (tags.contains("long")) {
            return Optional.of("Left out the longest tests. To include them, use -Pslow without -DexcludedGroups");
        }
        return Optional.empty();
    }

    private static Optional<String> skippedComparisons(List<Path> reports) throws IOException {
        List<String> missing = new ArrayList<>();
        for (Path report : reports) {
            SKIPPED.matcher(Files.readString(report, StandardCharsets.ISO_8859_1))
                    .results()
                    .forEach(match -> missing.add(match.group(1)));
        }
        if (missing.isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("Skipped " + missing.size() + " comparisons with real programs (not installed: "
                + String.join(", ", new TreeSet<>(missing)) + "). To enable them, run .ci/install-programs");
    }

    private static boolean isReport(Path file, BasicFileAttributes info, Instant buildStart) {
        return file.toString().endsWith(".xml")
                && file.getParent() != null
                && file.getParent().endsWith("surefire-reports")
                && !info.lastModifiedTime().toInstant().isBefore(buildStart);
    }
}
