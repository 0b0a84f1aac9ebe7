package io.clusterjar.cli.simulate;

import static java.util.Objects.requireNonNull;

import io.clusterjar.ClusterjarException;
import io.clusterjar.DeploymentSpec;
import io.clusterjar.cli.deployment.FlagNames;
import io.clusterjar.cli.support.CommandException;
import io.clusterjar.cli.support.Context;
import io.clusterjar.cli.support.Text;
import io.clusterjar.cli.support.UsageException;
import io.clusterjar.simulation.SanityCheck;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Shrunk;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.SimulationResult;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParseResult;
import picocli.CommandLine.Spec;

/** The {@code simulate} command: runs a sweep over seeds or a replay, and shrinks the failures. */
@Command(
        name = "simulate",
        sortOptions = false,
        abbreviateSynopsis = true,
        description = {
            "Run a deterministic simulation over many seeds, and shrink failures.",
            "Each seed runs a deployment in virtual time with generated faults. Exits with 1 if a seed fails,"
                    + " or if the seeds have tested nothing."
        },
        footerHeading = "%nExamples:%n",
        footer = {
            "  Check the protocol invariants under the standard faults:",
            "    clusterjar simulate",
            "  Find a lost write, and shrink it to the faults that cause it:",
            "    clusterjar simulate --check no-lost-writes --node-timeout 2s --duration 1m",
            "  Check the history of reads and writes:",
            "    clusterjar simulate --workload register --check history",
            "  Run one plan against Sentinel:",
            "    clusterjar simulate --sentinel --seeds 1 --faults \"@1s+45s isolate node-1\""
        })
public final class SimulateCommand implements Callable<Integer> {
    private static final String DEFAULT_SEEDS = "1..10";
    private static final int DEFAULT_SHRINK_RUNS = 200;
    private static final int MAX_DEFAULT_THREADS = 16;

    private final Context context;

    @Spec
    private @Nullable CommandSpec command;

    @Option(
            names = "--seeds",
            paramLabel = "SEEDS",
            description = "Numbers and ranges, such as 7,100..120 (default: " + DEFAULT_SEEDS + ").")
    private @Nullable String seeds;

    @Option(
            names = "--replay",
            paramLabel = "LINE",
            description = "Repeat the run of a replay line. Pass the options of the original sweep as well.")
    private @Nullable String replay;

    @Mixin
    private ShapeOptions shape = new ShapeOptions();

    @Mixin
    private ScenarioOptions scenario = new ScenarioOptions();

    @Option(names = "--threads", paramLabel = "N", description = "Seeds that run in parallel (default: one per CPU).")
    private int threads = Math.min(MAX_DEFAULT_THREADS, Runtime.getRuntime().availableProcessors());

    @Option(
            names = "--details",
            paramLabel = "N",
            description = "Failing seeds to shrink and report in full (default: 1).")
    private int details = 1;

    @Option(
            names = "--shrink-runs",
            paramLabel = "N",
            description = "Most runs spent on shrinking one seed (default: " + DEFAULT_SHRINK_RUNS + ").")
    private int shrinkRuns = DEFAULT_SHRINK_RUNS;

    @Option(names = "--no-shrink", description = "Do not shrink failures.")
    private boolean noShrink;

    @Option(
            names = {"-o", "--output"},
            paramLabel = "DIRECTORY",
            description = "The directory for timelines (default: the current one).")
    private Path output = Path.of("");

    @Option(names = "--no-timeline", description = "Do not write timelines.")
    private boolean noTimeline;

    @Option(names = "--json", description = "Print the result as one line of JSON.")
    private boolean json;

    /** Creates the command. */
    public SimulateCommand(Context context) {
        this.context = requireNonNull(context, "context");
    }

    @Override
    public Integer call() {
        ParseResult parsed = requireNonNull(command, "command").commandLine().getParseResult();
        checkOptions(parsed);
        Outcome outcome = run();
        if (json) {
            context.out().println(JsonReport.of(outcome));
        } else {
            new TextReport(context.out(), line -> ReplayCommand.of(parsed, line)).print(outcome, details);
        }
        return outcome.passed() ? 0 : 1;
    }

    private void checkOptions(ParseResult parsed) {
        if (details < 0) {
            throw new UsageException("--details=" + details + " must be 0 or more");
        }
        if (shrinkRuns < 1) {
            throw new UsageException("--shrink-runs=" + shrinkRuns + " must be 1 or more");
        }
        rejectWith(parsed, "--replay", "--seeds", "--duration", "--clients", "--threads", "--shrink-runs");
        rejectWith(parsed, "--no-shrink", "--shrink-runs");
        rejectWith(parsed, "--no-timeline", "--output");
    }

    private static void rejectWith(ParseResult parsed, String option, String... withoutEffect) {
        for (String other : withoutEffect) {
            if (parsed.hasMatchedOption(option) && parsed.hasMatchedOption(other)) {
                throw new UsageException(other + " has no effect with " + option);
            }
        }
    }

    private Outcome run() {
        try {
            DeploymentSpec spec = shape.spec(scenario.needsRequestRecording());
            Simulation simulation = scenario.simulation(spec);
            return replay == null ? sweep(simulation, spec) : replay(simulation, replay);
        } catch (IllegalArgumentException | UncheckedIOException e) {
            // The simulation API validates its settings, some of them only when the first run starts.
            throw new UsageException(FlagNames.in(String.valueOf(e.getMessage())));
        } catch (ClusterjarException e) {
            throw new CommandException(FlagNames.in(String.valueOf(e.getMessage())));
        }
    }

    private Outcome sweep(Simulation configured, DeploymentSpec spec) {
        String selected = seeds == null ? DEFAULT_SEEDS : seeds;
        Simulation simulation = configured.seeds(selected).parallelism(threads);
        if (!json) {
            printSetting("Deployment", ShapeOptions.describe(spec));
            printSetting("Faults", scenario.describeFaults());
            printSetting("Workload", scenario.describeWorkload());
            printSetting("Checks", scenario.describeChecks(spec));
        }
        long startNs = System.nanoTime();
        SimulationResult result;
        try (ProgressDisplay progress = new ProgressDisplay(context.err(), context.terminal())) {
            result = simulation.onProgress(progress).run();
        }
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNs);
        List<String> unchecked = result.unchecked().stream()
                .map(SimulateCommand::withOptionNames)
                .toList();
        List<Failure> failures = new ArrayList<>();
        for (SeedResult run : result.failures()) {
            failures.add(failures.size() < details ? examine(configured, run) : new Failure(run, null, null));
        }
        return new Outcome(result.runs(), result.simulated(), elapsed, result.coverage(), failures, unchecked, null);
    }

    private static String withOptionNames(String message) {
        String text = message.replaceFirst(" If a test returns early, .*? between them\\.", "");
        for (SanityCheck check : SanityCheck.values()) {
            text = text.replace(
                    "waive SanityCheck." + check, "pass --waive " + check.name().toLowerCase(Locale.ROOT));
        }
        return text;
    }

    private void printSetting(String name, String value) {
        context.out().printf("%-11s %s%n", name, Text.line(value));
    }

    private Outcome replay(Simulation simulation, String line) {
        long startNs = System.nanoTime();
        SeedResult run = simulation.replay(line);
        Duration elapsed = Duration.ofNanos(System.nanoTime() - startNs);
        Map<String, Long> coverage = new TreeMap<>();
        run.probes().forEach(probe -> coverage.put(probe, 1L));
        List<Failure> failures = run.passed()
                ? List.of()
                : List.of(new Failure(run, null, details == 0 ? null : writeTimeline(simulation, run, "-replay")));
        return new Outcome(
                1,
                run.violatedAt(),
                elapsed,
                coverage,
                failures,
                List.of(),
                run.remark().orElse(null));
    }

    private Failure examine(Simulation simulation, SeedResult run) {
        if (noShrink) {
            return new Failure(run, null, writeTimeline(simulation, run, ""));
        }
        context.err().println("Shrinking seed " + run.seed() + "...");
        Shrunk shrunk = simulation.shrink(run, shrinkRuns);
        return new Failure(run, shrunk, writeTimeline(shrunk.simulation(), shrunk.after(), "-shrunk"));
    }

    private @Nullable Path writeTimeline(Simulation simulation, SeedResult run, String suffix) {
        if (noTimeline) {
            return null;
        }
        Path page = output.resolve("clusterjar-seed-" + run.seed() + suffix + ".html")
                .toAbsolutePath();
        try {
            return simulation.timelineOf(run).writeTo(page);
        } catch (UncheckedIOException e) {
            context.err().println(Text.line("clusterjar: warning: cannot write " + page + ": " + e.getCause()));
            return null;
        }
    }
}
