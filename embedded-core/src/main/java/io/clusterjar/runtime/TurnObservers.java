package io.clusterjar.runtime;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Wakes those who wait for something to change, after each turn that did something. Costs a read when nobody waits.
 * Loops come past here at every turn, so it waits by monitors, which need no memory of the heap.
 */
final class TurnObservers {
    /** A world in which nothing happens is looked at again after this time all the same. */
    private static final long LOOK_AGAIN_NS = TimeUnit.MILLISECONDS.toNanos(100);

    private static final long NANOS_PER_MILLI = 1_000_000;

    private final AtomicInteger waiting = new AtomicInteger();
    private long turns;

    /** Whether the thread does not hold its lock. */
    boolean isFree() {
        return !Thread.holdsLock(this);
    }

    /** A loop's turn ended. */
    void turned() {
        if (waiting.get() > 0) {
            wakeAll();
        }
    }

    private synchronized void wakeAll() {
        turns++;
        notifyAll();
    }

    /** Waits until {@code condition} holds; whether it did before real time {@code endNs}. */
    boolean await(BooleanSupplier condition, long endNs) {
        waiting.incrementAndGet();
        try {
            while (true) {
                long seen = turns();
                if (condition.getAsBoolean()) {
                    return true;
                }
                long leftNs = endNs - System.nanoTime();
                if (leftNs <= 0) {
                    return false;
                }
                sleep(seen, Math.min(leftNs, LOOK_AGAIN_NS));
            }
        } finally {
            waiting.decrementAndGet();
        }
    }

    private synchronized long turns() {
        return turns;
    }

    private synchronized void sleep(long seen, long limitNs) {
        long endNs = System.nanoTime() + limitNs;
        try {
            for (long leftNs = limitNs; turns == seen && leftNs > 0; leftNs = endNs - System.nanoTime()) {
                wait(leftNs / NANOS_PER_MILLI, (int) (leftNs % NANOS_PER_MILLI));
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IllegalStateException("Interrupted while waiting for the nodes", e);
        }
    }
}
