package io.clusterjar.access.simulation;

import io.clusterjar.access.Handles;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.simulation.app.TraceComparison;
import io.clusterjar.internal.simulation.app.TraceLog;
import io.clusterjar.runtime.VirtualTimeRuntime;
import io.clusterjar.simulation.PreparedRun;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SeedResult;
import io.clusterjar.simulation.Simulation;
import io.clusterjar.simulation.Workload;
import java.lang.invoke.VarHandle;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Runs a seed of an {@link AppWorkload} twice, and finds the first difference between the runs. The second run uses
 * none of the classes that earlier runs have loaded; see {@link #needsNewClassLoader}.
 */
public final class Reruns {
    private static final String NONDETERMINISTIC = "the seed is nondeterministic: ";
    private static final VarHandle WORKLOAD = Handles.field(PreparedRun.class, "ownWorkload", Workload.class);
    private static final long NANOS_PER_MILLI = 1_000_000;

    private static final String ADVICE = """
            This is a limit of the simulation, so the failure may not be a bug of the application. Look for input
            from outside, such as a file, and for state that survives a run in an enum constant or in the JDK.
            If a library keeps that state in static fields, add its package to the attribute "packages".
            """;

    private enum Purpose {
        FIRST_RUN,
        CHECK
    }

    private Reruns() {}

    /** Returns true if this run checks an earlier one, and so must not see the static state of any earlier run. */
    public static boolean needsNewClassLoader(Run run) {
        return run.shared(Purpose.class, () -> Purpose.FIRST_RUN) == Purpose.CHECK;
    }

    /**
     * Plays a prepared run, which stays open. If it fails, runs its seed again, and adds any difference to
     * {@link SeedResult#remark}.
     *
     * @param simulation the simulation that prepared the run
     * @param again the workload of the second run
     * @param repeats selects the failures that are run again
     */
    public static SeedResult play(
            Simulation simulation,
            PreparedRun prepared,
            Workload workload,
            Workload again,
            Predicate<InvariantViolation> repeats) {
        TraceLog log = record(prepared);
        SeedResult result = prepared.play(workload);
        if (result.violation().filter(repeats).isEmpty()) {
            return result;
        }
        try (PreparedRun second = simulation.prepare(result.replayLine())) {
            return withDifference(result, compare(log, result, second, again));
        }
    }

    /** Runs a seed twice, whether or not it fails. Returns the first difference, or empty if there is none. */
    public static Optional<String> firstDifference(Simulation simulation, long seed) {
        TraceLog log;
        SeedResult result;
        try (PreparedRun first = simulation.prepare(seed)) {
            log = record(first);
            result = first.play(workloadOf(first));
        }
        try (PreparedRun second = simulation.prepare(seed)) {
            return compare(log, result, second, workloadOf(second));
        }
    }

    /** Runs a seed once, and passes on a line for each event with the trace hash after it, for comparing two JVMs. */
    public static SeedResult dump(Simulation simulation, long seed, Consumer<String> lines) {
        try (PreparedRun prepared = simulation.prepare(seed)) {
            long startNs = startNs(prepared);
            runtime(prepared)
                    .trace()
                    .observe(event -> lines.accept(event.describe(startNs) + " #" + Long.toHexString(event.hash())));
            return prepared.play(workloadOf(prepared));
        }
    }

    /** Starts to record the events of a run that has not been played yet. */
    public static TraceLog record(PreparedRun prepared) {
        TraceLog log = new TraceLog(TraceLog.MAX_EVENTS, TraceLog.MAX_HASHES);
        runtime(prepared).trace().observe(log);
        return log;
    }

    /** Plays the second run of a seed. Returns how it differs from the first run, or empty if it does not. */
    public static Optional<String> compare(TraceLog log, SeedResult first, PreparedRun prepared, Workload workload) {
        TraceComparison comparison = new TraceComparison(log, startNs(prepared));
        runtime(prepared).trace().observe(comparison);
        prepared.run().shared(Purpose.class, () -> Purpose.CHECK);
        SeedResult second = prepared.play(workload);
        if (first.traceHash() == second.traceHash() && outcome(first).equals(outcome(second))) {
            return Optional.empty();
        }
        if (runtime(prepared).isCallerInterrupted()) {
            throw new IllegalStateException(
                    "Interrupted, for example by a timeout, while seed " + first.seed() + " was being checked",
                    first.violation().orElse(null));
        }
        return Optional.of(
                NONDETERMINISTIC + "the first run " + outcome(first) + ", and the second, in a new class loader, "
                        + (outcome(first).equals(outcome(second)) ? "did so with different events" : outcome(second))
                        + ".\n" + ADVICE
                        + comparison.describe());
    }

    private static String outcome(SeedResult result) {
        return result.violation()
                        .map(InvariantViolation::invariant)
                        .map(name -> "violated " + name)
                        .orElse("passed")
                + " after " + Durations.format(result.violatedAt());
    }

    /** Returns the result with a difference from {@link #compare} added to its remark. */
    public static SeedResult withDifference(SeedResult result, Optional<String> difference) {
        if (difference.isEmpty()) {
            return result;
        }
        return new SeedResult(
                result.seed(),
                result.plan(),
                result.violation(),
                result.violatedAt(),
                result.replayLine(),
                result.traceHash(),
                result.probes(),
                Optional.of(difference.get()
                        + result.remark().map(remark -> "\n" + remark).orElse("")),
                result.events());
    }

    /** Returns true if the second run of this result's seed differed from the first. */
    public static boolean isNondeterministic(SeedResult result) {
        return result.remark()
                .filter(remark -> remark.startsWith(NONDETERMINISTIC))
                .isPresent();
    }

    private static Workload workloadOf(PreparedRun prepared) {
        return (Workload) WORKLOAD.get(prepared);
    }

    private static VirtualTimeRuntime runtime(PreparedRun prepared) {
        return VirtualTimeRuntime.of(
                Handles.deployment(prepared.run().deployment()).launcher().runtime());
    }

    private static long startNs(PreparedRun prepared) {
        return runtime(prepared).time().nowNs() - prepared.run().nowMs() * NANOS_PER_MILLI;
    }
}
