package io.clusterjar.engine.config;

import org.jspecify.annotations.Nullable;

/**
 * Passes the losses of queued events from an edge node to its machine, which is created after the node has started. It
 * outlives restarts of the node. Thread-safe.
 */
public final class LostEvents {
    /** Called on the node's event loop, so it must not block. */
    public interface Listener {
        /** Receives a loss. The cause begins a sentence, such as {@code A full resync}. */
        void onLost(long count, String cause);
    }

    private @Nullable Listener listener;
    private long earlyCount;
    private String earlyCause = "";

    /** Reports a loss, if the count is positive. */
    public synchronized void add(long count, String cause) {
        if (count > 0 && listener != null) {
            listener.onLost(count, cause);
        } else if (count > 0) {
            earlyCount += count;
            earlyCause = cause;
        }
    }

    /** Replaces the listener. The first one also gets the earlier losses, with the last cause. */
    public synchronized void setListener(Listener newListener) {
        listener = newListener;
        add(earlyCount, earlyCause);
        earlyCount = 0;
    }
}
