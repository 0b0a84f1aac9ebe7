package io.clusterjar.cli.simulate;

import io.clusterjar.cli.support.Text;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.simulation.Progress;
import java.io.PrintStream;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;

/**
 * Shows the progress of a sweep: a bar that is redrawn in place on a terminal, otherwise one line per tenth of the
 * seeds. The simulation calls it from one thread at a time.
 */
final class ProgressDisplay implements Consumer<Progress>, AutoCloseable {
    private static final int BAR_WIDTH = 30;
    private static final int PLAIN_LINES = 10;
    private static final long ESTIMATE_AFTER_NS = TimeUnit.SECONDS.toNanos(10);

    private final PrintStream out;
    private final boolean terminal;
    private final long startNs = System.nanoTime();
    private int drawnChars;

    ProgressDisplay(PrintStream out, boolean terminal) {
        this.out = out;
        this.terminal = terminal;
    }

    @Override
    public void accept(Progress progress) {
        long done = progress.done();
        long total = progress.total();
        String counts = done + " of " + Text.count(total, "seed") + ", " + progress.failed() + " failed";
        long elapsedNs = System.nanoTime() - startNs;
        if (done < total && elapsedNs >= ESTIMATE_AFTER_NS) {
            counts += ", " + Durations.timeLeft(elapsedNs / done, total - done);
        }
        if (terminal) {
            int filled = (int) (done * BAR_WIDTH / total);
            String line = "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] " + counts;
            out.print("\r" + line + " ".repeat(Math.max(0, drawnChars - line.length())));
            drawnChars = line.length();
        } else if (done * PLAIN_LINES / total > (done - 1) * PLAIN_LINES / total) {
            out.println(counts);
        }
        out.flush();
    }

    /** Erases the bar. */
    @Override
    public void close() {
        if (drawnChars > 0) {
            out.print("\r" + " ".repeat(drawnChars) + "\r");
            out.flush();
        }
    }
}
