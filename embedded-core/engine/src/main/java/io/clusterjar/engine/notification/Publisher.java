package io.clusterjar.engine.notification;

/** The destination of keyspace notifications. */
@FunctionalInterface
public interface Publisher {
    /**
     * Delivers a message to this node's subscribers of the channel and of matching patterns.
     *
     * @return the number of receivers
     */
    int publish(byte[] channel, byte[] message);
}
