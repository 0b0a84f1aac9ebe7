package io.clusterjar.engine.site.slots;

import io.clusterjar.engine.core.Engine;

/** Slows an import down to the pace of the replicas, whose unsent stream would otherwise be a second copy on the heap. */
public final class ImportPace {
    private static final int MAX_UNSENT_BYTES = 4 << 20;
    /** The longest delay of one step, so that its request does not time out while a replica is frozen. */
    private static final long MAX_DELAY_MS = 1000;

    private static final long POLL_MS = 5;

    private ImportPace() {}

    /** Runs a step after the current command. */
    public static void schedule(Engine engine, Runnable step) {
        schedule(engine, step, engine.env().monotonicMs() + MAX_DELAY_MS);
    }

    private static void schedule(Engine engine, Runnable step, long deadlineMs) {
        if (engine.usedMemory().replicaOutputBytes() > MAX_UNSENT_BYTES
                && engine.env().monotonicMs() < deadlineMs) {
            engine.env().timers().after(POLL_MS, () -> schedule(engine, step, deadlineMs));
        } else {
            engine.env().timers().after(0, step);
        }
    }
}
