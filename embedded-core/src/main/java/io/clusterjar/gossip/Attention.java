package io.clusterjar.gossip;

import java.util.Arrays;
import java.util.List;

/**
 * The time at which the cluster cron must next check each node. The cron runs ten times a second, and in a large
 * cluster few nodes need work, so scanning an array of deadlines is much cheaper than visiting every node.
 */
final class Attention {
    private static final long NEVER = Long.MAX_VALUE;
    private static final long NOW = Long.MIN_VALUE;

    private List<KnownNode> nodes = List.of();
    private long[] dueMs = {};
    private long nodeTimeoutMs;
    private long roundMs;

    /** Schedules {@code node} for the next cron run, ahead of its deadline. */
    void look(Contact node) {
        if (node.place() < nodes.size() && nodes.get(node.place()) == node) {
            dueMs[node.place()] = NOW;
        }
    }

    /** Starts a cron run. All nodes are due if the node list or the timeout has changed, or the clock went back. */
    void begin(List<KnownNode> present, long timeoutMs, long nowMs, boolean overAll) {
        if (present != nodes || timeoutMs != nodeTimeoutMs || nowMs < roundMs || overAll) {
            nodeTimeoutMs = timeoutMs;
            if (present != nodes) {
                number(present);
            }
            Arrays.fill(dueMs, NOW);
        }
        roundMs = nowMs;
    }

    private void number(List<KnownNode> present) {
        nodes = present;
        if (dueMs.length != present.size()) {
            dueMs = new long[present.size()];
        }
        for (int i = 0; i < present.size(); i++) {
            present.get(i).place(i);
        }
    }

    /** Returns the index of the first due node at or after {@code index}, or -1. */
    int next(int place) {
        for (int i = place; i < dueMs.length; i++) {
            if (dueMs[i] <= roundMs) {
                return i;
            }
        }
        return -1;
    }

    KnownNode node(int place) {
        return nodes.get(place);
    }

    /** Computes the next deadline of a node that has just been checked. */
    void settle(int place) {
        KnownNode node = nodes.get(place);
        if (node.isMyself()) {
            dueMs[place] = NEVER;
        } else if (node.link() == null || node.is(NodeFlag.NOADDR | NodeFlag.HANDSHAKE | NodeFlag.PFAIL)) {
            dueMs[place] = NOW;
        } else if (node.pingSentMs() == 0) {
            dueMs[place] = node.pongReceivedMs() + nodeTimeoutMs / 2;
        } else {
            long stuckMs = node.pingSentMs() + nodeTimeoutMs / 2;
            dueMs[place] = stuckMs > roundMs ? stuckMs : NOW;
        }
    }
}
