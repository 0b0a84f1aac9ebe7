package io.clusterjar.engine.recording;

import io.clusterjar.engine.slot.SlotSet;

/**
 * The epochs and slot migrations of one cluster node, across restarts. Changed on the node's thread. Other nodes read
 * its ID and its bumped epoch.
 */
public final class ClusterRole {
    private static final long REPLICA = -1;

    private final RequestRecording recording;
    private final String node;
    private final SlotSet migratedSlots = new SlotSet();
    private volatile String id = "";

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
                            recording.lineage().lastTerm()));
        }
        masterEpoch = REPLICA;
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
