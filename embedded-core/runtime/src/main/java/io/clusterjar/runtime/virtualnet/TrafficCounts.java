package io.clusterjar.runtime.virtualnet;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Sums the message counters of pipes per link. The counts of closed pipes are kept only after the first read, so a
 * network without observers retains nothing. Guarded by the network's list of watchers.
 */
public final class TrafficCounts {
    /** The number of links whose closed connections are remembered. Further links count only their open ones. */
    static final int MAX_CLOSED_LINKS = 65_536;

    /** The messages that a link has delivered, and those that a fault has held or dropped. */
    public record Count(long delivered, long blocked) {
        private Count plus(Count other) {
            return new Count(delivered + other.delivered, blocked + other.blocked);
        }
    }

    private final Map<LinkId, Count> closed = new HashMap<>();
    private boolean observed;

    TrafficCounts() {}

    void onClosed(LinkWatcher watcher) {
        if (observed && (closed.size() < MAX_CLOSED_LINKS || closed.containsKey(watcher.link()))) {
            add(closed, watcher);
        }
    }

    /** Returns the links that have carried or blocked a message, in no particular order. Called at a safepoint. */
    Map<LinkId, Count> read(List<LinkWatcher> open) {
        observed = true;
        Map<LinkId, Count> all = new HashMap<>(closed);
        open.forEach(watcher -> add(all, watcher));
        return all;
    }

    private static void add(Map<LinkId, Count> counts, LinkWatcher watcher) {
        if (watcher instanceof Pipe pipe && (pipe.deliveredMessages > 0 || pipe.blockedMessages > 0)) {
            counts.merge(pipe.link(), new Count(pipe.deliveredMessages, pipe.blockedMessages), Count::plus);
        }
    }
}
