package io.clusterjar.testsummary;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.BasicFileAttributes;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reports the tiers that a build excluded, the reasons for skipped tests, and the totals of all modules. */
public final class TestSummary {
    private static final Pattern SKIPPED =
            Pattern.compile("<skipped [^\\n]*?Assumption failed: ([\\w. -]+) is not installed");

    /** The reason is an attribute if a condition disabled the test, and the start of a stack trace if it aborted. */
    private static final Pattern REFUSED = Pattern.compile("<skipped [^\\n]*?Untested JDK: ([^\"\\r\\n]+)");

    private static final Pattern SUITE = Pattern.compile("<testsuite [^>]*>");
    private static final Pattern COUNT = Pattern.compile(" (tests|failures|errors|skipped)=\"(\\d+)\"");

    /** Deep enough for {@code embedded-core/modules/json/target/surefire-reports/TEST-x.xml}. */
    private static final int MAX_DEPTH = 6;

    private TestSummary() {}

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

    /** Returns no line if no test ran. Ignores the reports of earlier builds. */
    static List<String> summary(Path root, Instant buildStart, String excludedTags) throws IOException {
        List<Path> reports;
        try (Stream<Path> found = Files.find(root, MAX_DEPTH, (file, info) -> isReport(file, info, buildStart))) {
            reports = found.toList();
        }
        if (reports.isEmpty()) {
            return List.of();
        }
        List<String> missing = new ArrayList<>();
        Map<String, Integer> refusals = new TreeMap<>();
        Map<String, Integer> counts = new HashMap<>();
        for (Path report : reports) {
            String xml = Files.readString(report, StandardCharsets.ISO_8859_1);
            SKIPPED.matcher(xml).results().forEach(match -> missing.add(match.group(1)));
            REFUSED.matcher(xml).results().forEach(match -> refusals.merge(match.group(1), 1, Integer::sum));
            Matcher suite = SUITE.matcher(xml);
            if (!suite.find()) {
                throw new IOException(report + " has no testsuite element");
            }
            COUNT.matcher(suite.group())
                    .results()
                    .forEach(match -> counts.merge(match.group(1), Integer.valueOf(match.group(2)), Integer::sum));
        }
        List<String> lines = new ArrayList<>();
        excludedTiers(excludedTags).ifPresent(lines::add);
        refusals.forEach((reason, count) -> lines.add("Skipped " + count + " tests on this JDK: " + reason));
        skippedComparisons(missing).ifPresent(lines::add);
        lines.add(totals(counts));
        return lines;
    }

    private static String totals(Map<String, Integer> counts) {
        int failed = counts.getOrDefault("failures", 0) + counts.getOrDefault("errors", 0);
        int skipped = counts.getOrDefault("skipped", 0);
        int passed = counts.getOrDefault("tests", 0) - failed - skipped;
        return "Tests: " + passed + " passed, " + failed + " failed, " + skipped + " skipped";
    }

    private static Optional<String> excludedTiers(String tags) {
        if (tags.contains("slow")) {
            return Optional.of("Left out the slow tests: more seeds, large data, process kills, older libraries,"
                    + " the browser and the samples. To include them, add -Pslow");
        }
        if (tags.contains("long")) {
            return Optional.of("Left out the longest tests. To include them, use -Pslow,long");
        }
        return Optional.empty();
    }

    private static Optional<String> skippedComparisons(List<String> missing) {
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
