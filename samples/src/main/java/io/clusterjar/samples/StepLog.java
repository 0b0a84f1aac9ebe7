package io.clusterjar.samples;

import io.clusterjar.ClusterClock;
import java.io.PrintStream;
import java.time.Duration;
import java.time.Instant;
import java.util.Locale;

/** Prints the steps of a demo, each with the elapsed cluster time. */
final class StepLog {
    static final String UNEXPECTED = "  UNEXPECTED RESULT: this run did not behave as Redis should.";

    private static final double MILLIS_PER_SECOND = 1000;

    private final PrintStream out;
    private final ClusterClock clock;
    private final Instant start;

    StepLog(PrintStream out, ClusterClock clock) {
        this.out = out;
        this.clock = clock;
        start = clock.now();
    }

    /** Returns the cluster time since the demo began. */
    Duration elapsed() {
        return Duration.between(start, clock.now());
    }

    /** Prints one step. */
    @SuppressWarnings("AnnotateFormatMethod") // The annotation would be a dependency of the demos.
    void print(String format, Object... values) {
        out.printf(Locale.ROOT, "%9s  %s%n", seconds(elapsed()), String.format(Locale.ROOT, format, values));
    }

    /** Formats a duration as seconds with one decimal. */
    static String seconds(Duration duration) {
        return String.format(Locale.ROOT, "%.1fs", duration.toMillis() / MILLIS_PER_SECOND);
    }
}
