package io.clusterjar.samples.bench;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * The command line of {@link Benchmarks}.
 *
 * @param sections the sections to measure
 * @param baseline the checkout of another clusterjar version, if any
 * @param baselineName the label of that version
 * @param page the Markdown file to update, if any
 * @param sizes the sizes of the workloads
 */
record BenchmarkOptions(
        Set<Section> sections,
        @Nullable Path baseline,
        String baselineName,
        @Nullable Path page,
        Sizes sizes) {
    static final String USAGE = """
            Usage: java -cp clusterjar-samples.jar io.clusterjar.samples.bench.Benchmarks [OPTION]... [SECTION]...

            Sections (default: all): cold, tool, first, warm, clock, reshard, sweep, cpu, eval, script, memory,
            throughput, data, jvm, virtual, gossip, application, chronicle, edge, durable, site, quorum, tls, search,
            indexing, vectorset

              --baseline DIRECTORY  In the sections up to memory, and in edge, also measure another clusterjar version:
                                    a checkout that "mvn -Dmaven.test.skip package" has built
              --baseline-name NAME  The label of that version (default: baseline)
              --write FILE          Replace the text between the markers in FILE with the output
              --quick               Use small workloads, to check the setup

            redis-server-8.8, valkey-server-9.1, redis-cli, redis-benchmark-8.8, nutcracker and etcd must be on the PATH.
            A section that fails is repeated once. If it fails again, the run continues and exits with status 1.
            """;

    /** A part of the output. */
    enum Section {
        COLD,
        TOOL,
        FIRST,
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
        Path baseline = null;
        String baselineName = "baseline";
        Path page = null;
        Sizes sizes = Sizes.FULL;
        for (Iterator<String> rest = args.iterator(); rest.hasNext(); ) {
            String arg = rest.next();
            switch (arg) {
                case "--baseline" -> baseline = checkout(value(arg, rest));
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

    private static Path checkout(String directory) {
        if (!Files.isRegularFile(Path.of(directory, Build.TOOL))) {
            throw new IllegalArgumentException("--baseline " + directory + " must contain " + Build.TOOL);
        }
        return Path.of(directory).toAbsolutePath();
    }
}
