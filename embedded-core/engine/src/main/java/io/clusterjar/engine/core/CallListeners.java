package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.Denial;
import java.util.Arrays;

/** The {@link CallListener}s of one node, in registration order. Confined to the node's thread. */
public final class CallListeners {
    private CallListener[] listeners = {};

    CallListeners() {}

    public void add(CallListener listener) {
        listeners = Arrays.copyOf(listeners, listeners.length + 1);
        listeners[listeners.length - 1] = listener;
    }

    /** Reports an event to the latency monitor. */
    public void notifyLatencyEvent(String event, long spentNs) {
        for (CallListener listener : listeners) {
            listener.onLatencyEvent(event, spentNs);
        }
    }

    /** Reports an ACL denial. */
    public void notifyDenied(Connection client, Denial.Context context, Denial denial) {
        for (CallListener listener : listeners) {
            listener.onDenied(client, context, denial);
        }
    }

    /** Returns the array itself, which the caller must not modify. */
    CallListener[] all() {
        return listeners;
    }
}
