package io.clusterjar.junit5.internal;

import io.clusterjar.Timeline;
import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Shrunk;
import io.clusterjar.simulation.Simulation;
import java.lang.reflect.Method;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Shrinks a failure: reruns the method with fewer faults, and keeps plans that fail with the same exception type at the
 * same line.
 */
public final class SeedShrinker {
    /** The setting that enables shrinking. It is opt-in because it can take hundreds of runs per failure. */
    public static final String PARAMETER = "clusterjar.shrink";

    private static final int MAX_FAILURE_CHARS = 300;
    private static final int LAST_CALLS = 12;

    /** The lines of a report, and the number of calls among them, which do not count towards a message's limit. */
    record Report(String text, int callLines) {}

    private SeedShrinker() {}

    static boolean isEnabled(ExtensionContext context) {
        return SimulatedSeeds.setting(context, PARAMETER)
                .map(Boolean::parseBoolean)
                .orElse(false);
    }

    /** Shrinks the failure, writes its timeline and returns the report. */
    static Report shrink(Simulation simulation, SeedResult result, ExtensionContext context) {
        try {
            Shrunk shrunk = simulation.shrink(result);
            Timeline timeline = shrunk.simulation().timelineOf(shrunk.after());
            List<String> calls = AppWorkload.describeCalls(timeline, LAST_CALLS);
            String callLines = calls.isEmpty()
                    ? ""
                    : "calls around these faults, and the last ones:\n  " + String.join("\n  ", calls) + "\n";
            String description = describe(shrunk) + callLines;
            List<String> page = FailedTests.ofShrunk(result.seed(), context)
                    .writePage(
                            timeline,
                            SeedReport.cause(shrunk.after().violation().orElseThrow()),
                            description);
            return new Report(page.isEmpty() ? description : description + page.getFirst() + "\n", (int)
                    callLines.lines().count());
        } catch (IllegalArgumentException e) {
            return new Report(
                    "cannot shrink, because the failure does not recur when only the test method is rerun: "
                            + e.getMessage() + "\n",
                    0);
        }
    }

    private static String describe(Shrunk shrunk) {
        SeedResult minimal = shrunk.after();
        StringBuilder out = new StringBuilder();
        out.append("shrunk in ").append(shrunk.runs()).append(" runs from ");
        out.append(shrunk.before().plan().steps().size()).append(" faults to those below; fails after ");
        out.append(Durations.format(minimal.violatedAt())).append("; reproduce with -D");
        out.append(SimulatedSeeds.REPLAY_PARAMETER)
                .append(" set to\n")
                .append(minimal.replayLine())
                .append('\n');
        out.append("  failure: ").append(failureLine(minimal)).append('\n');
        minimal.plan()
                .steps()
                .forEach(step -> out.append("  fault ").append(step).append('\n'));
        shrunk.deploymentChange().ifPresent(change -> out.append(change).append('\n'));
        return out.toString();
    }

    /** Returns the failure on one line. Its values can differ from those of the original run. */
    private static String failureLine(SeedResult result) {
        Throwable failure = SeedReport.cause(result.violation().orElseThrow());
        String message = failure.getMessage();
        String line = (failure instanceof AssertionError && message != null ? message : failure.toString())
                .strip()
                .replaceAll("\\s+", " ");
        return line.codePointCount(0, line.length()) <= MAX_FAILURE_CHARS
                ? line
                : line.substring(0, line.offsetByCodePoints(0, MAX_FAILURE_CHARS)) + "...";
    }

    /** Returns true if both failures have the same type and come from the same line of the test method's class. */
    public static boolean isSameFailure(Throwable original, Throwable other, Method method) {
        return other.getClass().getName().equals(original.getClass().getName())
                && location(other, method).equals(location(original, method));
    }

    /** Returns the topmost stack frame in the test class. */
    private static Optional<StackTraceElement> location(Throwable failure, Method method) {
        String test = method.getDeclaringClass().getName();
        return Arrays.stream(failure.getStackTrace())
                .filter(frame -> frame.getClassName().equals(test))
                .findFirst();
    }
}
