package io.clusterjar.launch;

import io.clusterjar.net.Address;
import io.clusterjar.node.RedisNode;
import io.clusterjar.slot.SlotSet;
import io.clusterjar.slot.SlotSpan;
import io.clusterjar.timeline.EventKind;
import io.clusterjar.timeline.Recorder;
import io.clusterjar.timeline.TimelineLane;
import java.util.Objects;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Compares a node's role, epochs, slots and master link after each iteration, and records changes in the timeline. The
 * code that changes them therefore need not report anything. Costs a few comparisons if nothing has changed.
 */
final class NodeWatch implements Watch {
    private final Recorder recorder;
    private final TimelineLane lane;
    private final RedisNode node;
    private boolean told;
    private boolean master;
    private @Nullable Address followed;
    private String id = "";
    private long configEpoch;
    private long currentEpoch;
    private long generation;
    private SlotSet slots = new SlotSet();
    private boolean linkUp;
    private long fullSyncs;

    NodeWatch(Recorder recorder, TimelineLane lane, RedisNode node) {
        this.recorder = recorder;
        this.lane = lane;
        this.node = node;
    }

    @Override
    public void tellAll() {
        told = false;
        look();
    }

    @Override
    public void look() {
        boolean first = !told;
        if (first) {
            told = true;
            linkUp = false;
        }
        boolean nowMaster = node.isMaster();
        Address nowFollowed = node.master();
        long nowEpoch = node.configEpoch();
        if (first || node.slotGeneration() != generation || nowMaster != master) {
            lookAtSlots(first, nowEpoch);
        }
        if (first || nowMaster != master || !nowMaster && !Objects.equals(nowFollowed, followed)) {
            lookAtLink(nowMaster || !Objects.equals(nowFollowed, followed));
            master = nowMaster;
            followed = nowFollowed;
            recorder.record(EventKind.ROLE, lane, masterLane(), nowMaster ? 1 : 0, nowEpoch, 0);
        }
        if (first || nowEpoch != configEpoch || node.currentEpoch() != currentEpoch) {
            configEpoch = nowEpoch;
            currentEpoch = node.currentEpoch();
            recorder.record(EventKind.EPOCH, lane, null, configEpoch, currentEpoch, 0);
        }
        lookAtLink(false);
    }

    private void lookAtSlots(boolean first, long epoch) {
        generation = node.slotGeneration();
        if (!node.id().equals(id)) {
            id = node.id();
            recorder.identify(lane, id);
        }
        if (first || !node.ownsExactly(slots)) {
            slots = node.ownSlots();
            String ranges = slots.ranges().stream().map(SlotSpan::toString).collect(Collectors.joining(" "));
            recorder.record(EventKind.SLOTS, lane, null, slots.count(), epoch, 0, ranges);
        }
    }

    /** Records link changes. A link that was replaced within one iteration is recorded as down and then up. */
    private void lookAtLink(boolean over) {
        boolean up = node.masterLinkUp();
        if (linkUp && (over || !up || node.fullSyncs() != fullSyncs)) {
            linkUp = false;
            recorder.record(EventKind.LINK_DOWN, lane, masterLane(), node.offset(), 0, 0);
        }
        if (up && !linkUp && !over) {
            linkUp = true;
            recorder.record(
                    EventKind.LINK_UP, lane, masterLane(), node.fullSyncs() == fullSyncs ? 0 : 1, node.offset(), 0);
            fullSyncs = node.fullSyncs();
        }
    }

    private @Nullable TimelineLane masterLane() {
        return followed == null ? null : recorder.laneAt(followed.toString());
    }
}
