package io.clusterjar.engine.recording;

/**
 * The spread of a {@code CLUSTER FAILOVER TAKEOVER} among the masters of the other shards. Once all of them know the
 * successor, the old master either learns of it from them or is in a minority. Thread-safe.
 */
public final class Takeover {
    final String successorId;
    private int unawareMasters;
    private long knownNs = Long.MAX_VALUE;

    Takeover(String successorId, int otherMasters) {
        this.successorId = successorId;
        unawareMasters = otherMasters;
    }

    synchronized void onNoticed(long nowNs) {
        if (--unawareMasters == 0) {
            knownNs = nowNs;
        }
    }

    /** Returns when the last master learned of the successor, or {@link Long#MAX_VALUE}. */
    public synchronized long knownNs() {
        return knownNs;
    }
}
