package io.clusterjar.cli.simulate;

import io.clusterjar.cli.support.Text;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Shrunk;
import io.clusterjar.simulation.plan.FaultStep;
import java.io.PrintStream;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/** Prints the result of a sweep for a person. */
final class TextReport {
    private static final int MAX_MESSAGE_LINES = 12;
    private static final int MAX_MESSAGE_LINE_CHARS = 300;
    private static final int MAX_PLAN_STEPS = 20;
    private static final int MAX_SEEDS_LISTED = 20;

    private static final Pattern PLANES = Pattern.compile("on \\[((?:(?:CLIENT|BUS|REPLICATION)(?:, )?)+)]");

    private final PrintStream out;
    private final UnaryOperator<String> replayCommand;

    /** @param replayCommand returns the command line that replays a replay line */
    TextReport(PrintStream out, UnaryOperator<String> replayCommand) {
        this.out = out;
        this.replayCommand = replayCommand;
    }

    /** Prints the first {@code detailed} failures in full, one line each for the next ones, and the totals. */
    void print(Outcome outcome, int detailed) {
        List<Failure> failures = outcome.failures();
        failures.stream().limit(detailed).forEach(this::printFailure);
        if (failures.size() > detailed) {
            List<Failure> rest = failures.subList(detailed, failures.size());
            out.println();
            out.println("Other failing seeds (select one with --seeds N):");
            rest.stream().limit(MAX_SEEDS_LISTED).forEach(failure -> out.println("  " + headline(failure)));
            printOmitted("  ", rest.size() - MAX_SEEDS_LISTED, "seed");
        }
        out.println();
        // The simulation has printed the remark of a passing replay to standard error.
        if (outcome.remark() != null && !failures.isEmpty()) {
            out.println(Text.lines(outcome.remark()));
        }
        outcome.unchecked().forEach(problem -> out.println(Text.line(problem)));
        String failed = failures.isEmpty() ? "FAILED: nothing was tested in " : "FAILED: " + failures.size() + " of ";
        out.println((outcome.passed() ? "PASSED: " : failed)
                + Text.count(outcome.runs(), "seed") + ", " + time(outcome.simulated()) + " of virtual time in "
                + time(outcome.elapsed()));
    }

    private void printFailure(Failure failure) {
        out.println();
        out.println(headline(failure));
        printMessage(failure.run());
        out.println("  Replay the original run: "
                + replayCommand.apply(failure.run().replayLine()));
        Shrunk shrunk = failure.shrunk();
        if (shrunk == null) {
            out.println("  Plan of " + faults(failure.run()) + ":");
            printPlan(failure.run());
        } else {
            out.println("  Shrunk from " + faults(shrunk.before()) + " to " + faults(shrunk.after()) + " in "
                    + Text.count(shrunk.runs(), "run") + ":");
            printPlan(shrunk.after());
            shrunk.deploymentChange().ifPresent(change -> out.println("  " + change));
            printMessage(shrunk.after());
            out.println("  Replay the shrunk run: "
                    + replayCommand.apply(shrunk.after().replayLine()));
        }
        if (String.valueOf(failure.violation().getMessage()).contains("beside-")) {
            out.println("  Client beside-NODE is on the same side of every partition as NODE.");
        }
        if (failure.timeline() != null) {
            out.println("  Timeline: " + Text.line(failure.timeline().toString()));
        }
    }

    private static String headline(Failure failure) {
        return "Seed " + failure.run().seed() + " violates "
                + failure.violation().invariant() + " after "
                + time(failure.run().violatedAt());
    }

    private void printMessage(SeedResult run) {
        List<String> lines = String.valueOf(run.violation().orElseThrow().getMessage())
                .lines()
                .map(TextReport::tidy)
                .toList();
        for (String line : lines.subList(0, Math.min(lines.size(), MAX_MESSAGE_LINES))) {
            boolean isLong = line.length() > MAX_MESSAGE_LINE_CHARS;
            out.println("    " + Text.line(isLong ? line.substring(0, MAX_MESSAGE_LINE_CHARS) + "..." : line));
        }
        printOmitted("    ", lines.size() - MAX_MESSAGE_LINES, "line");
    }

    /** Removes the column gap of a lost write's description, and spells out a list such as {@code [BUS, CLIENT]}. */
    private static String tidy(String line) {
        return PLANES.matcher(line.replaceFirst("(?<=\\S)  from (?=\\S+, )", " from client "))
                .replaceAll(planes ->
                        "on " + planes.group(1).toLowerCase(Locale.ROOT).replace(", ", " and ") + " links");
    }

    private void printPlan(SeedResult run) {
        List<FaultStep> steps = run.plan().steps();
        steps.stream().limit(MAX_PLAN_STEPS).forEach(step -> out.println("    " + Text.line(step.toString())));
        printOmitted("    ", steps.size() - MAX_PLAN_STEPS, "fault");
    }

    private void printOmitted(String indent, int count, String noun) {
        if (count > 0) {
            out.println(indent + "... and " + Text.count(count, "more " + noun) + "; --json prints all");
        }
    }

    private static String faults(SeedResult run) {
        return Text.count(run.plan().steps().size(), "fault");
    }

    /** Formats a duration with a precision that suits its size: {@code 250ms}, {@code 2.5s} or {@code 21m5s}. */
    static String time(Duration duration) {
        long stepMs = duration.toSeconds() < 1 ? 1 : duration.toMinutes() < 1 ? 100 : 1000;
        return Durations.formatMs(duration.toMillis() / stepMs * stepMs);
    }
}
