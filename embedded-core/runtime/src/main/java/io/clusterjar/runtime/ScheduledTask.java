package io.clusterjar.runtime;

import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.runtime.virtualnet.SkipPolicy;
import org.jspecify.annotations.Nullable;

/** A task with a deadline in a {@link TimerHeap}. */
final class ScheduledTask implements Timers.Timer {
    static final int NOT_QUEUED = -1;
    /** The index of a timer that waits in the queue of ticks instead of the heap. */
    static final int IN_TICKS = -2;

    final TimerHeap heap;
    final Runnable task;
    /** The owning node, or null for a timer of the network or runtime. */
    final @Nullable NodeHost host;

    final SkipPolicy policy;
    /** The deadline in the host's own monotonic time. */
    long localNs;

    long atNs;
    long sequence;
    int index = NOT_QUEUED;

    ScheduledTask(TimerHeap heap, @Nullable NodeHost host, long localNs, long atNs, SkipPolicy policy, Runnable task) {
        this.policy = policy;
        this.heap = heap;
        this.host = host;
        this.localNs = localNs;
        this.atNs = atNs;
        this.task = task;
    }

    @Override
    public void cancel() {
        heap.remove(this);
    }

    /** Moves the deadline by a skip of {@code durationNs} of base time. */
    void postpone(long durationNs) {
        if (host == null) {
            atNs += durationNs;
        } else {
            localNs += host.clock().wholeMs(durationNs) * 1_000_000;
            atNs = host.clock().baseNs(localNs);
        }
    }

    /** Moves a node's heartbeat timer by exactly {@code durationNs} of base time, so that ticks keep their order. */
    void onStalled(long durationNs) {
        if (host != null && isHeartbeat()) {
            atNs += durationNs;
            localNs = host.clock().localNs(atNs);
        }
    }

    /** Returns true for a timer of {@link Timers#heartbeat()}. */
    boolean isHeartbeat() {
        return host != null && policy == SkipPolicy.POSTPONE;
    }

    void run() {
        if (host == null) {
            task.run();
        } else {
            host.deliver(task);
        }
    }

    boolean isBefore(ScheduledTask other) {
        return atNs < other.atNs || atNs == other.atNs && sequence < other.sequence;
    }
}
