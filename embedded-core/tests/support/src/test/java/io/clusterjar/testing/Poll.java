package io.clusterjar.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Supplier;

/** Waits for a state of other processes, which send no events to the test. */
public final class Poll {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private Poll() {}

    public static void until(String description, Callable<Boolean> condition) throws Exception {
        until(() -> description, LIMIT, condition);
    }

    /** Evaluates the description only at the limit, so that it can contain the last state. */
    public static void until(Supplier<String> description, Duration limit, Callable<Boolean> condition)
            throws Exception {
        long endNs = System.nanoTime() + limit.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() - endNs > 0) {
                throw new AssertionError(
                        "Timed out after " + limit.toSeconds() + "s waiting until " + description.get());
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }
}
