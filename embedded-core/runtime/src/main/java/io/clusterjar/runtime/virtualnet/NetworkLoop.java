package io.clusterjar.runtime.virtualnet;

import io.clusterjar.engine.port.time.Timers;

/**
 * The network's view of an event loop: a single thread with a clock, timers and a buffer pool. Methods are called on
 * that loop.
 */
public interface NetworkLoop {
    /** Returns the network's time in the current iteration: base time minus {@link #skippedNs}. */
    long nowNs();

    /** Returns the idle time that clock advances have skipped, during which the network's time was paused. */
    long skippedNs();

    /** Runs {@code task} on this loop at {@code atNs} of the network's time. A skip of idle time postpones it. */
    default Timers.Timer schedule(long atNs, Runnable task) {
        return schedule(atNs, SkipPolicy.POSTPONE, task);
    }

    /** Runs {@code task} on this loop after {@code atNs - nowNs()}. */
    Timers.Timer schedule(long atNs, SkipPolicy policy, Runnable task);

    /** Runs {@code task} in the next iteration of {@code receiver}, after all tasks submitted earlier. */
    void submit(NetworkLoop receiver, Runnable task);

    /** Like {@link #submit}, for data of a replication link. In real time it overtakes other tasks and requests. */
    void submitReplication(NetworkLoop receiver, Runnable segment);

    /** Returns a buffer of at least {@code minimumBytes}. */
    byte[] buffer(int minimumBytes);

    /** Returns an unreferenced buffer to the pool. */
    void recycle(byte[] buffer);

    /** Waits briefly for free heap after an allocation has failed in the middle of an operation. */
    default void awaitMemory() {}

    /** Adds delivered bytes to the trace hash, which is used to verify determinism. */
    default void trace(byte[] bytes, int lengthBytes) {}
}
