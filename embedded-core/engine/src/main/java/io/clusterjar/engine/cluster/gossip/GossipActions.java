package io.clusterjar.engine.cluster.gossip;

/** The actions that {@link Membership} requests. Called on the node's thread, in execution order. */
public interface GossipActions {
    /** Opens an outbound link. The outcome is reported to {@link Membership}. */
    BusLink connect(KnownNode node, String ip, int busPort, long nowMs);

    /** Writes {@code nodes.conf} immediately. */
    void saveConfig(boolean fsync);

    /** Starts replicating from {@code master}, whose address may have changed. */
    void replicate(KnownNode master);

    /** Deletes the keys of a slot that this node has lost. */
    void deleteKeysInSlot(int slot);

    /** Delivers a message from the bus to local subscribers. */
    void deliver(byte[] channel, byte[] message, boolean shard);

    /** Grants or denies a vote. Returns true if it was denied because the config epoch of the request is stale. */
    boolean onVoteRequest(KnownNode candidate, BusPacket request, long nowMs);

    void onVote(KnownNode voter, long voterEpoch);

    /** Handles a replica's request that this master pause for a manual failover. */
    void onManualFailoverStart(KnownNode replica, long nowMs);

    /** Handles the replication offset of a master that has paused for a manual failover. */
    void onPausedMasterOffset(long offset);

    /**
     * Handles this node's change to another master, after {@link #replicate}.
     *
     * @param unrelated true if the node's data and offset are unrelated to the new master's
     */
    void onMasterChanged(boolean unrelated);

    /** Handles a master's announcement of a greater config epoch. */
    void onNewConfigEpoch(long epoch);
}
