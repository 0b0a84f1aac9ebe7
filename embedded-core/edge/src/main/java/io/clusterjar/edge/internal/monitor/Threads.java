package io.clusterjar.edge.internal.monitor;

import java.time.Duration;
import java.util.concurrent.TimeUnit;

/** Waits for the monitor's threads to end. */
final class Threads {
    private Threads() {}

    /**
     * Waits for a thread even if the caller is interrupted, and keeps the interrupt status.
     *
     * @return true if the thread has ended, has never started, or is the calling thread
     */
    static boolean join(Thread thread, Duration timeout) {
        if (thread == Thread.currentThread()) {
            return true;
        }
        long deadlineNs = System.nanoTime() + timeout.toNanos();
        boolean interrupted = false;
        while (thread.isAlive() && deadlineNs - System.nanoTime() > 0) {
            try {
                TimeUnit.NANOSECONDS.timedJoin(thread, deadlineNs - System.nanoTime());
            } catch (InterruptedException e) {
                interrupted = true;
            }
        }
        if (interrupted) {
            Thread.currentThread().interrupt();
        }
        return !thread.isAlive();
    }
}
