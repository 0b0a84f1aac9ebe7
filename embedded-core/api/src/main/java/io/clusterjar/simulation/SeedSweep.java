package io.clusterjar.simulation;

import io.clusterjar.access.simulation.ProgressLog;
import io.clusterjar.access.simulation.RunEvidence;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Distributes seeds to worker threads and collects their results. Thread-safe. */
final class SeedSweep {
    /** The results of all seeds. */
    record Totals(
            long runs,
            List<SeedResult> failures,
            Map<String, Long> coverage,
            Duration simulated,
            List<String> unchecked) {}

    private final SimulationSettings settings;
    private final Seeds seeds;
    private final List<SeedResult> failures = new ArrayList<>();
    private final Map<String, Long> coverage = new TreeMap<>();
    private final RunEvidence evidence = new RunEvidence(Set.of());
    private final ProgressLog progress = new ProgressLog("simulation");
    private long nextIndex;
    private long done;
    private Duration simulated = Duration.ZERO;

    SeedSweep(SimulationSettings settings, Seeds seeds) {
        this.settings = settings;
        this.seeds = seeds;
    }

    synchronized @Nullable Runnable next() {
        if (nextIndex == seeds.count()) {
            return null;
        }
        long seed = seeds.seed(nextIndex++);
        return () -> {
            RecordedRun run = RecordedRun.execute(settings, seed);
            add(run.verified(), run.evidence());
        };
    }

    private synchronized void add(SeedResult result, RunEvidence shown) {
        evidence.addAll(shown);
        done++;
        simulated = simulated.plus(result.violatedAt());
        result.probes().forEach(probe -> coverage.merge(probe, 1L, Long::sum));
        if (!result.passed()) {
            failures.add(result);
        }
        if (settings.onProgress == null) {
            progress.onSeed(result.passed(), seeds.count());
        } else {
            settings.onProgress.accept(new Progress(done, seeds.count(), failures.size(), result));
        }
    }

    synchronized Totals totals() {
        failures.sort(Comparator.comparingLong(SeedResult::seed));
        List<String> unchecked =
                failures.isEmpty() && !Seeds.isOverridden() ? evidence.unconfirmed(SanityCheck.values()) : List.of();
        return new Totals(
                done,
                List.copyOf(failures),
                Collections.unmodifiableMap(new TreeMap<>(coverage)),
                simulated,
                unchecked);
    }
}
