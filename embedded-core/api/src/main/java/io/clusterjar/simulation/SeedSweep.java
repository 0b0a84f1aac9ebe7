package io.clusterjar.simulation;

import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Distributes seeds to worker threads and collects their results. Thread-safe. */
final class SeedSweep {
    private final SimulationSettings settings;
    private final Seeds seeds;
    private final boolean overridden;
    private final TimelineFiles timelines;
    private final List<SeedResult> failures = new ArrayList<>();
    private final Map<String, Long> coverage = new TreeMap<>();
    private long nextIndex;
    private long done;
    private Duration simulated = Duration.ZERO;

    /** @param callSite the caller, used to name timeline files */
    SeedSweep(SimulationSettings settings, TimelineFiles.CallSite callSite) {
        this.settings = settings;
        this.overridden = Seeds.isOverridden();
        this.seeds = settings.seeds.orOverride();
        this.timelines = new TimelineFiles(settings, callSite);
    }

    synchronized @Nullable Runnable next() {
        if (nextIndex == seeds.count()) {
            return null;
        }
        long seed = seeds.seed(nextIndex++);
        return () -> add(SeedRun.execute(settings, seed, settings.plan(seed)));
    }

    private synchronized void add(SeedResult result) {
        done++;
        simulated = simulated.plus(result.violatedAt());
        result.probes().forEach(probe -> coverage.merge(probe, 1L, Long::sum));
        if (!result.passed()) {
            failures.add(result);
        }
        settings.onProgress.accept(new Progress(done, seeds.count(), failures.size(), result));
    }

    synchronized SimulationResult result() {
        failures.sort(Comparator.comparingLong(SeedResult::seed));
        Set<String> missed = new LinkedHashSet<>();
        for (Probe probe : settings.probes) {
            if (!overridden && !coverage.containsKey(probe.name())) {
                missed.add(probe.name());
            }
        }
        Map<String, Long> reached = Collections.unmodifiableMap(new TreeMap<>(coverage));
        return new SimulationResult(done, List.copyOf(failures), reached, missed, simulated, timelines);
    }
}
