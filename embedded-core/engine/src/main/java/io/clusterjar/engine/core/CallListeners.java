package io.clusterjar.engine.core;

import io.clusterjar.engine.acl.Denial;
import java.util.ArrayList;
import java.util.List;

/** The {@link CallListener}s of one node, in registration order. Confined to the node's thread. */
public final class CallListeners {
    private final List<CallListener> registered = new ArrayList<>();
    private final List<CallListener> inactive = new ArrayList<>();
    /** The active listeners. The JIT inlines the calls of every request only if there are at most two. */
    private CallListener[] listeners = {};

    CallListeners() {}

    public void add(CallListener listener) {
        addInactive(listener);
        activate(listener);
    }

    /** Reserves a position for the listener of a rarely used feature. It gets no calls before {@link #activate}. */
    public void addInactive(CallListener listener) {
        registered.add(listener);
        inactive.add(listener);
    }

    /** Starts calling a registered listener. Does nothing if it is already active. */
    public void activate(CallListener listener) {
        if (inactive.remove(listener)) {
            List<CallListener> active = new ArrayList<>(registered);
            active.removeAll(inactive);
            listeners = active.toArray(new CallListener[0]);
        }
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
