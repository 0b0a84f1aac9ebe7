package io.clusterjar.runtime.simthread;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An auto-reset event for blocking code in virtual time. Supports one waiter. Used only by the thread that has control.
 */
public final class Signal {
    private final SimThreads threads;
    private boolean raised;
    private @Nullable SimThread waiter;

    Signal(SimThreads threads) {
        this.threads = threads;
    }

    /** Wakes the current or the next waiter. */
    public void raise() {
        raised = true;
        if (waiter != null) {
            waiter.wake();
        }
    }

    /** Waits for the signal and resets it. Returns false on timeout. */
    public boolean await(Duration max) {
        return await(threads.untilNs(max));
    }

    boolean await(long untilNs) {
        SimThread thread = threads.current();
        if (thread == null) {
            threads.await(() -> raised, untilNs);
        } else if (!raised) {
            if (waiter != null) {
                throw new IllegalStateException(waiter + " is already waiting for this signal");
            }
            waiter = thread;
            try {
                thread.park(untilNs);
            } finally {
                waiter = null;
            }
        }
        boolean was = raised;
        raised = false;
        return was;
    }
}
