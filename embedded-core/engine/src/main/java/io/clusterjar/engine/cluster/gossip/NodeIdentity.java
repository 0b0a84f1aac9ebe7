package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.util.Bytes;

/**
 * A node's ID and IP address, pre-encoded as a gossip entry. Immutable, so that all nodes in a JVM can share one
 * instance: with 1,000 nodes, each packet reads or writes 100 of these.
 */
public final class NodeIdentity {

    private final String id;
    private final String ip;
    private final byte[] entry = new byte[BusCodec.GOSSIP_BYTES];

    /** Creates an identity. {@code ip} is empty if unknown. */
    public NodeIdentity(String id, String ip) {
        this.id = id;
        this.ip = ip;
        BusCodec.putIdentity(entry, id, ip);
    }

    public String id() {
        return id;
    }

    public String ip() {
        return ip;
    }

    boolean matches(String otherId, String otherIp) {
        return id.equals(otherId) && ip.equals(otherIp);
    }

    /** Returns the first eight bytes of an ID, which {@link NodeIdIndex} hashes. */
    static long idPrefix(byte[] bytes, int at) {
        return Bytes.longLe(bytes, at);
    }

    long idPrefix() {
        return idPrefix(entry, 0);
    }

    /** Returns true if the bytes at the given offset equal this ID. */
    boolean idEquals(byte[] bytes, int at) {
        for (int i = 0; i < BusCodec.ID_BYTES; i += Long.BYTES) {
            if (Bytes.longLe(entry, i) != Bytes.longLe(bytes, at + i)) {
                return false;
            }
        }
        return true;
    }

    /** Writes a gossip entry in which only the ID and IP address are set. */
    void writeTo(byte[] out, int at) {
        System.arraycopy(entry, 0, out, at, BusCodec.GOSSIP_BYTES);
    }
}
