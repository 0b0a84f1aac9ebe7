package io.clusterjar.runtime;

import java.lang.ref.SoftReference;
import java.util.concurrent.locks.LockSupport;

/**
 * A softly referenced block that a loop checks before each task, so that heap exhaustion is detected before any state
 * has changed. The JVM clears it before it throws {@link OutOfMemoryError}, so its presence cheaply proves that memory
 * is available. Confined to the thread that runs the loop.
 */
final class Reserve {
    /** More than most iterations allocate, but small enough to fit in one G1 region of the minimum size. */
    private static final int BYTES = 1024 * 1024 - 16;

    private static final long REST_NS = 10_000_000;

    /** Limits the total wait to one second. */
    private static final int MAX_RESTS = 100;

    private SoftReference<byte[]> kept = new SoftReference<>(new byte[BYTES]);

    /** Pauses briefly, so that other threads can free memory. */
    static void rest() {
        rest(REST_NS);
    }

    /** Runs the back-off once while memory is available, because its first execution allocates. */
    static void rehearse() {
        rest(0);
    }

    private static void rest(long durationNs) {
        LockSupport.parkNanos(durationNs);
    }

    /** Waits up to a second, and returns true if a reserve can be allocated. */
    static boolean comesBack() {
        for (int i = 0; i < MAX_RESTS; i++) {
            if (isToBeHad()) {
                return true;
            }
            rest();
        }
        return false;
    }

    private static boolean isToBeHad() {
        try {
            return new Reserve().isThere();
        } catch (OutOfMemoryError e) {
            return false;
        }
    }

    /** Returns true if the reserve is present or can be reallocated. */
    boolean isThere() {
        return kept.get() != null || isHadAgain();
    }

    private boolean isHadAgain() {
        try {
            kept = new SoftReference<>(new byte[BYTES]);
            return true;
        } catch (OutOfMemoryError e) {
            return false;
        }
    }
}
