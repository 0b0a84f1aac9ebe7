package io.clusterjar.simulation;

import io.clusterjar.access.simulation.AppWorkload;
import io.clusterjar.access.simulation.Reruns;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.simulation.app.AppCalls;
import io.clusterjar.internal.simulation.app.TraceLog;
import io.clusterjar.simulation.plan.FaultPlan;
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
        Map<FaultValue, AppCalls.Hit> hits) {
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
                    AppWorkload.instancesOf(run).calls().hits());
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
}
