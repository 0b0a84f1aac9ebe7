package io.clusterjar.simulation;

import io.clusterjar.ActiveFault;
import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.access.simulation.ProgressLog;
import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.report.ReportText;
import io.clusterjar.internal.simulation.app.AppCalls;
import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.FaultStep;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Shrinks a failure. Removes faults by delta debugging, then reduces durations, gaps, nodes, load and jitter. A
 * reduction is kept only if the run still fails in the same way.
 */
final class Shrinker {
    /** Durations at or below this value are not halved again. */
    private static final Duration MIN_DURATION = Duration.ofMillis(50);

    private final long seed;
    private final ProgressLog progress;
    private FailureSignature signature;
    private int maxRuns;
    private final SeedResult original;
    private final List<String> steps = new ArrayList<>();
    private Candidate best;
    private SeedResult result;
    private @Nullable RecordedRun bestRun;
    private int runs;

    /** The inputs of a run, other than its seed. */
    private record Candidate(SimulationSettings settings, FaultPlan plan) {
        Candidate with(FaultPlan other) {
            return new Candidate(settings, other);
        }

        Candidate with(Consumer<SimulationSettings> change) {
            return new Candidate(settings.with(change), plan);
        }
    }

    Shrinker(SimulationSettings settings, SeedResult failure, int maxRuns) {
        this.seed = failure.seed();
        this.progress = new ProgressLog("shrinking seed " + seed);
        this.signature = failure.violation()
                .map(violation ->
                        FailureSignature.of(violation, settings.workload).withoutLocation())
                .orElseThrow(() -> new IllegalArgumentException(
                        "seed=" + failure.seed() + " passed, so there is nothing to shrink"));
        // The last run of an application repeats the smallest failure.
        this.maxRuns = settings.workload instanceof AppWorkload ? Math.max(1, maxRuns - 1) : maxRuns;
        this.original = failure;
        this.best = new Candidate(settings, failure.plan());
        this.result = failure;
    }

    Shrunk shrink() {
        if (Reruns.isNondeterministic(original)) {
            throw cannotShrink(original.remark().orElseThrow());
        }
        if (!tryCandidate(best, "")) {
            throw new IllegalArgumentException("seed=" + seed + " does not violate " + signature.invariant()
                    + " in this simulation: " + result.replayLine());
        }
        signature = FailureSignature.of(result.violation().orElseThrow(), best.settings.workload);
        if (result.traceHash() != original.traceHash()) {
            requireDeterminism();
        }
        int reservedRuns = best.plan.steps().stream().anyMatch(Shrinker::isCall) ? 1 : 0;
        maxRuns -= reservedRuns;
        rewriteCalls(false, "faults that met no call removed");
        int previousSteps;
        do {
            previousSteps = steps.size();
            removeFaults();
            truncateRun();
            shortenFaults();
            closeGaps();
            shrinkCluster();
            reduceLoad();
            removeJitter();
        } while (steps.size() > previousSteps && runs < maxRuns);
        maxRuns += reservedRuns;
        rewriteCalls(true, "random places replaced by patterns");
        if (!steps.isEmpty()) {
            requireDeterminism();
        }
        SimulationSettings minimal = best.settings.with(next -> {
            next.faults = best.plan;
            next.declaredFaults = best.plan;
            next.seeds = Seeds.range(seed, seed);
        });
        return new Shrunk(original, result, new Simulation(minimal), runs, steps);
    }

    /** Repeats an application's smallest failure so far. If the runs differ, reductions were kept by chance. */
    private void requireDeterminism() {
        if (bestRun != null && bestRun.log() != null) {
            runs++;
            Optional<String> difference = bestRun.differenceFromRerun();
            if (difference.isPresent()) {
                throw cannotShrink(difference.get());
            }
        }
    }

    private IllegalArgumentException cannotShrink(String difference) {
        return new IllegalArgumentException("seed=" + seed + " cannot be shrunk, because " + difference);
    }

    /** Runs a candidate and keeps it if it fails in the same way. */
    private boolean tryCandidate(Candidate candidate, String step) {
        if (runs >= maxRuns) {
            return false;
        }
        runs++;
        progress.printIfDue(
                runs + " runs done, " + ReportText.count(best.plan.steps().size(), "fault") + " left");
        RecordedRun run = RecordedRun.execute(candidate.settings, seed, candidate.plan);
        SeedResult outcome = run.result();
        boolean same = outcome.violation()
                .filter(found -> signature.matches(FailureSignature.of(found, candidate.settings.workload)))
                .isPresent();
        if (same) {
            best = candidate;
            result = outcome;
            bestRun = run;
            if (!step.isEmpty()) {
                steps.add(step);
            }
        }
        return same;
    }

    private static boolean isCall(FaultStep step) {
        return step.fault().faultKind() == ActiveFault.Kind.CALL;
    }

    /** Keeps only the {@code call} steps that have hit. Patterns come last, because seeds tolerate other changes better. */
    private void rewriteCalls(boolean asPatterns, String description) {
        List<FaultStep> kept = new ArrayList<>();
        for (FaultStep step : best.plan.steps()) {
            AppCalls.Hit hit = Objects.requireNonNull(bestRun).hits().get(FaultValue.of(step.fault()));
            if (hit != null && asPatterns) {
                kept.add(new FaultStep(step.at(), step.lasting(), hit.explicit().spec()));
            } else if (hit != null || !isCall(step)) {
                kept.add(step);
            }
        }
        if (!kept.equals(best.plan.steps())) {
            tryCandidate(best.with(FaultPlan.of(kept)), description);
        }
    }

    /** Removes progressively smaller parts of the plan (delta debugging). */
    private void removeFaults() {
        int parts = 2;
        while (!best.plan.steps().isEmpty()) {
            List<FaultStep> faults = best.plan.steps();
            parts = Math.min(parts, faults.size());
            boolean found = false;
            for (int part = 0; part < parts && !found; part++) {
                int from = faults.size() * part / parts;
                int to = faults.size() * (part + 1) / parts;
                List<FaultStep> rest = new ArrayList<>(faults.subList(0, from));
                rest.addAll(faults.subList(to, faults.size()));
                found = tryCandidate(
                        best.with(FaultPlan.of(rest)), to - from + " of " + faults.size() + " faults removed");
            }
            if (found) {
                parts = Math.max(parts - 1, 2);
            } else if (parts == faults.size()) {
                return;
            } else {
                parts *= 2;
            }
        }
    }

    /** Ends the run just after the violation, then keeps halving its duration. */
    private void truncateRun() {
        Duration justAfter = result.violatedAt().plusMillis(1);
        if (justAfter.compareTo(best.settings.duration) < 0) {
            tryDuration(justAfter);
        }
        boolean found = true;
        while (found && best.settings.duration.compareTo(MIN_DURATION) > 0) {
            found = tryDuration(best.settings.duration.dividedBy(2));
        }
    }

    /** Tries a shorter duration, dropping the steps that would start after it. */
    private boolean tryDuration(Duration duration) {
        Duration rounded = Duration.ofMillis(Math.max(1, duration.toMillis()));
        List<FaultStep> started = best.plan.steps().stream()
                .filter(step -> step.at().compareTo(rounded) < 0)
                .toList();
        return tryCandidate(
                best.with(next -> next.duration = rounded).with(FaultPlan.of(started)),
                "duration " + Durations.format(rounded));
    }

    private void shortenFaults() {
        for (int i = 0; i < best.plan.steps().size(); i++) {
            boolean found = true;
            while (found && best.plan.steps().get(i).lasting().compareTo(MIN_DURATION) > 0) {
                FaultStep step = best.plan.steps().get(i);
                FaultStep shorter = new FaultStep(step.at(), step.lasting().dividedBy(2), step.fault());
                found = tryCandidate(
                        best.with(withStep(i, shorter)),
                        FaultValue.of(step.fault()).type().name() + " lasts " + Durations.format(shorter.lasting()));
            }
        }
    }

    /** Halves the gap before each fault by starting it and all later faults earlier. */
    private void closeGaps() {
        for (int i = 0; i < best.plan.steps().size(); i++) {
            boolean found = true;
            while (found) {
                List<FaultStep> faults = best.plan.steps();
                Duration previous = i == 0 ? Duration.ZERO : faults.get(i - 1).at();
                Duration gap = faults.get(i).at().minus(previous);
                if (gap.compareTo(MIN_DURATION) <= 0) {
                    break;
                }
                Duration earlier = gap.dividedBy(2);
                List<FaultStep> moved = new ArrayList<>(faults.subList(0, i));
                for (FaultStep step : faults.subList(i, faults.size())) {
                    moved.add(new FaultStep(step.at().minus(earlier), step.lasting(), step.fault()));
                }
                found = tryCandidate(
                        best.with(FaultPlan.of(moved)),
                        "faults " + Durations.formatMs(earlier.toMillis()) + " earlier");
            }
        }
    }

    private void shrinkCluster() {
        repeat(it -> it.spec.replicas() > 0, it -> it.resize(it.spec.masters(), it.spec.replicas() - 1));
        // If the only master moves permanently, no client can find it. That would be a different failure.
        boolean moves = best.plan.steps().stream()
                .anyMatch(step -> FaultValue.of(step.fault()).isSet("permanent"));
        repeat(it -> it.spec.masters() > (moves ? 2 : 1), it -> it.resize(it.spec.masters() - 1, it.spec.replicas()));
    }

    private void reduceLoad() {
        repeat(it -> it.clients > 1, it -> it.clients /= 2);
        repeat(it -> it.clients > 1, it -> it.clients--);
        repeat(it -> it.operations > 1, it -> it.operations /= 2);
        repeat(it -> it.operations > 1, it -> it.operations--);
    }

    /** Repeats a reduction while the failure persists. */
    private void repeat(Predicate<SimulationSettings> possible, Consumer<SimulationSettings> change) {
        boolean found = true;
        while (found && possible.test(best.settings)) {
            SimulationSettings next = best.settings.with(change);
            found = tryCandidate(new Candidate(next, best.plan.within(next.topology())), next.size());
        }
    }

    /** Replaces jitter with a constant latency. */
    private void removeJitter() {
        for (int i = 0; i < best.plan.steps().size(); i++) {
            FaultStep step = best.plan.steps().get(i);
            FaultValue fault = FaultValue.of(step.fault());
            if (fault.isSet("jitter")) {
                Duration mean =
                        fault.duration("latency").plus(fault.duration("jitter").dividedBy(2));
                FaultSpec withoutJitter =
                        fault.with("latency", mean, "jitter", null).spec();
                tryCandidate(
                        best.with(withStep(i, new FaultStep(step.at(), step.lasting(), withoutJitter))),
                        "jitter removed");
            }
        }
    }

    private FaultPlan withStep(int index, FaultStep step) {
        List<FaultStep> changed = new ArrayList<>(best.plan.steps());
        changed.set(index, step);
        return FaultPlan.of(changed);
    }
}
