package io.clusterjar.engine.cluster.gossip;

/**
 * One entry of a ping's gossip section, which describes a third node ({@code clusterMsgDataGossip}).
 *
 * @param pingSentS the time of the sender's pending ping, in seconds
 * @param pongReceivedS the time of the last pong, in seconds
 * @param ip the IP address, or empty if unknown
 * @param flags bits of {@link NodeFlag}
 * @param tlsPort the TLS client port, or 0
 */
public record GossipEntry(
        String id, long pingSentS, long pongReceivedS, String ip, int port, int busPort, int flags, int tlsPort) {}
