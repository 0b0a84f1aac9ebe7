package io.clusterjar.engine.recording;

import io.clusterjar.engine.slot.SlotSet;
import java.util.Iterator;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.function.Predicate;

/**
 * The epochs and slot migrations of one cluster node, across restarts. Changed on the node's thread. Other nodes read
 * its ID, its bumped epoch and whether it owns slots, and announce their takeovers.
 */
public final class ClusterRole {
    private static final long REPLICA = -1;

    /** A further takeover never counts as known, so it has no time limit. */
    private static final int MAX_UNNOTICED = 64;

    private final RequestRecording recording;
    private final String node;
    private final SlotSet migratedSlots = new SlotSet();
    private final Queue<Takeover> unnoticed = new ConcurrentLinkedQueue<>();
    private volatile String id = "";
    private volatile boolean ownsSlots;

    /** The highest epoch that the node took without an election. */
    private volatile long bumpedEpoch;

    private long masterEpoch = REPLICA;

    ClusterRole(RequestRecording recording, String node) {
        this.recording = recording;
        this.node = node;
    }

    boolean hasId(String other) {
        return id.equals(other);
    }

    /** Sets the node ID. */
    public void identify(String nodeId) {
        if (!hasId(nodeId)) { // avoids a volatile write in every iteration
            id = nodeId;
        }
    }

    String node() {
        return node;
    }

    /** Returns false for a node without cluster support. */
    public boolean isInCluster() {
        return !id.isEmpty();
    }

    /** Notes that the node is a master with that epoch. */
    public void onMaster(String nodeId, long epoch, long lastBumpedEpoch) {
        identify(nodeId);
        masterEpoch = epoch;
        if (lastBumpedEpoch > bumpedEpoch) {
            bumpedEpoch = lastBumpedEpoch;
        }
    }

    /** Notes that the node is a replica, and records an {@link Handover.Kind#EPOCH_BUMP} that has demoted it. */
    public void onReplica(String nodeId, String masterId) {
        identify(nodeId);
        ClusterRole master = masterEpoch == REPLICA ? null : recording.findClusterNode(masterId);
        if (master != null
                && master.bumpedEpoch >= masterEpoch
                && !master.node.equals(recording.lineage().successorOf(node))) {
            recording
                    .lineage()
                    .add(new Handover(
                            Handover.Kind.EPOCH_BUMP,
                            recording.nowNs(),
                            node,
                            master.node,
                            "",
                            0,
                            Position.EMPTY,
                            recording.lineage().lastTerm(),
                            null));
        }
        masterEpoch = REPLICA;
    }

    /** Notes whether the node owns slots, and therefore counts towards a majority. */
    public void setOwnsSlots(boolean owns) {
        if (ownsSlots != owns) { // avoids a volatile write in every iteration
            ownsSlots = owns;
        }
    }

    /** Starts to track when the other masters learn that this node has replaced {@code master}. */
    Takeover announceTakeover(String master) {
        List<ClusterRole> others = recording.clusterRoles().stream()
                .filter(role -> role.ownsSlots && role != this && !role.node.equals(master))
                .toList();
        Takeover takeover = new Takeover(id, others.size());
        for (ClusterRole other : others) {
            if (other.unnoticed.size() < MAX_UNNOTICED) {
                other.unnoticed.add(takeover);
            }
        }
        return takeover;
    }

    /** Returns true if there is a takeover that this node has not learned of. */
    public boolean hasUnnoticedTakeovers() {
        return !unnoticed.isEmpty();
    }

    /** Notes the takeovers whose successors, given by node ID, own slots in this node's view. */
    public void noticeTakeovers(Predicate<String> isOwner) {
        for (Iterator<Takeover> all = unnoticed.iterator(); all.hasNext(); ) {
            Takeover takeover = all.next();
            if (isOwner.test(takeover.successorId)) {
                all.remove();
                takeover.onNoticed(recording.nowNs());
            }
        }
    }

    /** Notes that the node is the source or the target of a migration of these slots. */
    public void onMigrating(SlotSet slots) {
        migratedSlots.addAll(slots);
    }

    /** Returns true if the node has ever been the source or the target of a migration of the slot. */
    public boolean hasMigrated(int slot) {
        return migratedSlots.get(slot);
    }
}
