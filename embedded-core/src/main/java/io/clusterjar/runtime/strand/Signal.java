package io.clusterjar.runtime.strand;

import java.time.Duration;
import org.jspecify.annotations.Nullable;

/**
 * An auto-reset event for blocking code in virtual time. Supports one waiter. Used only by the thread that has control.
 */
public final class Signal {
    private final Strands strands;
    private boolean raised;
    private @Nullable Strand waiting;

    Signal(Strands strands) {
        this.strands = strands;
    }

    /** Wakes the current or the next waiter. */
    public void raise() {
        raised = true;
        if (waiting != null) {
            waiting.wake();
        }
    }

    /** Waits for the signal and resets it. */
    public void await() {
        await(Strand.NEVER);
    }

    /** Waits for the signal and resets it. Returns false on timeout. */
    public boolean await(Duration max) {
        return await(strands.untilNs(max));
    }

    boolean await(long untilNs) {
        Strand strand = strands.current();
        if (strand == null) {
            strands.await(() -> raised, untilNs);
        } else if (!raised) {
            if (waiting != null) {
                throw new IllegalStateException(waiting + " is already waiting for this signal");
            }
            waiting = strand;
            try {
                strand.park(untilNs);
            } finally {
                waiting = null;
            }
        }
        boolean was = raised;
        raised = false;
        return was;
    }
}
