package io.clusterjar.check;

import java.util.List;
import java.util.Objects;

/**
 * The master that acknowledged a write, and its replication position at that time. {@link LossChecker} needs it to
 * decide whether a loss is permitted. {@link Invariants#lostWritesAreExcused} needs it only for a write that is
 * older than the last 64 MB of writes, and otherwise uses only {@code confirmedBy}.
 *
 * @param node the name of the master
 * @param offsetBytes the master's replication offset after the write; a replica at this offset has the write
 * @param history the master's replication ID, or empty if unknown. Offsets are comparable only within one ID, and a
 *     master that restarts empty gets a new one
 * @param confirmedBy the replicas that confirmed this offset through {@code WAIT} before the client got its reply
 * @since 0.1.0
 */
public record Receipt(String node, long offsetBytes, String history, List<String> confirmedBy) {
    /** Creates a receipt with a copy of the list. */
    public Receipt {
        Objects.requireNonNull(confirmedBy, "confirmedBy");
        Objects.requireNonNull(history, "history");
        Objects.requireNonNull(node, "node");
        confirmedBy = List.copyOf(confirmedBy);
    }

    /**
     * Creates a receipt without replica confirmations.
     *
     * @param node the name of the master
     * @param offsetBytes its replication offset after the write
     * @param history its replication ID
     */
    public Receipt(String node, long offsetBytes, String history) {
        this(node, offsetBytes, history, List.of());
    }
}
