package io.clusterjar.cli.simulate;

import io.clusterjar.DeploymentSpec;
import io.clusterjar.LostWrites;
import io.clusterjar.check.Checker;
import io.clusterjar.check.Invariant;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.check.Invariants;
import io.clusterjar.check.LossContract;
import io.clusterjar.check.Scene;
import io.clusterjar.check.Verdict;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Consumer;

/** The values of {@code --check}: checks of the workload's data at the end of a run. */
enum Check {
    NO_LOST_WRITES,
    LOST_WRITES_ARE_EXCUSED,
    HISTORY,
    LINEARIZABLE;

    private static final int MAX_WRITES_SHOWN = 2;

    /** @throws IllegalArgumentException if the check could not observe anything with this workload or deployment */
    Invariant invariant(WorkloadKind workload, DeploymentSpec spec) {
        if (workload == WorkloadKind.NONE) {
            throw new IllegalArgumentException("--check " + this + " has nothing to check with --workload none");
        }
        return switch (this) {
            case NO_LOST_WRITES -> new AtEnd(toString(), this::requireNoLostWrites);
            case LOST_WRITES_ARE_EXCUSED -> excusedLosses(workload, spec);
            case HISTORY -> ofHistory(workload, workload.historyChecker());
            case LINEARIZABLE -> ofHistory(workload, workload.linearizabilityChecker());
        };
    }

    private Invariant excusedLosses(WorkloadKind workload, DeploymentSpec spec) {
        if (workload == WorkloadKind.COUNTER) {
            throw new IllegalArgumentException(
                    "--check " + this + " needs unique values, which --workload counter does not write");
        }
        return Invariants.lostWritesAreExcused(LossContract.of(spec.nodeTimeout()));
    }

    private Invariant ofHistory(WorkloadKind workload, Optional<Checker> found) {
        Checker checker = found.orElseThrow(() -> new IllegalArgumentException("--check " + this
                + " needs reads, which --workload " + workload + " does not send; use set, register, counter or list"));
        return new AtEnd(toString(), scene -> {
            Verdict verdict = checker.check(scene.history());
            if (!verdict.isPass()) {
                throw new InvariantViolation(
                        verdict.isViolation() ? toString() : inconclusive(), verdict.explanation());
            }
        });
    }

    private void requireNoLostWrites(Scene scene) {
        LostWrites lost = scene.deployment().lostWrites();
        if (!lost.isEmpty()) {
            StringBuilder text = new StringBuilder()
                    .append(lost.isComplete() ? "" : "at least ")
                    .append(lost.size())
                    .append(lost.size() == 1 ? " acknowledged write lost" : " acknowledged writes lost")
                    .append(lost.size() > MAX_WRITES_SHOWN ? ", starting with:" : ":");
            lost.stream()
                    .limit(MAX_WRITES_SHOWN)
                    .forEach(
                            write -> text.append("\n  ").append(write.toString().replaceAll("\n +", "\n    ")));
            throw new InvariantViolation(toString(), text.toString());
        }
        if (!lost.isComplete()) {
            throw new InvariantViolation(
                    inconclusive(), "the run had more writes than can be recorded; use a shorter --duration");
        }
    }

    /** A separate name keeps the shrinker from replacing a real violation with an inconclusive run. */
    private String inconclusive() {
        return this + "-inconclusive";
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT).replace('_', '-');
    }

    private record AtEnd(String name, Consumer<Scene> check) implements Invariant {
        @Override
        public Watch begin(Scene scene) {
            return new Watch() {
                @Override
                public void atEnd() {
                    check.accept(scene);
                }
            };
        }
    }
}
