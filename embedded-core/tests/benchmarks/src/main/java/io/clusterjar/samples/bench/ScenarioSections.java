package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Sizes;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The sections that have no peer. Each runs a scenario class in a new JVM, and lists the figures that it reports. */
final class ScenarioSections {
    private static final List<String> CHRONICLE_FLAGS = List.of(
            "-Xms512m",
            "-Xmx512m",
            "--add-opens=java.base/java.lang=ALL-UNNAMED",
            "--add-opens=java.base/java.lang.reflect=ALL-UNNAMED",
            "--add-opens=java.base/sun.nio.ch=ALL-UNNAMED",
            "--add-exports=java.base/jdk.internal.ref=ALL-UNNAMED");

    private final ChildJvms jvms;
    private final Sizes sizes;

    ScenarioSections(ChildJvms jvms, Sizes sizes) {
        this.jvms = jvms;
        this.sizes = sizes;
    }

    void writeInProcess(Report report) throws IOException, InterruptedException {
        report.heading("In the test's JVM");
        report.method("""
                The initial data are the %s keys of "Large data sets", as an RDB file. The slowest command is
                measured in CPU time, while as many keys are added, overwritten and deleted. The control API is polled
                four times per second, as by the console, while one client sends pipelines of 16 requests.
                """.formatted(Report.count(sizes.keys())));
        write(report, List.of(), InProcessScenario.class);
    }

    void writeVirtualTime(Report report) throws IOException, InterruptedException {
        report.heading("Virtual time");
        report.method("Medians after a warm-up, for a 3+3 cluster on one thread.");
        write(report, List.of(), VirtualTimeScenario.class);
    }

    void writeApplications(Report report) throws IOException, InterruptedException {
        report.heading("Simulated applications");
        report.method(
                """
                One instance sends a `SET` and a `GET` in each simulated second to a 3+3 cluster, under %d minutes of
                the standard fault mix. A seed includes the start of the application and the cluster's recovery. Each
                stack has its own JVM with the agent, and runs one seed at a time: %d to warm up, and as many for the
                median. The billing sample instead receives two HTTP requests per second, for a transaction and a
                cached read.
                """.formatted(ApplicationScenario.DURATION.toMinutes(), ApplicationScenario.seeds(sizes.rounds())));
        Build own = jvms.builds().getFirst();
        List<String> flags = List.of("-javaagent:" + own.jar(FirstSeedSection.AGENT));
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Stack", "Simulated seconds per second", "Time per seed"));
        for (ApplicationScenario.Stack stack : ApplicationScenario.Stack.values()) {
            rows.add(speeds(
                    stack.label(), jvms.runWithAllLibraries(flags, ApplicationScenario.class, stack, sizes.rounds())));
        }
        List<Path> billing = ChildJvms.concat(own.classPath("embedded-spring"), BillingScenario.classPath(own));
        rows.add(speeds(
                BillingScenario.LABEL, jvms.runWithFlags(billing, flags, BillingScenario.class, sizes.rounds())));
        report.table(rows);
    }

    private static List<String> speeds(String stack, ChildJvms.Outcome outcome) {
        return List.of(stack, Report.rounded(outcome.figure("speed")), Report.time(outcome.figure("seed")));
    }

    void writeChronicle(Report report) throws IOException, InterruptedException {
        report.heading("Chronicle storage");
        report.method("""
                %s values of %d bytes in a heap of 512 MB, with one in-process client and `appendfsync everysec`. The
                `GET` rate and the start times are medians after a warm-up.
                """.formatted(Report.count(sizes.keys()), ChronicleScenario.VALUE_BYTES));
        write(report, CHRONICLE_FLAGS, ChronicleScenario.class);
    }

    void writeSearch(Report report) throws IOException, InterruptedException {
        int large = SearchScenario.documents(sizes.keys());
        int small = large / 10;
        report.heading("Search");
        report.method("""
                Microseconds per command of an in-process client, on one node. A document has %d words, a tag and a
                number. A rare word and the narrow range match %d documents in both sizes. A search returns ten.
                """.formatted(SearchScenario.WORDS_PER_DOCUMENT, SearchScenario.MATCHES));
        ChildJvms.Outcome outcome =
                jvms.runWithAllLibraries(List.of(), SearchScenario.class, sizes.rounds(), sizes.keys());
        List<List<String>> rows = new ArrayList<>();
        rows.add(List.of("Command", Report.count(small) + " documents", Report.count(large) + " documents", "Ratio"));
        String suffix = SearchScenario.figure("", small);
        outcome.figures().forEach((name, smallUs) -> {
            if (name.endsWith(suffix)) {
                String title = name.substring(0, name.length() - suffix.length());
                double largeUs = outcome.figure(SearchScenario.figure(title, large));
                rows.add(List.of(
                        title, Report.rounded(smallUs), Report.rounded(largeUs), Report.ratio(largeUs, smallUs)));
            }
        });
        report.table(rows);
        report.paragraph("""
                An exact KNN query over %s vectors of %s dimensions takes %s. A loop that only reads as many bytes
                takes %s.
                """.formatted(
                        Report.count(small),
                        Report.count(SearchScenario.DIMENSIONS),
                        Report.time(outcome.figure("knn")),
                        Report.time(outcome.figure("read"))));
    }

    private void write(Report report, List<String> flags, Class<?> scenario) throws IOException, InterruptedException {
        List<List<String>> rows = new ArrayList<>(List.of(List.of("Measurement", "Result")));
        jvms.runWithAllLibraries(flags, scenario, sizes.rounds(), sizes.keys())
                .figures()
                .forEach((title, value) -> rows.add(List.of(title, Report.rounded(value))));
        report.table(rows);
    }
}
