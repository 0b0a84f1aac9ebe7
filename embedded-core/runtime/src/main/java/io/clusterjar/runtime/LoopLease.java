package io.clusterjar.runtime;

import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import org.jspecify.annotations.Nullable;

/**
 * Exclusive access to a loop's state. The loop's thread holds it except while it blocks in the selector. An in-process
 * caller can then take it and run on its own thread, which saves a thread handoff of about ten microseconds each way.
 */
final class LoopLease {
    private static final int FREE = 0;
    private static final int LOOP = 1;
    private static final int CALLER = 2;
    private static final int SPINS = 100;

    private final AtomicInteger holder = new AtomicInteger(LOOP);
    private volatile @Nullable Thread waiting;

    /** Acquires the lease for an in-process caller. Fails if the loop is awake or is waiting for the lease. */
    boolean tryEnter() {
        return waiting == null && holder.compareAndSet(FREE, CALLER);
    }

    boolean isHeldByCaller() {
        return holder.get() == CALLER;
    }

    /** Releases an in-process caller's lease. */
    void exit() {
        holder.set(FREE);
        Thread loop = waiting;
        if (loop != null) {
            LockSupport.unpark(loop);
        }
    }

    /** Releases the lease before the loop sleeps. */
    void release() {
        holder.set(FREE);
    }

    /** Reacquires the lease for the loop, waiting for any in-process caller to exit. */
    void acquire() {
        for (int i = 0; i < SPINS; i++) {
            if (holder.compareAndSet(FREE, LOOP)) {
                return;
            }
            Thread.onSpinWait();
        }
        waiting = Thread.currentThread();
        while (!holder.compareAndSet(FREE, LOOP)) {
            LockSupport.park(this);
        }
        waiting = null;
    }
}
