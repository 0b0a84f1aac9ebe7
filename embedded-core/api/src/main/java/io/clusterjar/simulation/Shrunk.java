package io.clusterjar.simulation;

import io.clusterjar.engine.port.time.Durations;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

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
    private static final Pattern SIZE = Pattern.compile(" size=(\\d{1,9})x(\\d{1,9}):");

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
                + seconds(before.violatedAt()) + " to " + seconds(after.violatedAt()) + "\n"
                + deploymentChange().map(change -> change + "\n").orElse("") + after.report();
    }

    /**
     * Returns a sentence that states how shrinking reduced the masters and replicas, or empty if it kept them.
     *
     * @since 0.1.0
     */
    public Optional<String> deploymentChange() {
        String from = deployment(before);
        String to = deployment(after);
        return from.equals(to)
                ? Optional.empty()
                : Optional.of("The deployment was reduced from " + from + " to " + to + ".");
    }

    private static String deployment(SeedResult result) {
        Matcher size = SIZE.matcher(result.replayLine());
        if (!size.find()) {
            return "an unknown size";
        }
        int masters = Integer.parseInt(size.group(1));
        int replicas = Integer.parseInt(size.group(2));
        return count(masters, "master")
                + (replicas == 0
                        ? " without replicas"
                        : " with " + count(replicas, "replica") + (masters == 1 ? "" : " each"));
    }

    private static String count(int count, String noun) {
        return count + " " + noun + (count == 1 ? "" : "s");
    }

    private static String faults(SeedResult result) {
        return count(result.plan().steps().size(), "fault");
    }

    private static String seconds(Duration duration) {
        return Durations.formatMs(duration.toMillis());
    }
}
