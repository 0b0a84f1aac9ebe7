package io.clusterjar.check;

import java.time.Duration;
import java.util.Objects;

/**
 * An event that replaces a master's data: the promotion of a replica, or a restart of the master without data.
 *
 * @param atNs the time of the event on the history's clock
 * @param master the name of the replaced master
 * @param successor the name of the promoted replica, or of the master itself after an empty restart
 * @param offsetBytes the successor's replication offset; 0 after an empty restart
 * @param history the successor's replication ID before the promotion, or empty if unknown
 * @param pause how long the master was paused around the event, and thus unable to detect its isolation
 * @param isManual true for a manual failover, where the master may be healthy and the replica's data of any age
 * @since 0.1.0
 */
public record Succession(
        long atNs,
        String master,
        String successor,
        long offsetBytes,
        String history,
        Duration pause,
        boolean isManual) {
    /** Creates a succession. */
    public Succession {
        Objects.requireNonNull(history, "history");
        Objects.requireNonNull(master, "master");
        Objects.requireNonNull(pause, "pause");
        Objects.requireNonNull(successor, "successor");
    }

    /**
     * Creates the automatic promotion of a replica.
     *
     * @param atNs the time of the promotion
     * @param master the name of the replaced master
     * @param replica the name of the promoted replica
     * @param offsetBytes the replica's replication offset
     * @return the succession
     */
    public static Succession promotion(long atNs, String master, String replica, long offsetBytes) {
        Objects.requireNonNull(replica, "replica");
        return new Succession(atNs, master, replica, offsetBytes, "", Duration.ZERO, false);
    }

    /**
     * Creates the restart of a master without its data.
     *
     * @param atNs the time of the restart
     * @param master the name of the master
     * @return the succession
     */
    public static Succession emptyRestart(long atNs, String master) {
        return new Succession(atNs, master, master, 0, "", Duration.ZERO, false);
    }

    /**
     * Returns a copy with another pause duration.
     *
     * @param pause how long the master was paused around the event
     * @return the modified copy
     */
    public Succession withPause(Duration pause) {
        return new Succession(atNs, master, successor, offsetBytes, history, pause, isManual);
    }

    /**
     * Returns a copy with another replication ID.
     *
     * @param id the successor's replication ID before the promotion
     * @return the modified copy
     */
    public Succession withHistory(String id) {
        return new Succession(atNs, master, successor, offsetBytes, id, pause, isManual);
    }

    /**
     * {@return a copy that is marked as a manual failover, as by {@code CLUSTER FAILOVER}}
     *
     * @since 0.1.0
     */
    public Succession asManual() {
        return new Succession(atNs, master, successor, offsetBytes, history, pause, true);
    }

    /** {@return true if the master restarted without its data} */
    public boolean isEmptyRestart() {
        return master.equals(successor);
    }
}
