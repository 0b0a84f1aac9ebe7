package io.clusterjar.engine.cluster.migration;

/** The phases of an atomic migration, in order, with the state names that each dialect reports. */
public enum Phase {
    /** The nodes are connecting. */
    HANDSHAKE("send-bulk-and-stream", "handshake-reply", "reading-establish-response", "receiving-snapshot"),
    /** The source is copying the existing keys. */
    SNAPSHOT("send-bulk-and-stream", "accumulate-buffer", "snapshotting", "receiving-snapshot"),
    /** The source is copying the keys that have changed. */
    STREAMING("send-bulk-and-stream", "wait-stream-eof", "replicating", "waiting-for-paused"),
    /** The source has paused writes. */
    PAUSED("send-bulk-and-stream", "wait-stream-eof", "failover-paused", "failover-requested"),
    /** The source has allowed the target to claim the slots, and does not know the outcome yet. */
    GRANTED("send-bulk-and-stream", "wait-stream-eof", "failover-granted", "failover-requested"),
    SUCCEEDED("completed", "completed", "success", "success"),
    FAILED("failed", "failed", "failed", "failed"),
    CANCELLED("canceled", "canceled", "cancelled", "cancelled");

    private final String redisSource;
    private final String redisTarget;
    private final String valkeySource;
    private final String valkeyTarget;

    Phase(String redisSource, String redisTarget, String valkeySource, String valkeyTarget) {
        this.redisSource = redisSource;
        this.redisTarget = redisTarget;
        this.valkeySource = valkeySource;
        this.valkeyTarget = valkeyTarget;
    }

    public boolean isFinal() {
        return compareTo(SUCCEEDED) >= 0;
    }

    String redisName(boolean source) {
        return source ? redisSource : redisTarget;
    }

    String valkeyName(boolean source) {
        return source ? valkeySource : valkeyTarget;
    }
}
