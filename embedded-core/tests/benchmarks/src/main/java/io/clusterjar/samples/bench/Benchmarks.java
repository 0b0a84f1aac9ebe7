package io.clusterjar.samples.bench;

import io.clusterjar.samples.bench.BenchmarkOptions.Section;
import java.io.IOException;
import java.io.OutputStream;
import java.io.PrintStream;
import java.lang.management.ManagementFactory;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Timer;
import java.util.TimerTask;
import java.util.concurrent.TimeUnit;

/**
 * The benchmark command. Measures clusterjar beside its peers, and optionally beside another clusterjar version, and
 * prints the figures as Markdown.
 */
public final class Benchmarks {
    private static final String BEGIN = "<!-- BEGIN Benchmarks -->";
    private static final String END = "<!-- END Benchmarks -->";
    private static final String METHODS = "embedded-core/tests/benchmarks/README.md";
    private static final int USAGE_STATUS = 2;
    private static final int FAILURE_STATUS = 1;
    private static final long SECTION_TIMEOUT_MINUTES = 45;

    private final BenchmarkOptions options;
    private final Report conditions = new Report(System.out);
    private final List<Report> sections = new ArrayList<>();
    private boolean failed;
    private volatile boolean exiting;

    private Benchmarks(BenchmarkOptions options) {
        this.options = options;
    }

    /** Runs the selected sections. {@code --help} lists the options. */
    public static void main(String[] args) throws IOException, InterruptedException {
        if (List.of(args).contains("--help")) {
            System.out.print(BenchmarkOptions.USAGE);
            return;
        }
        BenchmarkOptions options;
        try {
            options = BenchmarkOptions.parse(List.of(args));
            if (options.page() != null) {
                checkPage(options.page());
            }
        } catch (IllegalArgumentException e) {
            System.err.println(e.getMessage() + ". See --help.");
            System.exit(USAGE_STATUS);
            return;
        }
        Benchmarks benchmarks = new Benchmarks(options);
        benchmarks.run();
        if (benchmarks.failed) {
            System.exit(FAILURE_STATUS);
        }
    }

    private void run() throws IOException, InterruptedException {
        Runtime.getRuntime().addShutdownHook(new Thread(() -> {
            exiting = true;
            stopChildren();
        }));
        describeMachine(conditions, options);
        for (Section section : options.sections()) {
            long startNs = System.nanoTime();
            sections.add(measure(section));
            writePage();
            long seconds = TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - startNs);
            System.err.println("Section " + section.id() + " took " + seconds + " s");
        }
        listOmissions(new Report(System.out));
    }

    private void listOmissions(Report report) {
        List<String> incomplete =
                sections.stream().filter(Report::isIncomplete).map(Report::link).toList();
        if (!incomplete.isEmpty()) {
            report.paragraph("**Figures are missing** in: " + String.join(", ", incomplete) + ".");
        }
    }

    /** Makes at most two attempts. The figures of a failed attempt are discarded. */
    private Report measure(Section section) throws InterruptedException {
        Report first = new Report(System.out);
        if (attempt(section, first)) {
            return first;
        }
        Report second = new Report(System.out);
        if (attempt(section, second)) {
            second.paragraph("These figures are from a second attempt, because the first one failed.");
            return second;
        }
        failed = true;
        Report failure = new Report(System.out);
        failure.heading(second.title().isEmpty() ? section.id() : second.title());
        failure.omission("The section `" + section.id() + "` failed twice, so it has no figures.");
        return failure;
    }

    /** Returns true if the section succeeded. Killing the children of a section that hangs makes it fail. */
    private boolean attempt(Section section, Report report) throws InterruptedException {
        Timer watchdog = new Timer(true);
        watchdog.schedule(
                new TimerTask() {
                    @Override
                    public void run() {
                        System.err.println("Timed out after " + SECTION_TIMEOUT_MINUTES + " minutes");
                        stopChildren();
                    }
                },
                TimeUnit.MINUTES.toMillis(SECTION_TIMEOUT_MINUTES));
        try (ChildJvms jvms = new ChildJvms(options)) {
            write(section, jvms, report);
            return true;
        } catch (IOException | RuntimeException | AssertionError | LinkageError e) {
            if (exiting) {
                throw new IllegalStateException("A signal stopped the run", e);
            }
            System.err.println("Section " + section.id() + " failed:");
            e.printStackTrace();
            return false;
        } finally {
            watchdog.cancel();
            stopChildren();
        }
    }

    private void write(Section section, ChildJvms jvms, Report report) throws IOException, InterruptedException {
        switch (section) {
            case COLD -> new ColdSection(jvms, options.sizes()).write(report);
            case TOOL -> new ToolSection(jvms, options.sizes()).write(report);
            case FIRST -> new FirstSeedSection(jvms, options.sizes()).write(report);
            case WARM -> new WaitSections(jvms, options.sizes()).writeWarm(report);
            case CLOCK -> new WaitSections(jvms, options.sizes()).writeClock(report);
            case RESHARD -> new WaitSections(jvms, options.sizes()).writeResharding(report);
            case SWEEP -> new WaitSections(jvms, options.sizes()).writeSweep(report);
            case CPU -> new CpuSection(jvms, options.sizes()).writeCommands(report);
            case EVAL -> new CpuSection(jvms, options.sizes()).writeEval(report);
            case SCRIPT -> new LongScriptSection(jvms, options.sizes()).write(report);
            case MEMORY -> new MemorySection(jvms, options.sizes()).write(report);
            case THROUGHPUT -> new ThroughputSection(options.sizes()).write(report);
            case DATA -> new DataSection(options.sizes()).write(report);
            case JVM -> new ScenarioSections(jvms, options.sizes()).writeInProcess(report);
            case VIRTUAL -> new ScenarioSections(jvms, options.sizes()).writeVirtualTime(report);
            case GOSSIP -> new GossipSection(jvms, options.sizes()).write(report);
            case APPLICATION -> new ScenarioSections(jvms, options.sizes()).writeApplications(report);
            case CHRONICLE -> new ScenarioSections(jvms, options.sizes()).writeChronicle(report);
            case EDGE -> new EdgeSection(jvms, options.sizes()).write(report);
            case DURABLE -> new DurableSection(jvms, options.sizes()).write(report);
            case SITE -> new SiteSection(jvms, options.sizes()).write(report);
            case QUORUM -> new QuorumSection(jvms, options.sizes()).write(report);
            case TLS -> new QuorumSection(jvms, options.sizes()).writeTls(report);
            case SEARCH -> new ScenarioSections(jvms, options.sizes()).writeSearch(report);
            case INDEXING -> new IndexingSection(jvms, options.sizes()).write(report);
            case VECTORSET -> new VectorSetSection(options.sizes()).write(report);
        }
    }

    /** Writes the sections that have ended, so that an interrupted run keeps them. */
    private void writePage() throws IOException {
        Path page = options.page();
        if (page == null) {
            return;
        }
        Report top = new Report(new PrintStream(OutputStream.nullOutputStream(), false, StandardCharsets.UTF_8));
        listOmissions(top);
        if (sections.size() < options.sections().size()) {
            top.paragraph("**The run has finished only %d of %d sections.**"
                    .formatted(sections.size(), options.sections().size()));
        }
        StringBuilder figures = new StringBuilder(top.markdown()).append(conditions.markdown());
        StringBuilder methods = new StringBuilder();
        for (Report section : sections) {
            figures.append(section.markdown());
            methods.append(section.methods());
        }
        replaceBetweenMarkers(page, figures);
        replaceBetweenMarkers(Build.own().checkout().resolve(METHODS), methods);
    }

    private static void replaceBetweenMarkers(Path page, CharSequence text) throws IOException {
        checkPage(page);
        String old = Files.readString(page);
        Files.writeString(
                page,
                old.substring(0, old.indexOf(BEGIN) + BEGIN.length()) + "\n\n" + text
                        + old.substring(old.indexOf(END)));
    }

    private static void stopChildren() {
        ProcessHandle.current().descendants().forEach(ProcessHandle::destroyForcibly);
    }

    private static void checkPage(Path page) throws IOException {
        String text = Files.isRegularFile(page) ? Files.readString(page) : "";
        if (!text.contains(BEGIN) || text.indexOf(END) < text.indexOf(BEGIN)) {
            throw new IllegalArgumentException(
                    "--write " + page + " must be a file that contains " + BEGIN + " and then " + END);
        }
    }

    private static void describeMachine(Report report, BenchmarkOptions options)
            throws IOException, InterruptedException {
        var system = (com.sun.management.OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean();
        report.paragraph(String.format(
                Locale.ROOT,
                "The figures are from one run of %s, started on %s (UTC). The"
                        + " machine ran %s (%s) with %d cores%s and %.0f GiB of memory. The JVM was %s %s, with default"
                        + " settings. The load average was %.1f at the start.",
                commit(),
                LocalDate.now(ZoneOffset.UTC),
                system.getName(),
                system.getArch(),
                system.getAvailableProcessors(),
                processorModel(),
                system.getTotalMemorySize() / (double) (1 << 30),
                System.getProperty("java.vm.name"),
                Runtime.version(),
                system.getSystemLoadAverage()));
        if (options.baseline() != null) {
            report.paragraph(
                    "\"" + options.baselineName() + "\" is another clusterjar version, measured in the same run.");
        }
        if (options.sizes().equals(BenchmarkOptions.Sizes.QUICK)) {
            report.paragraph("**This run used `--quick`. Its figures are not representative.**");
        }
    }

    /** Describes the checkout that contains this class. */
    private static String commit() throws InterruptedException {
        try {
            Path jar = ChildJvms.locate(List.of(Benchmarks.class.getName())).get(0);
            String id = RedisProcesses.run(
                    "git", "-C", String.valueOf(jar.getParent()), "describe", "--always", "--dirty", "--exclude=*");
            return "commit " + id.strip().replace("-dirty", " with uncommitted changes");
        } catch (IOException | IllegalStateException noCheckout) {
            return "an unknown commit";
        }
    }

    private static String processorModel() throws IOException {
        Path info = Path.of("/proc/cpuinfo");
        if (!Files.isReadable(info)) {
            return "";
        }
        return Files.readAllLines(info).stream()
                .filter(line -> line.startsWith("model name"))
                .map(line -> " (" + line.substring(line.indexOf(':') + 1).strip() + ")")
                .findFirst()
                .orElse("");
    }
}
