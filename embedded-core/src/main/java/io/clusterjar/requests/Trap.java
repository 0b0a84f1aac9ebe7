package io.clusterjar.requests;

import java.util.concurrent.atomic.AtomicLong;

/**
 * A rule that counts matching requests and applies an action to a range of them. Thread-safe, because nodes on
 * different event loops can share a rule.
 */
public final class Trap {
    private final RequestFilter filter;
    private final long first;
    private final long last;
    private final Deed deed;
    private final Witness witness;
    private final AtomicLong matched = new AtomicLong();
    private final AtomicLong sprung = new AtomicLong();

    /** A listener for the requests that trigger a rule. */
    @FunctionalInterface
    public interface Witness {
        /** Called on the node's event loop before the action runs. */
        void sprung(Asked request);
    }

    /** Creates a rule for matches number {@code first} to {@code last} inclusive, counted from 1. */
    public Trap(RequestFilter filter, long first, long last, Deed deed, Witness witness) {
        this.filter = filter;
        this.first = first;
        this.last = last;
        this.deed = deed;
        this.witness = witness;
    }

    public Deed deed() {
        return deed;
    }

    public boolean concerns(String node) {
        return filter.concerns(node);
    }

    /** Counts the request if it matches, and returns true if {@link #deed} must be applied. */
    public boolean springs(Asked request) {
        if (!filter.meets(request)) {
            return false;
        }
        long nth = matched.incrementAndGet();
        if (nth < first || nth > last) {
            return false;
        }
        sprung.incrementAndGet();
        witness.sprung(request);
        return true;
    }

    public long matched() {
        return matched.get();
    }

    public long sprung() {
        return sprung.get();
    }
}
