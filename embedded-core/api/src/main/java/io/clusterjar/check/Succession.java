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
 * @param stoodStill how long the master was paused around the event, and thus unable to detect its isolation
 * @param byHand true for a manual failover, where the master may be healthy and the replica's data of any age
 * @since 0.1.0
 */
public record Succession(
        long atNs,
        String master,
        String successor,
        long offsetBytes,
        String history,
        Duration stoodStill,
        boolean byHand) {
    /** Creates a succession. */
    public Succession {
        Objects.requireNonNull(history, "history");
        Objects.requireNonNull(master, "master");
        Objects.requireNonNull(stoodStill, "stoodStill");
        Objects.requireNonNull(successor, "successor");
    }

    /**
     * Creates a succession that is not a manual failover.
     *
     * @param atNs the time of the event
     * @param master the name of the replaced master
     * @param successor the name of its successor
     * @param offsetBytes the successor's replication offset
     * @param history the successor's replication ID
     * @param stoodStill how long the master was paused
     * @deprecated Use {@link #promotion}, {@link #emptyRestart} or the canonical constructor.
     * @since 0.1.0
     */
    @Deprecated(since = "0.1.0")
    public Succession(
            long atNs, String master, String successor, long offsetBytes, String history, Duration stoodStill) {
        this(atNs, master, successor, offsetBytes, history, stoodStill, false);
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
        return new Succession(atNs, master, successor, offsetBytes, history, pause, byHand);
    }

    /**
     * Returns a copy with another replication ID.
     *
     * @param id the successor's replication ID before the promotion
     * @return the modified copy
     */
    public Succession withHistory(String id) {
        return new Succession(atNs, master, successor, offsetBytes, id, stoodStill, byHand);
    }

    /**
     * Same as {@link #asManual}.
     *
     * @return the modified copy
     * @deprecated Use {@link #asManual}.
     */
    @Deprecated(since = "0.1.0")
    public Succession orderedByHand() {
        return asManual();
    }

    /**
     * {@return a copy that is marked as a manual failover, as by {@code CLUSTER FAILOVER}}
     *
     * @since 0.1.0
     */
    public Succession asManual() {
        return new Succession(atNs, master, successor, offsetBytes, history, stoodStill, true);
    }

    /**
     * {@return how long the master was paused around the event} This is the component {@code stoodStill}.
     *
     * @since 0.1.0
     */
    public Duration pause() {
        return stoodStill;
    }

    /**
     * {@return true for a manual failover} This is the component {@code byHand}.
     *
     * @since 0.1.0
     */
    public boolean isManual() {
        return byHand;
    }

    /**
     * Same as {@link #pause}.
     *
     * @return the pause
     * @deprecated Use {@link #pause}.
     */
    @Deprecated(since = "0.1.0")
    @Override
    public Duration stoodStill() {
        return stoodStill;
    }

    /**
     * Same as {@link #isManual}.
     *
     * @return true for a manual failover
     * @deprecated Use {@link #isManual}.
     */
    @Deprecated(since = "0.1.0")
    @Override
    public boolean byHand() {
        return byHand;
    }

    /** {@return true if the master restarted without its data} */
    public boolean isEmptyRestart() {
        return master.equals(successor);
    }
}
