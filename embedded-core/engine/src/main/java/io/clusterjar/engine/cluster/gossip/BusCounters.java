package io.clusterjar.engine.cluster.gossip;

/** Counts of sent and received bus packets by type, for {@code CLUSTER INFO}. */
public final class BusCounters {
    private final long[] sent = new long[BusType.ALL.size()];
    private final long[] received = new long[BusType.ALL.size()];
    long bufferLimitExceeded;

    void countSent(BusType type) {
        sent[type.ordinal()]++;
    }

    void countReceived(int type) {
        if (type < received.length) {
            received[type]++;
        }
    }

    public long sent(BusType type) {
        return sent[type.ordinal()];
    }

    public long received(BusType type) {
        return received[type.ordinal()];
    }

    /** Returns the number of links closed for exceeding {@code cluster-link-sendbuf-limit}. */
    public long bufferLimitExceeded() {
        return bufferLimitExceeded;
    }
}
