package io.clusterjar.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.locks.LockSupport;

/** Waits for a state of other processes, which send no events to the test. */
public final class Poll {
    private static final Duration LIMIT = Duration.ofSeconds(60);
    private static final Duration INTERVAL = Duration.ofMillis(100);

    private Poll() {}

    public static void until(String description, Callable<Boolean> condition) throws Exception {
        long endNs = System.nanoTime() + LIMIT.toNanos();
        while (!condition.call()) {
            if (System.nanoTime() - endNs > 0) {
                throw new AssertionError("Timed out after " + LIMIT.toSeconds() + "s waiting until " + description);
            }
            LockSupport.parkNanos(INTERVAL.toNanos());
        }
    }
}
