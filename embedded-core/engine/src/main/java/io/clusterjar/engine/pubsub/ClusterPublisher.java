package io.clusterjar.engine.pubsub;

/** The transport for pub/sub messages over the cluster bus. */
public interface ClusterPublisher {
    /** Sends a {@code PUBLISH} message to every linked node. */
    void broadcast(byte[] channel, byte[] message);

    /** Sends an {@code SPUBLISH} message to the other nodes of this shard. */
    void broadcastToShard(byte[] channel, byte[] message);
}
