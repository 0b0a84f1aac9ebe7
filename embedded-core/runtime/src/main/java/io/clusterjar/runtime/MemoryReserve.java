package io.clusterjar.runtime;

import java.lang.ref.SoftReference;
import java.util.concurrent.locks.LockSupport;

/**
 * A softly referenced block that a loop checks before each task, so that heap exhaustion is detected before any state
 * has changed. The JVM clears it before it throws {@link OutOfMemoryError}, so its presence cheaply proves that memory
 * is available. Confined to the thread that runs the loop.
 */
final class MemoryReserve {
    /** More than most iterations allocate, but small enough to fit in one G1 region of the minimum size. */
    private static final int BYTES = 1024 * 1024 - 16;

    private static final long BACKOFF_NS = 10_000_000;

    /** Limits the total wait to one second. */
    private static final int MAX_BACKOFFS = 100;

    private SoftReference<byte[]> block = new SoftReference<>(new byte[BYTES]);

    /** Pauses briefly, so that other threads can free memory. */
    static void backOff() {
        backOff(BACKOFF_NS);
    }

    /** Runs the back-off once while memory is available, because its first execution allocates. */
    static void warmUp() {
        backOff(0);
    }

    private static void backOff(long durationNs) {
        LockSupport.parkNanos(durationNs);
    }

    /** Waits up to a second, and returns true if a reserve can be allocated. */
    static boolean awaitAvailable() {
        for (int i = 0; i < MAX_BACKOFFS; i++) {
            if (canAllocate()) {
                return true;
            }
            backOff();
        }
        return false;
    }

    private static boolean canAllocate() {
        try {
            return new MemoryReserve().isAvailable();
        } catch (OutOfMemoryError _) {
            return false;
        }
    }

    /** Returns true if the reserve is present or can be reallocated. */
    boolean isAvailable() {
        return block.get() != null || tryReallocate();
    }

    private boolean tryReallocate() {
        try {
            block = new SoftReference<>(new byte[BYTES]);
            return true;
        } catch (OutOfMemoryError _) {
            return false;
        }
    }
}
