package io.clusterjar.junit5.internal;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.frameworks.FailedTest.Subject;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import java.util.Collections;
import java.util.List;
import java.util.function.Function;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.opentest4j.TestAbortedException;

/** Turns the result of a seed into the outcome of its test. */
public final class SeedReport {
    private static final String WORKLOAD = "workload";

    private SeedReport() {}

    /**
     * Returns if the seed has passed. Otherwise shrinks the failure if that is enabled, and throws it with the report.
     *
     * @param run the run, whose deployment is still open
     * @param shrinkable returns a simulation whose workload repeats the test and ignores failures unlike the argument
     */
    public static void check(
            SeedResult result, Run run, ExtensionContext context, Function<Throwable, Simulation> shrinkable)
            throws Throwable {
        if (result.passed()) {
            result.remark().ifPresent(remark -> context.publishReportEntry(SimulatedSeeds.REPLAY_PARAMETER, remark));
            return;
        }
        Throwable failure = cause(result.violation().orElseThrow());
        if (failure instanceof TestAbortedException) {
            throw failure;
        }
        if (Reruns.isNondeterministic(result)) {
            failure = new AssertionError(
                    "Seed " + result.seed() + " failed, but it ran differently when it was repeated. This is a limit of"
                            + " the simulation, so the cause below may not be a bug of the application",
                    failure);
        }
        SeedShrinker.Report shrunk = isShrinkable(result) && SeedShrinker.isEnabled(context)
                ? SeedShrinker.shrink(shrinkable.apply(failure), result, context)
                : new SeedShrinker.Report("", 0);
        String notes =
                (shrunk.text().isEmpty() ? "" : shrunk.text() + "before shrinking:\n") + describe(result, context);
        throw FailureReports.withReport(
                failure,
                FailedTests.ofSeed(result.seed(), context),
                List.of(subject(result, run, notes, shrunk.callLines())),
                context);
    }

    private static boolean isShrinkable(SeedResult result) {
        return result.plan().steps().size() >= 2 && !Reruns.isNondeterministic(result);
    }

    /** Unwraps exceptions thrown by the test's own code. */
    static Throwable cause(InvariantViolation violation) {
        Throwable cause = violation.getCause();
        return cause != null && violation.invariant().equals(WORKLOAD)
                ? cause
                : new AssertionError(violation.toString(), violation);
    }

    private static Subject subject(SeedResult result, Run run, String notes, int extraLines) {
        return new Subject(
                "seed " + result.seed(),
                run.deployment(),
                notes.lines().toList(),
                AppWorkload.describeSteps(run, run.duration()),
                AppWorkload.describeSteps(run, Collections.min(List.of(result.violatedAt(), run.duration())))
                        .size(),
                extraLines);
    }

    private static String describe(SeedResult result, ExtensionContext context) {
        StringBuilder out = new StringBuilder();
        out.append("seed ").append(result.seed());
        out.append(" failed after ")
                .append(Durations.format(result.violatedAt()))
                .append("; reproduce with -D");
        out.append(
                        result.hasFaultsOfItsSeed()
                                ? SimulatedSeeds.SEED_PARAMETER + "=" + result.seed() + " or CLUSTERJAR_SEED="
                                        + result.seed()
                                : SimulatedSeeds.REPLAY_PARAMETER + " set to")
                .append('\n');
        result.remark().ifPresent(remark -> out.append(remark).append('\n'));
        out.append(result.replayLine()).append('\n');
        int faults = result.plan().steps().size();
        if (isShrinkable(result) && !SeedShrinker.isEnabled(context)) {
            out.append("to shrink the " + faults + " faults, run with -D" + SeedShrinker.PARAMETER + "=true\n");
        }
        return out.toString();
    }
}
