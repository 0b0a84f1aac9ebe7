package io.clusterjar.testing.endurance;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.logging.Handler;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/**
 * Repeats a failure, and checks that no {@link Resource} of this JVM grows with it.
 *
 * <p>Caches and pools grow until they are full, but a leak grows in every round. After a warm-up, the check therefore
 * passes with the first round without growth. Each round doubles the total of attempts, so that a buffer that doubles
 * its capacity grows in each.
 */
public final class Endurance {
    private static final int MAX_ROUNDS = 5;
    private static final Duration MAX_TIME_WITHOUT_ATTEMPT = Duration.ofMinutes(2);

    /** Causes failures. */
    public interface Step {
        /** Returns the number of attempts that have failed since the last call, which may be 0. */
        int run() throws Exception;
    }

    /** Causes exactly one failure. */
    public interface Attempt {
        void run() throws Exception;
    }

    private final Path directory;
    private int firstRound = 1000;
    private LongSupplier otherLogLines = () -> 0;

    /** Creates a check that counts the files in {@code directory}. */
    public Endurance(Path directory) {
        this.directory = directory;
    }

    /** Sets the attempts of the warm-up and of the first round, for attempts that are expensive. */
    public Endurance firstRound(int attempts) {
        firstRound = attempts;
        return this;
    }

    /** Also counts the lines of a log that does not use {@code java.util.logging}. */
    public Endurance withLog(LongSupplier lines) {
        otherLogLines = lines;
        return this;
    }

    public void assertNoGrowthPer(Attempt attempt) throws Exception {
        assertNoGrowth(() -> {
            attempt.run();
            return 1;
        });
    }

    public void assertNoGrowth(Step step) throws Exception {
        Logger logger = Logger.getLogger("io.clusterjar");
        LineCounter log = new LineCounter();
        logger.addHandler(log);
        try {
            Usage before = repeat(step, firstRound, log);
            for (int round = 1, attempts = firstRound; ; round++, attempts *= 2) {
                Usage after = repeat(step, attempts, log);
                Map<Resource, Long> growth = after.growthSince(before, attempts);
                if (growth.isEmpty()) {
                    return;
                } else if (round == MAX_ROUNDS) {
                    throw new AssertionError(attempts + " attempts added " + growth + "\n" + after.histogram());
                }
                before = after;
            }
        } finally {
            logger.removeHandler(log);
        }
    }

    private Usage repeat(Step step, int attempts, LineCounter log) throws Exception {
        long lastNs = System.nanoTime();
        for (int left = attempts; left > 0; ) {
            int failed = step.run();
            left -= failed;
            if (failed > 0) {
                lastNs = System.nanoTime();
            } else if (System.nanoTime() - lastNs > MAX_TIME_WITHOUT_ATTEMPT.toNanos()) {
                throw new AssertionError("The retries stopped with " + left + " of " + attempts + " attempts left");
            }
        }
        return Usage.measure(directory, log.lines.get() + otherLogLines.getAsLong());
    }

    private static final class LineCounter extends Handler {
        final AtomicLong lines = new AtomicLong();

        @Override
        public void publish(LogRecord line) {
            lines.incrementAndGet();
        }

        @Override
        public void flush() {}

        @Override
        public void close() {}
    }
}
