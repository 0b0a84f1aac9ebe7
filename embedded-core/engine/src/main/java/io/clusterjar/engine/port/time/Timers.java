package io.clusterjar.engine.port.time;

import org.jspecify.annotations.Nullable;

/** Schedules tasks on the node's thread. Tasks run in deadline order, and in scheduling order for equal deadlines. */
public interface Timers {
    /**
     * Runs {@code task} once after a delay in monotonic time.
     *
     * @param delayMs 0 or more; 0 means the next event-loop iteration, never within this call
     */
    Timer after(long delayMs, Runnable task);

    /** Returns the processor on which the tasks run; by default one in virtual time. */
    default Processor processor() {
        return new VirtualProcessor(this);
    }

    /**
     * Returns timers whose delays are in {@link Clock#heartbeat() heartbeat time}. A skip of idle time postpones them,
     * whereas it ends before the next ordinary timer. A stall of the JVM also postpones them.
     */
    default Timers heartbeat() {
        return this;
    }

    /**
     * Lets clock advances skip idle time as far as {@code part} permits, until the node stops. A node may register
     * several parts. A running node that has registered none prevents all skips.
     */
    default void allowSkipping(Skippable part) {
        // Timers without a runtime never skip, so they have no use for the part.
    }

    /** Cancels a timer, if there is one. */
    static void cancel(@Nullable Timer timer) {
        if (timer != null) {
            timer.cancel();
        }
    }

    /** A handle to a scheduled task. */
    interface Timer {
        /** Cancels the task. Has no effect if it has already run or been cancelled. */
        void cancel();
    }
}
