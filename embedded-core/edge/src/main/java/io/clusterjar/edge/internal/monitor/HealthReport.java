package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeHealth;
import java.time.Duration;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/** The health that follows from a list of problems. */
record HealthReport(List<Problem> problems, Optional<Duration> replicatedDataAge) implements EdgeHealth {
    HealthReport {
        problems = problems.stream()
                .sorted(Comparator.comparing(Problem::impact).reversed())
                .toList();
    }

    @Override
    public boolean isLive() {
        return problems.stream().noneMatch(problem -> problem.impact() == Impact.NOT_LIVE);
    }

    @Override
    public boolean isReady() {
        return problems.stream().allMatch(problem -> problem.impact() == Impact.DEGRADED);
    }

    @Override
    public List<String> reasons() {
        return problems.stream().map(Problem::text).toList();
    }

    @Override
    public String toString() {
        String state = isReady() ? "ready" : isLive() ? "not ready" : "not live";
        return problems.isEmpty() ? state : state + ": " + String.join("; ", reasons());
    }
}
