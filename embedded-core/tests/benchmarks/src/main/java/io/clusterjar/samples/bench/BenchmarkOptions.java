package io.clusterjar.samples.bench;

import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * The command line of {@link Benchmarks}.
 *
 * @param sections the sections to measure
 * @param baseline the jars of another clusterjar version, or an empty list
 * @param baselineName the label of that version
 * @param page the Markdown file to update, if any
 * @param sizes the sizes of the workloads
 */
record BenchmarkOptions(
        Set<Section> sections,
        List<Path> baseline,
        String baselineName,
        @Nullable Path page,
        Sizes sizes) {
    static final String USAGE = """
            Usage: java -cp clusterjar-samples.jar io.clusterjar.samples.bench.Benchmarks [OPTION]... [SECTION]...

            Sections (default: all): cold, warm, clock, reshard, sweep, cpu, eval, script, memory, throughput, data,
            jvm, virtual, gossip, application, chronicle, edge, durable, site, quorum, tls, search, indexing,
            vectorset

              --baseline JARS       In the sections up to memory, also measure another clusterjar version, given as a
                                    class path of its own jars
              --baseline-name NAME  The label of that version (default: baseline)
              --write FILE          Replace the text between the markers in FILE with the output
              --quick               Use small workloads, to check the setup

            redis-server-8.8, valkey-server-9.1, redis-cli, redis-benchmark, nutcracker and etcd must be on the PATH.
            A section that fails is repeated once. If it fails again, the run continues and exits with status 1.
            """;

    /** A part of the output. */
    enum Section {
        COLD,
        WARM,
        CLOCK,
        RESHARD,
        SWEEP,
        CPU,
        EVAL,
        SCRIPT,
        MEMORY,
        THROUGHPUT,
        DATA,
        JVM,
        VIRTUAL,
        GOSSIP,
        APPLICATION,
        CHRONICLE,
        EDGE,
        DURABLE,
        SITE,
        QUORUM,
        TLS,
        SEARCH,
        INDEXING,
        VECTORSET;

        String id() {
            return name().toLowerCase(Locale.ROOT);
        }
    }

    /**
     * The sizes of the workloads.
     *
     * @param rounds how often a measurement is repeated
     * @param keys the keys or elements of a large data set
     * @param reshardedKeys the keys in a cluster that is resharded
     * @param seeds the seeds of a sweep
     * @param jumpHours the length of a long clock jump
     */
    record Sizes(int rounds, int keys, int reshardedKeys, int seeds, int jumpHours) {
        static final Sizes FULL = new Sizes(5, 1_000_000, 20_000, 50, 24);
        static final Sizes QUICK = new Sizes(1, 20_000, 1_000, 2, 1);
    }

    /** Parses the arguments, and throws {@link IllegalArgumentException} if one is invalid. */
    static BenchmarkOptions parse(List<String> args) {
        Set<Section> sections = EnumSet.noneOf(Section.class);
        List<Path> baseline = List.of();
        String baselineName = "baseline";
        Path page = null;
        Sizes sizes = Sizes.FULL;
        for (Iterator<String> rest = args.iterator(); rest.hasNext(); ) {
            String arg = rest.next();
            switch (arg) {
                case "--baseline" -> baseline = classPath(value(arg, rest));
                case "--baseline-name" -> baselineName = value(arg, rest);
                case "--write" -> page = Path.of(value(arg, rest));
                case "--quick" -> sizes = Sizes.QUICK;
                default -> sections.add(section(arg));
            }
        }
        return new BenchmarkOptions(
                sections.isEmpty() ? EnumSet.allOf(Section.class) : sections, baseline, baselineName, page, sizes);
    }

    private static String value(String option, Iterator<String> rest) {
        if (!rest.hasNext()) {
            throw new IllegalArgumentException(option + " needs a value");
        }
        return rest.next();
    }

    private static Section section(String id) {
        for (Section section : Section.values()) {
            if (section.id().equals(id)) {
                return section;
            }
        }
        throw new IllegalArgumentException("Unknown option or section: " + id);
    }

    private static List<Path> classPath(String text) {
        List<Path> jars = new ArrayList<>();
        for (String entry : text.split(Pattern.quote(File.pathSeparator), -1)) {
            if (entry.isEmpty() || !Files.exists(Path.of(entry))) {
                throw new IllegalArgumentException("--baseline names a file that does not exist: '" + entry + "'");
            }
            jars.add(Path.of(entry).toAbsolutePath());
        }
        return jars;
    }
}
