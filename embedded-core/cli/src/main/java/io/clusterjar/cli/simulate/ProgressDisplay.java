package io.clusterjar.cli.simulate;

import io.clusterjar.cli.support.Text;
import io.clusterjar.simulation.Progress;
import java.io.PrintStream;
import java.util.function.Consumer;

/**
 * Shows the progress of a sweep: a bar that is redrawn in place on a terminal, otherwise one line per tenth of the
 * seeds. The simulation calls it from one thread at a time.
 */
final class ProgressDisplay implements Consumer<Progress>, AutoCloseable {
    private static final int BAR_WIDTH = 30;
    private static final int PLAIN_LINES = 10;

    private final PrintStream out;
    private final boolean terminal;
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
        if (terminal) {
            int filled = (int) (done * BAR_WIDTH / total);
            String line = "[" + "#".repeat(filled) + "-".repeat(BAR_WIDTH - filled) + "] " + counts;
            drawnChars = line.length();
            out.print("\r" + line);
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
