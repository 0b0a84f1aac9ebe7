package io.clusterjar.engine.cluster.gossip;

/**
 * The gossip state's part in skipping idle time. A skip moves forward the timestamps that pings keep recent. Older ones
 * belong to unreachable nodes and have passed every timeout, so they stay and still show when the node was last seen.
 */
public final class GossipSkipping {
    /** Covers the interval between pings if the node timeout is very short. */
    private static final long LIVE_MARGIN_MS = 2000;

    private GossipSkipping() {}

    /** Returns the age beyond which a timestamp affects no decision. A failure report lasts two node timeouts. */
    public static long maxLiveAgeMs(long nodeTimeoutMs) {
        return 2 * nodeTimeoutMs + LIVE_MARGIN_MS;
    }

    /** Returns true during a handshake, and while a forgotten node may return when its blacklist entry expires. */
    public static boolean isChangingMembers(ClusterState state, long nowMs) {
        for (KnownNode node : state.nodes()) {
            if (node.inHandshake()) {
                return true;
            }
        }
        return state.blacklist().hasEntries(nowMs);
    }

    /** Returns true if the clock was set back and has not reached a ping or pong time yet, which delays a timeout. */
    public static boolean hasFutureTimestamps(ClusterState state, long nowMs) {
        for (KnownNode node : state.nodes()) {
            if (Math.max(node.pingSentMs(), node.pongReceivedMs()) > nowMs + LIVE_MARGIN_MS) {
                return true;
            }
        }
        return false;
    }

    /** Returns a hash of the topology, the epochs and the suspicions. */
    public static long stateVersion(ClusterState state) {
        long version = (state.changeCount() * 31 + state.currentEpoch()) * 31 + (state.ok() ? 1 : 0);
        for (KnownNode node : state.nodes()) {
            version = version * 31 + node.flags();
        }
        return version;
    }

    /** Updates the timestamps after a skip that ended at {@code nowMs}. */
    public static void onSkipped(ClusterState state, long nodeTimeoutMs, long nowMs, long skippedMs) {
        long liveSinceMs = nowMs - skippedMs - maxLiveAgeMs(nodeTimeoutMs);
        for (KnownNode node : state.nodes()) {
            node.onPingsSkipped(liveSinceMs, skippedMs);
        }
    }
}
