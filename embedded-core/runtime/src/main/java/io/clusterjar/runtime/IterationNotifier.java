package io.clusterjar.runtime;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Wakes waiting threads after each iteration that did work. Costs one volatile read if there are none. Uses a monitor,
 * because loops must not allocate here.
 */
final class IterationNotifier {
    /** Interval at which conditions are re-evaluated while the loops are idle. */
    private static final long RECHECK_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final AtomicInteger waiting = new AtomicInteger();
    private long iterations;

    boolean isLockNotHeld() {
        return !Thread.holdsLock(this);
    }

    void onIteration() {
        if (waiting.get() > 0) {
            wakeAll();
        }
    }

    private synchronized void wakeAll() {
        iterations++;
        notifyAll();
    }

    /** Waits until {@code condition} holds. Returns false if real time reaches {@code endNs} first. */
    boolean await(BooleanSupplier condition, long endNs) {
        waiting.incrementAndGet();
        try {
            while (true) {
                long seen = iterations();
                if (condition.getAsBoolean()) {
                    return true;
                }
                long leftNs = endNs - System.nanoTime();
                if (leftNs <= 0) {
                    return false;
                }
                sleep(seen, Math.min(leftNs, RECHECK_NS));
            }
        } finally {
            waiting.decrementAndGet();
        }
    }

    private synchronized long iterations() {
        return iterations;
    }

    private synchronized void sleep(long seen, long limitNs) {
        long endNs = System.nanoTime() + limitNs;
        try {
            for (long leftNs = limitNs; iterations == seen && leftNs > 0; leftNs = endNs - System.nanoTime()) {
                wait(leftNs / NANOS_PER_MILLI, (int) (leftNs % NANOS_PER_MILLI));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the nodes", e);
        }
    }
}
