package io.clusterjar.access.simulation;

import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.internal.ConsoleWarning;
import io.clusterjar.runtime.Stopwatch;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/** Prints the progress of a long sweep or shrinking. One that ends within the first interval is silent. Thread-safe. */
public final class ProgressLog {
    private static final long INTERVAL_NS = TimeUnit.SECONDS.toNanos(30);

    private final String name;
    private final LongSupplier clockNs;
    private final Consumer<String> out;
    private final long startNs;
    private long printedNs;
    private long done;
    private long failed;

    /** The end of the first seed, which loads the classes and so does not predict the others. */
    private long firstEndNs;

    public ProgressLog(String name) {
        this(name, new Stopwatch()::elapsedNs, ConsoleWarning::printLine);
    }

    ProgressLog(String name, LongSupplier clockNs, Consumer<String> out) {
        this.name = name;
        this.clockNs = clockNs;
        this.out = out;
        startNs = clockNs.getAsLong();
        printedNs = startNs;
    }

    /** Counts a seed that has ended. */
    public synchronized void onSeed(boolean passed, long total) {
        long nowNs = clockNs.getAsLong();
        failed += passed ? 0 : 1;
        firstEndNs = ++done == 1 ? nowNs : firstEndNs;
        long seedNs = done == 1 ? nowNs - startNs : (nowNs - firstEndNs) / (done - 1);
        if (done < total) {
            printIfDue(done + " of " + total + " seeds done, " + failed + " failed, "
                    + Durations.timeLeft(seedNs, total - done));
        }
    }

    public synchronized void printIfDue(String text) {
        long nowNs = clockNs.getAsLong();
        if (nowNs - printedNs >= INTERVAL_NS) {
            printedNs = nowNs;
            out.accept("clusterjar: " + name + ": " + text);
        }
    }
}
