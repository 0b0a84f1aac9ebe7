package io.clusterjar.simulation;

import io.clusterjar.access.simulation.Reruns;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/**
 * The immutable result of running a simulation over its seeds.
 *
 * @since 0.1.0
 */
public final class SimulationResult {
    /** The number of failing seeds that a report shows in full. */
    public static final int MAX_SHOWN = 3;

    private final SeedSweep.Totals totals;
    private final Set<String> missed = new LinkedHashSet<>();

    private final TimelineFiles timelines;

    SimulationResult(SeedSweep.Totals totals, Set<Probe> required, TimelineFiles timelines) {
        this.totals = totals;
        this.timelines = timelines;
        required.forEach(probe -> missed.add(probe.name()));
        missed.removeAll(totals.coverage().keySet());
    }

    /** Returns the number of seeds that were run. */
    public long runs() {
        return totals.runs();
    }

    /** Returns the failed runs, ordered by seed. */
    public List<SeedResult> failures() {
        return totals.failures();
    }

    /** Returns the number of runs that reached each probe, ordered by probe name. */
    public Map<String, Long> coverage() {
        return totals.coverage();
    }

    /** Returns the declared probes that no run reached. Empty if {@value Seeds#PROPERTY} overrides the seeds. */
    public Set<String> missed() {
        return missed;
    }

    /**
     * Returns a message for each {@link SanityCheck} that has failed although all runs passed. Empty if {@value
     * Seeds#PROPERTY} overrides the seeds.
     */
    public List<String> unchecked() {
        return totals.unchecked();
    }

    /** Returns the total virtual time of all runs. */
    public Duration simulated() {
        return totals.simulated();
    }

    /** Returns the number of runs that passed. */
    public long passes() {
        return runs() - failures().size();
    }

    /** Returns true if all runs and sanity checks passed, and every declared probe was reached. */
    public boolean passed() {
        return failures().isEmpty() && missed.isEmpty() && unchecked().isEmpty();
    }

    /**
     * Asserts that all runs and sanity checks passed, and every declared probe was reached.
     *
     * <p>The first {@value #MAX_SHOWN} failing seeds are repeated to write their timelines as HTML and JSON Lines,
     * under {@code target/clusterjar} or {@code build/clusterjar}. The system property
     * {@code clusterjar.timeline.directory} selects another directory, and {@code none} disables the files. Errors in
     * writing them appear in the message and as suppressed exceptions.
     *
     * @throws AssertionError with a replay line for each failing seed; its cause is the first violation
     */
    public void assertPassed() {
        if (!passed()) {
            List<Throwable> errors = new ArrayList<>();
            Throwable cause = failures().isEmpty()
                    ? null
                    : failures().getFirst().violation().orElse(null);
            AssertionError error = new AssertionError(report(failure -> timelines.write(failure, errors)), cause);
            errors.forEach(error::addSuppressed);
            throw error;
        }
    }

    /** Returns a multi-line report with the totals and the failures. */
    public String report() {
        return report(_ -> "");
    }

    private String report(Function<SeedResult, String> files) {
        StringBuilder out = header();
        for (int i = 0; i < failures().size(); i++) {
            SeedResult failure = failures().get(i);
            out.append(i < MAX_SHOWN ? failure.report(files.apply(failure)) : failure.replayLine() + "\n");
        }
        return out.toString();
    }

    private StringBuilder header() {
        StringBuilder out = new StringBuilder(runs() + " runs, " + failures().size() + " failed\n");
        long unstable = failures().stream().filter(Reruns::isNondeterministic).count();
        if (unstable > 0) {
            out.append("failing seeds that ran differently when repeated: ")
                    .append(unstable)
                    .append('\n');
        }
        if (!missed.isEmpty()) {
            out.append("probes never reached: ").append(missed).append('\n');
        }
        unchecked().forEach(problem -> out.append(problem).append('\n'));
        return out;
    }

    @Override
    public String toString() {
        return header().toString().strip();
    }
}
