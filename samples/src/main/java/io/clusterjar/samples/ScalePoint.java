package io.clusterjar.samples;

import java.time.Duration;

/**
 * The measurements for one cluster size, and their theoretical bounds.
 *
 * @param nodes number of nodes, half of them masters
 * @param messagesPerSecond bus packets that an idle node sends per second
 * @param detection time from a master's crash until another master marks it as FAIL
 * @param failover time from the crash until a replica owns the slots
 * @param convergence time from healing a partition until all nodes agree
 */
record ScalePoint(int nodes, double messagesPerSecond, Duration detection, Duration failover, Duration convergence) {
    /** {@code cluster-node-timeout}, Redis' default. */
    static final Duration NODE_TIMEOUT = Duration.ofSeconds(15);

    private static final int HEADER_BYTES = 2256;
    private static final int GOSSIP_BYTES = 104;
    private static final int SHARD_EXTENSION_BYTES = 48;
    private static final int MIN_GOSSIP = 3;
    private static final int GOSSIP_SHARE = 10;
    /** 500ms plus up to 500ms of jitter. A master's only replica has no rank delay. */
    private static final Duration ELECTION_DELAY = Duration.ofSeconds(1);

    /**
     * Returns the upper bound on PING and PONG packets. A node sends one PING per second, pings every peer whose last
     * PONG is older than half the node timeout, and replies to every PING. Gossip refreshes PONG times, so large
     * clusters send fewer.
     */
    double maxMessagesPerSecond() {
        double halfTimeoutSeconds = NODE_TIMEOUT.toMillis() / 2000.0;
        return 2 * Math.max(1, (nodes - 1) / halfTimeoutSeconds);
    }

    /** Returns the size of a PING: header, gossip about a tenth of the nodes (at least three), and shard ID. */
    int packetBytes() {
        int entries = Math.min(nodes - 2, Math.max(MIN_GOSSIP, nodes / GOSSIP_SHARE));
        return HEADER_BYTES + entries * GOSSIP_BYTES + SHARD_EXTENSION_BYTES;
    }

    double kilobytesPerSecond() {
        return messagesPerSecond * packetBytes() / 1000;
    }

    /** Returns the detection bound: half a node timeout to send a PING, one to time out, and half to gossip. */
    static Duration maxDetection() {
        return NODE_TIMEOUT.multipliedBy(2);
    }

    /** Returns the failover bound: detection plus the election delay. */
    static Duration maxFailover() {
        return maxDetection().plus(ELECTION_DELAY);
    }
}
