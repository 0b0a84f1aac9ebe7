package io.clusterjar.internal.launch;

import io.clusterjar.engine.node.RedisNode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.internal.timeline.EventKind;
import io.clusterjar.internal.timeline.TimelineLane;
import io.clusterjar.internal.timeline.TimelineRecorder;
import java.util.List;
import java.util.Objects;
import java.util.StringJoiner;
import org.jspecify.annotations.Nullable;

/**
 * Compares a node's role, epochs, slots and master link after each iteration, and records changes in the timeline. The
 * code that changes them therefore need not report anything. Costs a few comparisons if nothing has changed.
 */
final class TimelineMonitor implements StateMonitor {
    private final TimelineRecorder recorder;
    private final TimelineLane lane;
    private final RedisNode node;
    private boolean initialized;
    private boolean master;
    private @Nullable Address masterAddress;
    private String id = "";
    private long configEpoch;
    private long currentEpoch;
    private long generation;
    private SlotSet slots = new SlotSet();
    private boolean linkUp;
    private long fullSyncs;

    TimelineMonitor(TimelineRecorder recorder, TimelineLane lane, RedisNode node) {
        this.recorder = recorder;
        this.lane = lane;
        this.node = node;
    }

    /** Clears the timeline, then records {@code reason} and the state of each node. Called at a safepoint. */
    static void restart(TimelineRecorder recorder, String reason, List<ManagedNode> nodes, List<ManagedNode> proxies) {
        recorder.clear();
        recorder.record(EventKind.DEPLOYMENT, null, null, reason);
        nodes.forEach(node -> recordStateOf(node, recorder));
        proxies.forEach(proxy -> recordStateOf(proxy, recorder));
    }

    private static void recordStateOf(ManagedNode node, TimelineRecorder recorder) {
        if (node.isDown()) {
            return;
        }
        if (node.kind() == NodeDefinition.Kind.REDIS) {
            node.recordState();
        } else {
            recorder.record(EventKind.RUNNING, recorder.lane(node.name(), TimelineLane.Type.NODE), null, "");
        }
    }

    @Override
    public void recordState() {
        initialized = false;
        recordChanges();
    }

    @Override
    public void recordChanges() {
        boolean first = !initialized;
        if (first) {
            initialized = true;
            linkUp = false;
        }
        boolean nowMaster = node.view().isMaster();
        Address nowMasterAddress = node.view().master();
        long nowEpoch = node.view().configEpoch();
        if (first || node.view().slotGeneration() != generation || nowMaster != master) {
            checkSlots(first, nowEpoch);
        }
        if (first || nowMaster != master || !nowMaster && !Objects.equals(nowMasterAddress, masterAddress)) {
            checkLink(nowMaster || !Objects.equals(nowMasterAddress, masterAddress));
            master = nowMaster;
            masterAddress = nowMasterAddress;
            recorder.record(EventKind.ROLE, lane, masterLane(), nowMaster ? 1 : 0, nowEpoch, 0);
        }
        if ((first && node.view().isInCluster())
                || nowEpoch != configEpoch
                || node.view().currentEpoch() != currentEpoch) {
            configEpoch = nowEpoch;
            currentEpoch = node.view().currentEpoch();
            recorder.record(EventKind.EPOCH, lane, null, configEpoch, currentEpoch, 0);
        }
        checkLink(false);
    }

    private void checkSlots(boolean first, long epoch) {
        generation = node.view().slotGeneration();
        if (!node.view().id().equals(id)) {
            id = node.view().id();
            recorder.setId(lane, id);
        }
        if (node.view().isInCluster() && (first || !node.view().ownsExactly(slots))) {
            slots = node.view().ownSlots();
            StringJoiner ranges = new StringJoiner(" ");
            for (SlotSpan range : slots.ranges()) {
                ranges.add(range.toString());
            }
            recorder.record(EventKind.SLOTS, lane, null, slots.count(), epoch, 0, ranges.toString());
        }
    }

    /** Records link changes. A link that was replaced within one iteration is recorded as down and then up. */
    private void checkLink(boolean replaced) {
        boolean up = node.view().masterLinkUp();
        if (linkUp && (replaced || !up || node.view().fullSyncs() != fullSyncs)) {
            linkUp = false;
            recorder.record(EventKind.LINK_DOWN, lane, masterLane(), node.view().offset(), 0, 0);
        }
        if (up && !linkUp && !replaced) {
            linkUp = true;
            recorder.record(
                    EventKind.LINK_UP,
                    lane,
                    masterLane(),
                    node.view().fullSyncs() == fullSyncs ? 0 : 1,
                    node.view().offset(),
                    0);
            fullSyncs = node.view().fullSyncs();
        }
    }

    private @Nullable TimelineLane masterLane() {
        return masterAddress == null ? null : recorder.laneAt(masterAddress.toString());
    }
}
