package io.clusterjar.simulation;

import io.clusterjar.runtime.strand.Strands;
import java.util.ArrayDeque;

/** The simulated threads of one run. They must finish by themselves after the fault phase. */
final class Threads {
    /** Minimum size before finished threads are pruned. A long run may start one thread per request. */
    private static final int LEAST_KEPT = 64;

    private final Strands strands;
    /** All live threads, and finished ones that have not been pruned yet. */
    private final ArrayDeque<SimulatedThread> kept = new ArrayDeque<>();

    private int mostKept = LEAST_KEPT;
    private boolean any;

    Threads(Strands strands) {
        this.strands = strands;
    }

    SimulatedThread start(String name, SimulatedThread.Body body) {
        SimulatedThread thread = SimulatedThread.start(strands, name, body);
        any = true;
        if (kept.size() >= mostKept) {
            kept.removeIf(SimulatedThread::isDone);
            mostKept = Math.max(LEAST_KEPT, 2 * kept.size());
        }
        kept.add(thread);
        return thread;
    }

    /** Returns true if no thread is still running. */
    boolean areDone() {
        while (!kept.isEmpty() && kept.element().isDone()) {
            kept.remove();
        }
        return kept.isEmpty();
    }

    /** Returns true if at least one thread was started and all have finished. */
    boolean haveEnded() {
        return any && areDone();
    }

    /** Describes the live threads and where they are blocked. */
    String waiting() {
        StringBuilder out = new StringBuilder();
        for (SimulatedThread thread : kept) {
            if (!thread.isDone()) {
                out.append(out.isEmpty() ? "" : "; ")
                        .append(thread)
                        .append(" waits at ")
                        .append(thread.place());
            }
        }
        return out.toString();
    }
}
