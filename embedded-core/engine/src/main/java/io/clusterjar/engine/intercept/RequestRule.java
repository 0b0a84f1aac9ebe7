package io.clusterjar.engine.intercept;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A rule that counts matching requests and applies an action to a range of them. Thread-safe, because nodes on
 * different event loops can share a rule.
 */
public final class RequestRule {
    private final RequestFilter filter;
    private final long first;
    private final long last;
    private final RequestAction action;
    private final TriggerListener listener;
    private final AtomicLong matched = new AtomicLong();
    private final AtomicLong triggered = new AtomicLong();

    /** A listener for the requests that trigger a rule. */
    @FunctionalInterface
    public interface TriggerListener {
        /** Called on the node's event loop before the action runs. */
        void onTrigger(RequestView request);
    }

    /** Creates a rule for matches number {@code first} to {@code last} inclusive, counted from 1. */
    public RequestRule(RequestFilter filter, long first, long last, RequestAction action, TriggerListener listener) {
        this.filter = filter;
        this.first = first;
        this.last = last;
        this.action = action;
        this.listener = listener;
    }

    public RequestFilter filter() {
        return filter;
    }

    public RequestAction action() {
        return action;
    }

    public boolean appliesTo(String node) {
        return filter.appliesTo(node);
    }

    /** Counts the request if it matches, and returns true if {@link #action} must be applied. */
    public boolean trigger(RequestView request) {
        if (!filter.matches(request)) {
            return false;
        }
        long nth = matched.incrementAndGet();
        if (nth < first || nth > last) {
            return false;
        }
        triggered.incrementAndGet();
        listener.onTrigger(request);
        return true;
    }

    public long matched() {
        return matched.get();
    }

    public long triggered() {
        return triggered.get();
    }
}
