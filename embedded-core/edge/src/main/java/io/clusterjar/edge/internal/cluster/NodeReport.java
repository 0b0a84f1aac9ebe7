package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.StatusFlag;
import io.clusterjar.engine.site.rules.Ballot;
import io.clusterjar.engine.site.rules.CopyPosition;
import io.clusterjar.engine.site.rules.CopyStatus;
import io.clusterjar.engine.site.rules.Term;
import io.clusterjar.engine.site.slots.SlotMove;
import io.clusterjar.engine.site.slots.SlotRecord;
import io.clusterjar.engine.site.slots.SlotStatus;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.internal.process.ClusterNodesEntry;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What one node reports about itself and its cluster.
 *
 * @param view the lines of {@code CLUSTER NODES}
 * @param linkUp true for a replica that is in sync with its master
 * @param offset the replication offset, which is 0 after a restart
 * @param status null for a real server, which keeps no position
 * @param modules empty for a node without a status
 * @param damagedIn the directory of a node that has a {@code DamageMarker}, or null
 */
record NodeReport(
        Address address,
        List<ClusterNodesEntry> view,
        boolean linkUp,
        long offset,
        long keys,
        @Nullable CopyStatus status,
        SlotStatus slots,
        Set<StatusFlag> flags,
        Set<String> modules,
        @Nullable String damagedIn) {
    /** The difference up to which two clocks count as equal. It includes the time between two reports. */
    static final long CLOCK_TOLERANCE_MS = 60_000;

    NodeReport(
            Address address,
            List<ClusterNodesEntry> view,
            boolean linkUp,
            long offset,
            long keys,
            @Nullable CopyStatus status) {
        this(address, view, linkUp, offset, keys, status, SlotStatus.parse(""), Set.of(), Set.of(), null);
    }

    /** Parses the reply of {@code node} to {@code CLUSTER NODES}, with addresses that compare with those of peers. */
    static List<ClusterNodesEntry> parseView(Address node, String text) {
        return ClusterNodesEntry.parseAll(node, text).stream()
                .map(entry -> entry.at(Hosts.asResolved(entry.address())))
                .toList();
    }

    ClusterNodesEntry self() {
        for (ClusterNodesEntry entry : view) {
            if (entry.hasFlag("myself")) {
                return entry;
            }
        }
        throw new IllegalArgumentException(address + " does not list itself in CLUSTER NODES");
    }

    String id() {
        return self().id();
    }

    /** Returns the ID by which a {@link Term} lists this node. */
    String member() {
        return Term.memberOf(id());
    }

    @Nullable
    CopyPosition position() {
        return status == null ? null : status.position();
    }

    @Nullable
    Term term() {
        CopyPosition position = position();
        return position == null ? null : position.term();
    }

    @Nullable
    SlotRecord record() {
        return slots.record();
    }

    @Nullable
    SlotMove move() {
        SlotRecord record = record();
        return record == null ? null : record.move();
    }

    /** Returns the slots of a migration of Redis that has not ended. The caller must not modify them. */
    SlotSet unfinished() {
        return slots.unfinished();
    }

    Ballot promise() {
        return status == null ? Ballot.NONE : status.promise();
    }

    boolean hasClockAheadOf(NodeReport other) {
        return status != null && other.status != null && status.clockMs() - other.status.clockMs() > CLOCK_TOLERANCE_MS;
    }

    boolean confirmsReplies() {
        return flags.contains(StatusFlag.CONFIRMS_REPLIES);
    }

    boolean isBlocked() {
        return status != null && status.blocked();
    }

    boolean is(CopyStatus.State state) {
        return status != null && status.state() == state;
    }

    /** Returns what this node knows about another, or null. */
    @Nullable
    ClusterNodesEntry entry(String id) {
        for (ClusterNodesEntry entry : view) {
            if (entry.id().equals(id)) {
                return entry;
            }
        }
        return null;
    }

    /** Returns true if this node knows an owner of any slot. */
    boolean knowsCluster() {
        return view.stream().anyMatch(entry -> !entry.slots().isEmpty());
    }

    /** Returns true if this node knows that {@code id} is a master with slots. */
    boolean knowsOwner(String id) {
        ClusterNodesEntry entry = entry(id);
        return entry != null && !entry.slots().isEmpty();
    }

    /** Returns true for a master without slots and data. */
    boolean isEmptyMaster() {
        ClusterNodesEntry self = self();
        SlotRecord record = record();
        return self.isMaster()
                && self.slots().isEmpty()
                && !self.openSlots()
                && keys == 0
                && (record == null || (record.owned().isEmpty() && record.move() == null));
    }
}
