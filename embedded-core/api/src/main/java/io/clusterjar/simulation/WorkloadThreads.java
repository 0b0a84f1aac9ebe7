package io.clusterjar.simulation;

import io.clusterjar.runtime.simthread.SimThread;
import io.clusterjar.runtime.simthread.SimThreads;
import java.util.ArrayDeque;

/** The simulated threads of one run. They must finish by themselves after the fault phase. */
final class WorkloadThreads {
    /** Minimum size before finished threads are pruned. A long run may start one thread per request. */
    private static final int MIN_PRUNE_SIZE = 64;

    private final SimThreads scheduler;
    /** All live threads, and finished ones that have not been pruned yet. */
    private final ArrayDeque<SimThread> threads = new ArrayDeque<>();

    private int pruneSize = MIN_PRUNE_SIZE;
    private boolean anyStarted;

    WorkloadThreads(SimThreads scheduler) {
        this.scheduler = scheduler;
    }

    SimThread start(String name, SimulatedThread.Body body) {
        SimThread thread = scheduler.start(name, body::run);
        anyStarted = true;
        if (threads.size() >= pruneSize) {
            threads.removeIf(SimThread::isDone);
            pruneSize = Math.max(MIN_PRUNE_SIZE, 2 * threads.size());
        }
        threads.add(thread);
        return thread;
    }

    /** Returns true if no thread is still running. */
    boolean areDone() {
        while (!threads.isEmpty() && threads.element().isDone()) {
            threads.remove();
        }
        return threads.isEmpty();
    }

    /** Returns true if at least one thread was started and all have finished. */
    boolean haveEnded() {
        return anyStarted && areDone();
    }

    /** Describes the live threads and where they are blocked. */
    String describeBlocked() {
        StringBuilder out = new StringBuilder();
        for (SimThread thread : threads) {
            if (!thread.isDone()) {
                out.append(out.isEmpty() ? "" : "; ")
                        .append("thread ")
                        .append(thread.name())
                        .append(" waits at ")
                        .append(thread.location())
                        .append(thread.reportedStack());
            }
        }
        return out.toString();
    }
}
