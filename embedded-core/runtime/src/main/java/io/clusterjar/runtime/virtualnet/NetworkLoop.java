package io.clusterjar.runtime.virtualnet;

/**
 * The network's view of an event loop: a single thread with a clock, timers and a buffer pool. Methods are called on
 * that loop.
 */
public interface NetworkLoop {
    /** Returns the base time of the current iteration. */
    long nowNs();

    /** Runs {@code task} on this loop at base time {@code atNs}. */
    Deadline schedule(long atNs, Runnable task);

    /** Runs {@code task} in the next iteration of {@code receiver}, after all tasks submitted earlier. */
    void submit(NetworkLoop receiver, Runnable task);

    /** Returns a buffer of at least {@code minimumBytes}. */
    byte[] buffer(int minimumBytes);

    /** Returns an unreferenced buffer to the pool. */
    void recycle(byte[] buffer);

    /** Waits briefly for free heap after an allocation has failed in the middle of an operation. */
    default void awaitMemory() {}

    /** Adds delivered bytes to the trace hash, which is used to verify determinism. */
    default void trace(byte[] bytes, int lengthBytes) {}

    /** A handle to a scheduled task. */
    interface Deadline {
        void cancel();
    }
}
