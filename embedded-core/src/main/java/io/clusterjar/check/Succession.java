package io.clusterjar.check;

import java.time.Duration;
import java.util.Objects;

/**
 * That a node's data gave way to another's, at a time on the clock of the history: a replica was promoted in a master's
 * place, or a master came back without its data before anybody replaced it.
 *
 * @param atNs when
 * @param master the master that was replaced
 * @param successor who stands in its place: a replica, or the same node when it came back empty
 * @param offsetBytes how far the successor's data were; 0 when they were gone
 * @param history the replication id of the successor's data, before it branched; empty when it is not known
 * @param stoodStill for how long the master's process was paused about that time: time in which it could not find out
 *     that it was alone
 * @param byHand whether an operator ordered it: then the master may have been well, and the replica's data of any age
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
    /** Checks that nothing is missing. */
    public Succession {
        Objects.requireNonNull(history, "history");
        Objects.requireNonNull(master, "master");
        Objects.requireNonNull(stoodStill, "stoodStill");
        Objects.requireNonNull(successor, "successor");
    }

    /**
     * Creates a succession that no operator ordered.
     *
     * @deprecated Use {@link #promotion}, {@link #emptyRestart} or the canonical constructor.
     * @since 0.1.0
     */
    @Deprecated(since = "0.1.0")
    public Succession(
            long atNs, String master, String successor, long offsetBytes, String history, Duration stoodStill) {
        this(atNs, master, successor, offsetBytes, history, stoodStill, false);
    }

    /** A replica was promoted. */
    public static Succession promotion(long atNs, String master, String replica, long offsetBytes) {
        Objects.requireNonNull(master, "master");
        Objects.requireNonNull(replica, "replica");
        return new Succession(atNs, master, replica, offsetBytes, "", Duration.ZERO, false);
    }

    /** A master came back without its data. */
    public static Succession emptyRestart(long atNs, String master) {
        Objects.requireNonNull(master, "master");
        return new Succession(atNs, master, master, 0, "", Duration.ZERO, false);
    }

    /** The same, where the master's process was paused for so long about that time. */
    public Succession withPause(Duration pause) {
        return new Succession(atNs, master, successor, offsetBytes, history, pause, byHand);
    }

    /** The same, where the successor's data were of this history. */
    public Succession withHistory(String id) {
        return new Succession(atNs, master, successor, offsetBytes, id, stoodStill, byHand);
    }

    /** The same, ordered by an operator, as by {@code CLUSTER FAILOVER}. */
    public Succession orderedByHand() {
        return new Succession(atNs, master, successor, offsetBytes, history, stoodStill, true);
    }

    /**
     * Whether the successor's data were not the master's: Redis lets a replica that has just come from another master
     * stand for election with what it has of that one.
     */
    boolean isOfAnotherHistory(String id) {
        return !id.isEmpty() && !history.isEmpty() && !id.equals(history);
    }

    /** Whether the successor has what is at {@code offset} of the history {@code id}, as far as one can tell. */
    boolean has(long offset, String id) {
        return !isEmptyRestart() && !isOfAnotherHistory(id) && offset <= offsetBytes;
    }

    /** Whether the master came back empty. */
    public boolean isEmptyRestart() {
        return master.equals(successor);
    }
}
