package io.clusterjar.simulation;

import io.clusterjar.engine.port.time.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Objects;

/**
 * The result of {@link Simulation#shrink}: a failure and the smallest equivalent failure found.
 *
 * @param before the original failure
 * @param after the shrunk failure, with the same seed and the same violated invariant
 * @param simulation a simulation that runs only the shrunk failure
 * @param runs the number of runs that shrinking took
 * @param steps the successful reductions, in order
 * @since 0.1.0
 */
public record Shrunk(SeedResult before, SeedResult after, Simulation simulation, int runs, List<String> steps) {
    /** Copies the steps. */
    public Shrunk {
        Objects.requireNonNull(after, "after");
        Objects.requireNonNull(before, "before");
        Objects.requireNonNull(simulation, "simulation");
        Objects.requireNonNull(steps, "steps");
        steps = List.copyOf(steps);
    }

    /** Returns a summary of the reduction, followed by the report of the shrunk failure. */
    public String report() {
        return "shrunk in " + runs + " runs: " + faults(before) + " to " + faults(after) + ", "
                + seconds(before.violatedAt()) + " to " + seconds(after.violatedAt()) + "\n" + after.report();
    }

    private static String faults(SeedResult result) {
        int count = result.plan().steps().size();
        return count + (count == 1 ? " fault" : " faults");
    }

    private static String seconds(Duration duration) {
        return Durations.formatMs(duration.toMillis());
    }
}
