package io.clusterjar.simulation;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.access.simulation.RunEvidence;
import io.clusterjar.check.InvariantViolation;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.simulation.app.AppCalls;
import io.clusterjar.internal.simulation.app.TraceLog;
import io.clusterjar.simulation.plan.FaultPlan;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * A run that has ended, and that can be compared with a second run if its workload is an application.
 *
 * @param log the events of the application's instances; null for other workloads
 * @param hits the calls that faults have interrupted
 */
record RecordedRun(
        SimulationSettings settings,
        SeedResult result,
        @Nullable TraceLog log,
        Map<FaultValue, AppCalls.Hit> hits,
        RunEvidence evidence) {
    /** Plays a seed with its own plan. The run's settings hold the plan, so that it is generated only once. */
    static RecordedRun execute(SimulationSettings settings, long seed) {
        FaultPlan plan = settings.plan(seed);
        return execute(settings.with(next -> next.faults = plan), seed, plan);
    }

    static RecordedRun execute(SimulationSettings settings, long seed, FaultPlan plan) {
        return execute(SeedRun.start(settings, seed, plan, null));
    }

    /** Plays a run that has started, and closes it. */
    static RecordedRun execute(SeedRun run) {
        SimulationSettings settings = run.settings();
        try (PreparedRun prepared = new PreparedRun(run)) {
            TraceLog log = settings.workload instanceof AppWorkload ? Reruns.record(prepared) : null;
            return new RecordedRun(
                    settings,
                    prepared.play(),
                    log,
                    AppWorkload.instancesOf(run).calls().hits(),
                    RunEvidence.of(run));
        }
    }

    /** Runs an application's seed again, and returns the first difference. Does nothing for other workloads. */
    Optional<String> differenceFromRerun() {
        if (log == null) {
            return Optional.empty();
        }
        try (PreparedRun second = new PreparedRun(SeedRun.start(settings, result.seed(), result.plan(), null))) {
            return Reruns.compare(log, result, second, settings.workload);
        }
    }

    /** Returns the result to report. If an application's seed has failed, it is run again first. */
    SeedResult verified() {
        return result.passed() ? result : Reruns.withDifference(result, differenceFromRerun());
    }

    /** Like {@link #verified}, for a run that is no part of a sweep. It fails if a checker has seen no operation. */
    SeedResult verifiedAlone() {
        List<String> problems = evidence.unconfirmed(SanityCheck.HISTORY);
        if (!result.passed() || problems.isEmpty()) {
            return verified();
        }
        return new SeedResult(
                result.seed(),
                result.plan(),
                Optional.of(new InvariantViolation("history-is-recorded", String.join("\n", problems))),
                result.violatedAt(),
                result.replayLine(),
                result.traceHash(),
                result.probes(),
                result.remark(),
                result.events());
    }
}
