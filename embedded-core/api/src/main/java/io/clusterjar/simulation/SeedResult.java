package io.clusterjar.simulation;

import io.clusterjar.check.InvariantViolation;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.simulation.plan.FaultPlan;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;

/**
 * The result of one simulation run.
 *
 * @param seed the seed
 * @param plan the fault plan
 * @param violation the violation that ended the run, if any
 * @param violatedAt the virtual time from the start to the violation, or the length of a run that passed
 * @param replayLine the line to pass to {@link Simulation#replay}
 * @param traceHash a 64-bit hash of the run; equal for identical runs
 * @param probes the probes reached
 * @param remark an explanation if this is a replay that differs from the original run, or if a failing seed of an
 *     application ran differently when it was repeated; otherwise empty
 * @param events the most recent events, oldest first; after a violation, preceded by the state of the deployment
 * @since 0.1.0
 */
public record SeedResult(
        long seed,
        FaultPlan plan,
        Optional<InvariantViolation> violation,
        Duration violatedAt,
        String replayLine,
        long traceHash,
        Set<String> probes,
        Optional<String> remark,
        List<String> events) {
    /** Rejects null components. */
    public SeedResult {
        Objects.requireNonNull(remark, "remark");
        Objects.requireNonNull(events, "events");
        Objects.requireNonNull(plan, "plan");
        Objects.requireNonNull(probes, "probes");
        Objects.requireNonNull(replayLine, "replayLine");
        Objects.requireNonNull(violatedAt, "violatedAt");
        Objects.requireNonNull(violation, "violation");
    }

    /** Returns true if the run had no violation. */
    public boolean passed() {
        return violation.isEmpty();
    }

    /** Returns a multi-line report with the violation, replay instructions, faults and recent events. */
    public String report() {
        return report("");
    }

    /** @param files newline-terminated lines to insert below the replay line */
    String report(String files) {
        StringBuilder out = new StringBuilder("seed ").append(seed);
        out.append(violation
                .map(failure ->
                        " violates " + failure + "\nfailed after " + Durations.format(violatedAt) + "; reproduce with "
                                + (hasFaultsOfItsSeed()
                                        ? "-D" + Seeds.PROPERTY + "=" + seed + " or CLUSTERJAR_SEED=" + seed
                                        : "simulation.replay(line):"))
                .orElse(" passes"));
        remark.ifPresent(text -> out.append('\n').append(text));
        out.append('\n').append(replayLine).append('\n').append(files).append("faults:\n");
        plan.steps().forEach(step -> out.append("  ").append(step).append('\n'));
        out.append(passed() ? "events:\n" : "state at failure:\n");
        events.forEach(event -> out.append("  ").append(event).append('\n'));
        return out.toString();
    }

    /** Returns true if the seed alone reproduces the fault plan, so that no replay line is needed. */
    public boolean hasFaultsOfItsSeed() {
        return ReplayLine.parse(replayLine).steps().isEmpty();
    }

    /** Compares all components. Violations are compared by their text, because exceptions have no value equality. */
    @Override
    public boolean equals(Object other) {
        return other instanceof SeedResult that
                && seed == that.seed
                && traceHash == that.traceHash
                && plan.equals(that.plan)
                && violationText(violation).equals(violationText(that.violation))
                && violatedAt.equals(that.violatedAt)
                && replayLine.equals(that.replayLine)
                && probes.equals(that.probes)
                && remark.equals(that.remark)
                && events.equals(that.events);
    }

    private static Optional<String> violationText(Optional<InvariantViolation> violation) {
        return violation.map(InvariantViolation::toString);
    }

    @Override
    public int hashCode() {
        return Long.hashCode(31 * traceHash + seed);
    }
}
