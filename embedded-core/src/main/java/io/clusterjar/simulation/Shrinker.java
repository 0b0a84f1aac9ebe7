package io.clusterjar.simulation;

import io.clusterjar.simulation.plan.FaultPlan;
import io.clusterjar.simulation.plan.FaultSpec;
import io.clusterjar.simulation.plan.FaultStep;
import io.clusterjar.simulation.plan.Weakness;
import io.clusterjar.time.Durations;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Shrinks a failure. Removes faults by delta debugging, then reduces durations, gaps, nodes, load and jitter. A
 * reduction is kept only if the run still fails in the same way.
 */
final class Shrinker {
    /** Durations at or below this value are not halved again. */
    private static final Duration FINEST = Duration.ofMillis(50);

    private final long seed;
    private Failure wanted;
    private final int maxRuns;
    private final SeedResult before;
    private final List<String> steps = new ArrayList<>();
    private Candidate best;
    private SeedResult result;
    private int runs;

    /** The inputs of a run, other than its seed. */
    private record Candidate(SimulationSettings settings, FaultPlan plan) {
        Candidate with(FaultPlan other) {
            return new Candidate(settings, other);
        }

        Candidate with(java.util.function.Consumer<SimulationSettings> change) {
            SimulationSettings changed = settings.copy();
            change.accept(changed);
            return new Candidate(changed, plan);
        }
    }

    Shrinker(SimulationSettings settings, SeedResult failure, int maxRuns) {
        this.seed = failure.seed();
        this.wanted = failure.violation()
                .map(violation -> Failure.of(violation, settings.workload).anywhere())
                .orElseThrow(() -> new IllegalArgumentException(
                        "seed=" + failure.seed() + " passed, so there is nothing to shrink"));
        this.maxRuns = maxRuns;
        this.before = failure;
        this.best = new Candidate(settings, failure.plan());
        this.result = failure;
    }

    Shrunk shrink() {
        if (!tries(best, "")) {
            throw new IllegalArgumentException("seed=" + seed + " does not violate " + wanted.invariant()
                    + " in this simulation: " + result.replayLine());
        }
        wanted = Failure.of(result.violation().orElseThrow(), best.settings.workload);
        int found;
        do {
            found = steps.size();
            leaveOutFaults();
            cutTheEnd();
            shortenFaults();
            closeGaps();
            shrinkCluster();
            lessenLoad();
            calmLinks();
        } while (steps.size() > found && runs < maxRuns);
        SimulationSettings least = best.settings.copy();
        least.faults = best.plan;
        least.seeds = Seeds.range(result.seed(), result.seed());
        return new Shrunk(before, result, new Simulation(least), runs, steps);
    }

    /** Runs a candidate and keeps it if it fails in the same way. */
    private boolean tries(Candidate candidate, String step) {
        if (runs >= maxRuns) {
            return false;
        }
        runs++;
        SeedResult tried = SeedRun.of(candidate.settings, seed, candidate.plan);
        boolean same = tried.violation()
                .filter(found -> wanted.covers(Failure.of(found, candidate.settings.workload)))
                .isPresent();
        if (same) {
            best = candidate;
            result = tried;
            if (!step.isEmpty()) {
                steps.add(step);
            }
        }
        return same;
    }

    /** Removes progressively smaller parts of the plan (delta debugging). */
    private void leaveOutFaults() {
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
                found = tries(best.with(FaultPlan.of(rest)), to - from + " of " + faults.size() + " faults removed");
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
    private void cutTheEnd() {
        Duration justAfter = result.violatedAt().plusMillis(1);
        if (justAfter.compareTo(best.settings.duration) < 0) {
            lasts(justAfter);
        }
        boolean found = true;
        while (found && best.settings.duration.compareTo(FINEST) > 0) {
            found = lasts(best.settings.duration.dividedBy(2));
        }
    }

    /** Tries a shorter duration, dropping the steps that would start after it. */
    private boolean lasts(Duration duration) {
        Duration whole = Duration.ofMillis(Math.max(1, duration.toMillis()));
        List<FaultStep> begun = best.plan.steps().stream()
                .filter(step -> step.at().compareTo(whole) < 0)
                .toList();
        return tries(
                best.with(next -> next.duration = whole).with(FaultPlan.of(begun)),
                "duration " + Durations.format(whole));
    }

    private void shortenFaults() {
        for (int i = 0; i < best.plan.steps().size(); i++) {
            boolean found = true;
            while (found && best.plan.steps().get(i).lasting().compareTo(FINEST) > 0) {
                FaultStep step = best.plan.steps().get(i);
                FaultStep shorter = new FaultStep(step.at(), step.lasting().dividedBy(2), step.fault());
                found = tries(
                        best.with(replaced(i, shorter)),
                        step.fault().verb() + " lasts " + Durations.format(shorter.lasting()));
            }
        }
    }

    /** Halves the gap before each fault by moving it and all later faults forward. */
    private void closeGaps() {
        for (int i = 0; i < best.plan.steps().size(); i++) {
            boolean found = true;
            while (found) {
                List<FaultStep> faults = best.plan.steps();
                Duration previous = i == 0 ? Duration.ZERO : faults.get(i - 1).at();
                Duration gap = faults.get(i).at().minus(previous);
                if (gap.compareTo(FINEST) <= 0) {
                    break;
                }
                Duration earlier = gap.dividedBy(2);
                List<FaultStep> moved = new ArrayList<>(faults.subList(0, i));
                for (FaultStep step : faults.subList(i, faults.size())) {
                    moved.add(new FaultStep(step.at().minus(earlier), step.lasting(), step.fault()));
                }
                found = tries(
                        best.with(FaultPlan.of(moved)),
                        "faults " + Durations.formatMs(earlier.toMillis()) + " earlier");
            }
        }
    }

    private void shrinkCluster() {
        repeat(settings -> settings.topology().replicasPerMaster() > 0
                ? resized(
                        settings,
                        settings.topology().masters(),
                        settings.topology().replicasPerMaster() - 1)
                : Optional.empty());
        repeat(settings -> settings.topology().masters() > 1
                ? resized(
                        settings,
                        settings.topology().masters() - 1,
                        settings.topology().replicasPerMaster())
                : Optional.empty());
    }

    private static Optional<SimulationSettings> resized(
            SimulationSettings settings, int masters, int replicasPerMaster) {
        SimulationSettings smaller = settings.copy();
        smaller.resize(masters, replicasPerMaster);
        return Optional.of(smaller);
    }

    private void lessenLoad() {
        repeat(settings -> lighter(settings, settings.clients / 2, settings.operations));
        repeat(settings -> lighter(settings, settings.clients - 1, settings.operations));
        repeat(settings -> lighter(settings, settings.clients, settings.operations / 2));
        repeat(settings -> lighter(settings, settings.clients, settings.operations - 1));
    }

    private static Optional<SimulationSettings> lighter(SimulationSettings settings, int clients, int operations) {
        if (clients < 1 || operations < 1) {
            return Optional.empty();
        }
        SimulationSettings less = settings.copy();
        less.clients = clients;
        less.operations = operations;
        return Optional.of(less);
    }

    /** Repeats a reduction while the failure persists. */
    private void repeat(Function<SimulationSettings, Optional<SimulationSettings>> change) {
        boolean found = true;
        while (found) {
            Optional<SimulationSettings> next = change.apply(best.settings);
            found = next.isPresent()
                    && tries(
                            new Candidate(
                                    next.get(), best.plan.within(next.get().topology())),
                            next.get().size());
        }
    }

    /** Replaces jitter with a constant latency. */
    private void calmLinks() {
        for (int i = 0; i < best.plan.steps().size(); i++) {
            FaultStep step = best.plan.steps().get(i);
            if (step.fault() instanceof FaultSpec.WeakLink link
                    && link.weakness() instanceof Weakness.Slow slow
                    && !slow.jitter().isZero()) {
                Weakness constant =
                        new Weakness.Slow(slow.latency().plus(slow.jitter().dividedBy(2)), Duration.ZERO);
                FaultSpec calmed = new FaultSpec.WeakLink(link.a(), link.b(), link.planes(), constant);
                tries(best.with(replaced(i, new FaultStep(step.at(), step.lasting(), calmed))), "jitter removed");
            }
        }
    }

    private FaultPlan replaced(int index, FaultStep step) {
        List<FaultStep> changed = new ArrayList<>(best.plan.steps());
        changed.set(index, step);
        return FaultPlan.of(changed);
    }
}
