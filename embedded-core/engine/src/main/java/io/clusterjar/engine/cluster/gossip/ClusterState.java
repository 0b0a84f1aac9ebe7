package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * One node's view of the cluster ({@code clusterState}): the nodes in order of discovery, slot owners, migrating and
 * importing slots, and epochs. It keeps these consistent but makes no protocol decisions.
 */
public final class ClusterState {
    private final Map<String, KnownNode> byId = new LinkedHashMap<>();
    private final List<KnownNode> nodes = new ArrayList<>();
    private final @Nullable KnownNode[] owners = new KnownNode[Slots.COUNT];
    private final OpenSlots open = new OpenSlots();
    private final SlotSet notClaimed = new SlotSet();
    private long bumpedEpoch;
    private final NodeBlacklist blacklist = new NodeBlacklist();
    private final SlotListener listener;
    private final NodeIdIndex index = new NodeIdIndex();
    final NodeCheckSchedule schedule = new NodeCheckSchedule();
    private long nodesVersion;
    private @Nullable KnownNode[] found = {};
    private List<KnownNode> snapshot = List.of();
    private long snapshotVersion = -1;
    private long indexVersion = -1;
    private KnownNode myself;
    private int deferredTasks;
    long currentEpoch;
    long lastVoteEpoch;
    boolean ok;
    int size;
    int pfailCount;
    long generation;
    private long configChanges;

    /** Notified when a slot is unassigned, even if it is reassigned immediately afterwards. */
    @FunctionalInterface
    public interface SlotListener {
        void onUnassigned(int slot, KnownNode formerOwner);

        /** Reports several slots in ascending order. */
        default void onAllUnassigned(SlotSet slots, KnownNode formerOwner) {
            slots.forEach(slot -> onUnassigned(slot, formerOwner));
        }
    }

    /** Creates the state of a master that knows no other nodes. */
    public ClusterState(String id, String shardId, long nowMs, SlotListener listener) {
        this.listener = listener;
        myself = new KnownNode(id, shardId, NodeFlag.MYSELF | NodeFlag.MASTER, nowMs, schedule);
        add(myself);
    }

    // ---- nodes

    public KnownNode myself() {
        return myself;
    }

    /** Returns all nodes, including this one and those in handshake. */
    public List<KnownNode> nodes() {
        return Collections.unmodifiableList(nodes);
    }

    /** Returns a copy of the node list that is safe to iterate while nodes are added or removed. */
    List<KnownNode> snapshot() {
        if (snapshotVersion != nodesVersion) {
            snapshot = List.copyOf(nodes);
            snapshotVersion = nodesVersion;
        }
        return snapshot;
    }

    public NodeBlacklist blacklist() {
        return blacklist;
    }

    public @Nullable KnownNode lookup(String id) {
        return byId.get(id);
    }

    /**
     * Looks up the nodes of {@code count} gossip entries, with null for unknown nodes. The next call reuses the array.
     */
    @Nullable
    KnownNode[] lookupAll(byte[] bytes, int at, int count) {
        if (indexVersion != nodesVersion) {
            index.rebuild(nodes);
            indexVersion = nodesVersion;
        }
        if (found.length < count) {
            found = new KnownNode[count];
        }
        index.findAll(bytes, at, count, found);
        return found;
    }

    KnownNode create(String id, String shardId, int flags, long nowMs) {
        KnownNode node = new KnownNode(id, shardId, flags, nowMs, schedule);
        add(node);
        return node;
    }

    private void add(KnownNode node) {
        byId.put(node.id(), node);
        nodes.add(node);
        nodesVersion++;
        generation++;
    }

    /** Changes a node's ID. */
    void rename(KnownNode node, String id) {
        byId.remove(node.id());
        node.id(id);
        byId.put(id, node);
        nodesVersion++;
        generation++;
    }

    /** Replaces the placeholder for this node with the node read from {@code nodes.conf}. */
    void setMyself(KnownNode self) {
        KnownNode old = myself;
        if (old != self) {
            byId.remove(old.id(), old);
            nodes.remove(old);
            nodesVersion++;
            myself = self;
        }
    }

    /** Removes a node and all references to it, and closes its links. */
    public void remove(KnownNode node) {
        open.replaceNode(node, null);
        unassignSlots(node);
        for (KnownNode other : nodes) {
            other.removeFailureReport(node);
        }
        node.detachMasterAndReplicas();
        byId.remove(node.id());
        nodes.remove(node);
        nodesVersion++;
        generation++;
        node.closeLinks();
    }

    /** Turns a replica into a master. */
    public void makeMaster(KnownNode node) {
        if (node.isMaster()) {
            return;
        }
        if (node.master() != null) {
            node.master().removeReplica(node);
            if (node != myself) {
                node.markMigrationTarget();
            }
        }
        node.becomeMaster();
        defer(ClusterTodo.SAVE | ClusterTodo.STATE);
    }

    /** Makes this node, which must own no slots, a replica of {@code master}. */
    void makeReplica(KnownNode master) {
        assert master != myself && myself.slots().count() == 0;
        if (myself.isMaster()) {
            myself.becomeReplica();
        } else if (myself.master() != null) {
            myself.master().removeReplica(myself);
        }
        master.addReplica(myself);
        shardId(myself, master.shardId());
        generation++;
    }

    /** Sets a node's shard ID. A master passes it on to its replicas, and a replica accepts only its master's. */
    void shardId(KnownNode node, String shardId) {
        KnownNode master = node.master();
        if (node.shardId().equals(shardId)
                || master != null && !master.shardId().equals(shardId)) {
            return;
        }
        node.shardId(shardId);
        if (master == null) {
            node.replicas().forEach(replica -> replica.shardId(shardId));
        }
        defer(ClusterTodo.SAVE);
    }

    /** Replaces this node's ID and shard ID, as for {@code CLUSTER RESET HARD}. */
    public void resetIds(String id, String shardId) {
        rename(myself, id);
        myself.shardId(shardId);
    }

    // ---- slots

    public @Nullable KnownNode owner(int slot) {
        return owners[slot];
    }

    public @Nullable KnownNode migratingTo(int slot) {
        return open.target(slot);
    }

    /** Marks {@code slot} as migrating to {@code target}, or clears the mark if that is null. */
    public void migratingTo(int slot, @Nullable KnownNode target) {
        open.target(slot, target);
    }

    public @Nullable KnownNode importingFrom(int slot) {
        return open.source(slot);
    }

    /** Marks {@code slot} as importing from {@code source}, or clears the mark if that is null. */
    public void importingFrom(int slot, @Nullable KnownNode source) {
        open.source(slot, source);
    }

    /** Returns the migrating and importing slots. The caller must not modify the set. */
    public SlotSet openSlots() {
        return open.all();
    }

    /** Returns true if every assigned slot is still claimed by its owner. */
    boolean allSlotsClaimed() {
        return notClaimed.isEmpty();
    }

    /** Returns the slots of {@code owner}, except those that it no longer claims. */
    public SlotSet claimedSlots(KnownNode owner) {
        SlotSet slots = new SlotSet(owner.slots());
        slots.removeAll(notClaimed);
        return slots;
    }

    /** Returns true if {@code slot} is unassigned or its owner no longer claims it. */
    public boolean isUnclaimed(int slot) {
        return owners[slot] == null || notClaimed.get(slot);
    }

    void setClaimed(int slot, boolean claimed) {
        if (claimed) {
            notClaimed.clear(slot);
        } else {
            notClaimed.set(slot);
        }
    }

    /** Assigns a slot. Returns false if it is already assigned. */
    public boolean assignSlot(int slot, KnownNode owner) {
        if (owners[slot] != null) {
            return false;
        }
        if (owner.slots().set(slot) && owner.slots().count() == 1 && mastersHaveReplicas()) {
            owner.markMigrationTarget();
        }
        owners[slot] = owner;
        generation++;
        return true;
    }

    /** Assigns the unassigned slots from {@code first} to {@code last}, inclusive. */
    void assignSlots(int first, int last, KnownNode owner) {
        boolean free = true;
        for (KnownNode node : nodes) {
            int taken = node.slots().next(first);
            free &= taken < 0 || taken > last;
        }
        if (free && first < last) {
            assignSlot(first, owner);
            Arrays.fill(owners, first + 1, last + 1, owner);
            owner.slots().set(first + 1, last);
            generation++;
            return;
        }
        for (int slot = first; slot <= last; slot++) {
            assignSlot(slot, owner);
        }
    }

    /** Unassigns a slot. Returns false if it was not assigned. */
    public boolean unassignSlot(int slot) {
        KnownNode owner = owners[slot];
        if (owner == null) {
            return false;
        }
        owner.slots().clear(slot);
        owners[slot] = null;
        notClaimed.clear(slot);
        generation++;
        listener.onUnassigned(slot, owner);
        return true;
    }

    /** Unassigns all slots of {@code node} and returns their number. */
    public int unassignSlots(KnownNode node) {
        int freed = node.slots().count();
        for (int slot = node.slots().next(0); slot >= 0; slot = node.slots().next(slot + 1)) {
            unassignSlot(slot);
        }
        return freed;
    }

    /** Moves all slots of {@code from} to another node, with the effect of unassigning and assigning each of them. */
    public void transferSlots(KnownNode from, KnownNode to) {
        SlotSet moved = new SlotSet(from.slots());
        if (!moved.isEmpty() && to.slots().isEmpty() && mastersHaveReplicas()) {
            to.markMigrationTarget();
        }

        to.slots().addAll(moved);
        from.slots().clear();
        notClaimed.removeAll(moved);
        generation += 2L * moved.count();
        for (SlotSpan range : moved.ranges()) {
            Arrays.fill(owners, range.first(), range.last() + 1, to);
        }
        listener.onAllUnassigned(moved, from);
    }

    /** Continues the migrations to and from {@code node} with {@code successor}. */
    void replaceMigrationPeer(KnownNode node, KnownNode successor) {
        open.replaceNode(node, successor);
    }

    /** Clears all migrating and importing marks. */
    public void closeAllSlots() {
        open.clear();
    }

    private boolean mastersHaveReplicas() {
        for (KnownNode node : nodes) {
            if (node.isMaster() && !node.replicas().isEmpty()) {
                return true;
            }
        }
        return false;
    }

    // ---- epochs

    public long currentEpoch() {
        return currentEpoch;
    }

    /** Increments the current epoch and returns it. */
    public long nextEpoch() {
        return ++currentEpoch;
    }

    public void currentEpoch(long epoch) {
        currentEpoch = epoch;
    }

    public long lastVoteEpoch() {
        return lastVoteEpoch;
    }

    public void lastVoteEpoch(long epoch) {
        lastVoteEpoch = epoch;
    }

    public void configEpoch(KnownNode node, long epoch) {
        node.configEpoch(epoch);
    }

    /** Returns the maximum of the current epoch and all config epochs. */
    public long maxEpoch() {
        long max = currentEpoch;
        for (KnownNode node : nodes) {
            max = Math.max(max, node.configEpoch());
        }
        return max;
    }

    /** Takes a new config epoch without an election. Returns false if this node already has the greatest. */
    public boolean bumpEpochWithoutConsensus() {
        if (myself.configEpoch() == 0 || myself.configEpoch() != maxEpoch()) {
            bumpEpoch();
            defer(ClusterTodo.SAVE | ClusterTodo.FSYNC);
            return true;
        }
        return false;
    }

    /** Takes a new config epoch without an election, so it may collide with another node's. */
    public void bumpEpoch() {
        bumpedEpoch = nextEpoch();
        myself.configEpoch(bumpedEpoch);
    }

    /** Returns the last epoch taken without an election since this node started, or 0. */
    public long bumpedEpoch() {
        return bumpedEpoch;
    }

    // ---- state

    /** Returns true if the state is {@code cluster_state:ok}. */
    public boolean ok() {
        return ok;
    }

    /** Returns the number of masters that own slots. */
    public int size() {
        return size;
    }

    public int quorum() {
        return size / 2 + 1;
    }

    /** Returns a counter that changes with the node table and the slot owners, for invalidating derived data. */
    public long generation() {
        return generation;
    }

    /** Returns a counter that changes with anything that affects {@code nodes.conf} or the cluster state. */
    long changeCount() {
        return generation + configChanges;
    }

    /** Schedules the given {@link ClusterTodo} flags. */
    public void defer(int bits) {
        if ((bits & (ClusterTodo.SAVE | ClusterTodo.STATE)) != 0) {
            configChanges++;
        }
        deferredTasks |= bits;
    }

    /** Returns and clears the scheduled {@link ClusterTodo} flags. */
    public int takeDeferred() {
        int taken = deferredTasks;
        deferredTasks = 0;
        return taken;
    }
}
