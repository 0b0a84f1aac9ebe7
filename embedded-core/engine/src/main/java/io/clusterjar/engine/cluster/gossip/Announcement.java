package io.clusterjar.engine.cluster.gossip;

/**
 * The settings that a node announces to its peers in addition to its address.
 *
 * @param hostname {@code cluster-announce-hostname}, or empty
 * @param nodename {@code cluster-announce-human-nodename}, or empty
 * @param noFailover {@code cluster-replica-no-failover}
 */
public record Announcement(String hostname, String nodename, boolean noFailover, ClientDetails details) {
    /** The announcement of a node with default settings. */
    public static final Announcement NONE = new Announcement("", "", false, ClientDetails.NONE);

    /** Drops a node name that peers would ignore in a bus packet. */
    public Announcement {
        nodename = NodeIds.isSafeText(nodename) ? nodename : "";
    }

    /** Updates {@code node} as a ping from it would. */
    public void applyTo(KnownNode node) {
        node.setNames(hostname, nodename);
        node.setNoFailover(noFailover);
    }
}
