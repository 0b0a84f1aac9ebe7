package io.clusterjar.engine.cluster.gossip;

/** Node flag bits, with their values on the wire. */
public final class NodeFlag {
    public static final int MASTER = 1;
    public static final int REPLICA = 2;
    /** Unreachable from this node. */
    public static final int PFAIL = 4;
    /** Unreachable according to a majority of masters. */
    public static final int FAIL = 8;

    public static final int MYSELF = 16;
    /** The real ID is not known yet. */
    public static final int HANDSHAKE = 32;
    /** The address is unknown. */
    public static final int NOADDR = 64;
    /** The first packet to this node must be a MEET. */
    public static final int MEET = 128;
    /** A master that is eligible as a target of replica migration. */
    public static final int MIGRATE_TO = 256;
    /** A replica that never starts an automatic failover. */
    public static final int NOFAILOVER = 512;
    /** Supports ping extensions. */
    public static final int EXTENSIONS = 1024;
    /** A Valkey 9 replica that has marked its master as FAIL. */
    public static final int MASTER_FAILED = 8192;

    private NodeFlag() {}

    /** Formats flags as in {@code CLUSTER NODES}. */
    public static String describe(int flags) {
        StringBuilder text = new StringBuilder(24);
        add(text, flags, MYSELF, "myself");
        add(text, flags, MASTER, "master");
        add(text, flags, REPLICA, "slave");
        add(text, flags, PFAIL, "fail?");
        add(text, flags, FAIL, "fail");
        add(text, flags, HANDSHAKE, "handshake");
        add(text, flags, NOADDR, "noaddr");
        add(text, flags, NOFAILOVER, "nofailover");
        return text.length() == 0 ? "noflags" : text.toString();
    }

    private static void add(StringBuilder text, int flags, int flag, String name) {
        if ((flags & flag) != 0) {
            if (text.length() > 0) {
                text.append(',');
            }
            text.append(name);
        }
    }
}
