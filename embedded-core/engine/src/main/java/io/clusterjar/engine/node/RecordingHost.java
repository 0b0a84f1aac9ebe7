package io.clusterjar.engine.node;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.RequestRecorder;
import io.clusterjar.engine.persistence.rdb.RdbInfo;
import io.clusterjar.engine.recording.DataHistory;
import io.clusterjar.engine.recording.NodeRecorder;
import io.clusterjar.engine.recording.ReplicationSource;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.Database;
import java.util.HashMap;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Connects one incarnation of a node to its {@link NodeRecorder}. Confined to the node's thread. */
final class RecordingHost implements ReplicationSource {
    private final Engine engine;
    private final Replication replication;
    private final @Nullable ClusterAgent cluster;
    private final NodeRecorder recorder;
    private final RequestRecorder requests;
    private boolean shutDown;
    private long generation = -1;
    private SlotSet ownSlots = new SlotSet();
    /** The targets of the slots that have been migrating since the last check. */
    private final Map<Integer, KnownNode> targets = new HashMap<>();
    /** The slots that have been importing since the last check. */
    private final SlotSet importing = new SlotSet();

    RecordingHost(Engine engine, Replication replication, @Nullable ClusterAgent cluster, NodeRecorder recorder) {
        this.engine = engine;
        this.replication = replication;
        this.cluster = cluster;
        this.recorder = recorder;
        engine.dataset().attachHistory(recorder.history());
        replication.onNewId(new Runnable() {
            @Override
            public void run() {
                recorder.history().onNewId();
            }
        });
        requests = engine.dispatcher().record(recorder);
    }

    @Override
    public String replicationId() {
        return replication.replicationId();
    }

    @Override
    public long offset() {
        return replication.offset();
    }

    @Override
    public long receivedOffset() {
        return replication.receivedOffset();
    }

    @Override
    public boolean isReplica() {
        return replication.isReplica();
    }

    @Override
    public boolean hasBacklog() {
        return replication.hasBacklog();
    }

    /** Starts recording on a node that is already running. */
    void join() {
        recorder.history().join(this);
        endIteration();
    }

    void onStarted(DataHistory.Origin origin, @Nullable RdbInfo info, boolean master) {
        String id = info == null ? null : info.replicationId();
        recorder.history().onStarted(this, origin, id, info == null ? 0 : info.replicationOffsetBytes(), master);
        generation = -1;
        ownSlots = new SlotSet();
        targets.clear();
        importing.clear();
    }

    void onShutdown() {
        shutDown = true;
    }

    void onTerminated(boolean usesAof) {
        recorder.history().onTerminated(shutDown, usesAof);
        recorder.closeAll();
    }

    void endIteration() {
        requests.endIteration();
        recordSlotChanges();
    }

    /** Records the role of this node, and the slots that it has given up since the last check. */
    void recordSlotChanges() {
        if (cluster == null) {
            return;
        }
        ClusterState state = cluster.state();
        KnownNode myself = state.myself();
        KnownNode master = myself.master();
        if (myself.isMaster()) {
            recorder.clusterRole().onMaster(myself.id(), myself.configEpoch(), state.bumpedEpoch());
        } else if (master != null) {
            recorder.clusterRole().onReplica(myself.id(), master.id());
        }
        if (recorder.clusterRole().hasUnnoticedTakeovers()) {
            recorder.clusterRole().noticeTakeovers(id -> {
                KnownNode successor = state.lookup(id);
                return successor != null && successor.slots().count() > 0;
            });
        }
        recorder.clusterRole().setOwnsSlots(myself.slots().count() > 0);
        if (state.generation() != generation) {
            generation = state.generation();
            if (!state.myself().slots().equals(ownSlots)) {
                recordReleasedSlots(state);
                ownSlots = new SlotSet(state.myself().slots());
            }
        }
        if (!importing.isEmpty()) {
            recordCancelledImports(state);
            importing.clear();
        }
        targets.clear();
        noteOpenSlots();
    }

    /** Remembers the open slots. Administrative commands can open and close one within an iteration. */
    void noteOpenSlots() {
        if (cluster == null) {
            return;
        }
        ClusterState state = cluster.state();
        SlotSet open = state.openSlots();
        if (open.isEmpty()) {
            return;
        }
        recorder.clusterRole().onMigrating(open);
        for (int slot = open.next(0); slot >= 0; slot = open.next(slot + 1)) {
            KnownNode target = state.migratingTo(slot);
            if (target != null) {
                targets.put(slot, target);
            }
            if (state.importingFrom(slot) != null) {
                importing.set(slot);
            }
        }
    }

    /** Records the slots whose import has ended without leaving a key here. */
    private void recordCancelledImports(ClusterState state) {
        SlotSet cancelled = new SlotSet();
        importing.forEach(slot -> {
            if (state.importingFrom(slot) == null
                    && state.myself().isMaster()
                    && !state.myself().slots().get(slot)
                    && isEmpty(slot)) {
                cancelled.set(slot);
            }
        });
        recorder.history().onSlotsReleased(cancelled);
    }

    /** Records the empty slots that another shard has taken over. A failover does not count. */
    @SuppressWarnings("ReferenceEquality") // the cluster state has one object per node
    private void recordReleasedSlots(ClusterState state) {
        SlotSet released = new SlotSet();
        for (int slot = ownSlots.next(0); slot >= 0; slot = ownSlots.next(slot + 1)) {
            KnownNode owner = state.owner(slot);
            if (owner != state.myself()
                    && owner != null
                    && (state.myself().isMaster() || owner == targets.get(slot))
                    && isEmpty(slot)) {
                released.set(slot);
            }
        }
        recorder.history().onSlotsReleased(released);
        if (state.myself().slots().isEmpty()
                && IntStream.range(0, Slots.COUNT)
                        .allMatch(slot -> recorder.isExported(slot)
                                || (ownSlots.get(slot) ? released.get(slot) : isEmpty(slot)))) {
            recorder.addDrained();
        }
    }

    private boolean isEmpty(int slot) {
        for (Database db : engine.dataset().databases().all()) {
            if (db.countInSlot(slot) > 0) {
                return false;
            }
        }
        return true;
    }
}
