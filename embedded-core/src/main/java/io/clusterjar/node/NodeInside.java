package io.clusterjar.node;

import io.clusterjar.base.Bytes;
import io.clusterjar.cluster.ClusterAgent;
import io.clusterjar.config.ServerConfig;
import io.clusterjar.engine.DryRun;
import io.clusterjar.engine.Engine;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.gossip.NodeFlag;
import io.clusterjar.persistence.DumpPayload;
import io.clusterjar.replication.Replication;
import io.clusterjar.slot.SlotSet;
import io.clusterjar.store.Digest;
import io.clusterjar.store.KeyEntry;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * What only those ask who watch a node of a cluster for mistakes. Used while the node stands still.
 */
public final class NodeInside {
    private static final byte[] RESTORE = Bytes.latin1("RESTORE");

    private final Engine engine;
    private final Replication replication;
    private final @Nullable ClusterAgent cluster;

    NodeInside(Engine engine, Replication replication, @Nullable ClusterAgent cluster) {
        this.engine = engine;
        this.replication = replication;
        this.cluster = cluster;
    }

    /** Returns the node's current configuration. */
    public ServerConfig config() {
        return engine.config();
    }

    /** Simulates a new client connection. */
    public DryRun dryRun() {
        return new DryRun(engine);
    }

    /** The digest of its data, as {@code DEBUG DIGEST} tells it. */
    public String digest() {
        return new Digest().of(engine.databases());
    }

    /** The id of the history of its data: the same for nodes whose data are the same at the same offset. */
    public String historyId() {
        return replication.historyId();
    }

    /**
     * How many bytes of its stream were written in turns that have ended, and have not left for its replicas; 0 in a
     * sound node.
     */
    public int unfedBytes() {
        return replication.unfedBytes();
    }

    /** How many keys it has removed because their time had come. */
    public long expiredKeys() {
        return engine.stats().expiredKeys;
    }

    /** Whether it says {@code cluster_state:ok}. */
    public boolean clusterOk() {
        return cluster == null || cluster.state().ok();
    }

    /** Whether it knows a member of its cluster by that id. */
    public boolean knows(String id) {
        return cluster != null && cluster.state().lookup(id) != null;
    }

    /** Returns true unless this node knows {@code other} in another role, or with another master, than it has. */
    public boolean knowsRoleOf(NodeInside other) {
        if (cluster == null || other.cluster == null) {
            return true;
        }
        KnownNode actual = other.cluster.state().myself();
        KnownNode known = cluster.state().lookup(actual.id());
        KnownNode master = actual.master();
        if (known == null || known.isReplica() != actual.isReplica()) {
            return known == null;
        }
        return master == null || known.master() == cluster.state().lookup(master.id());
    }

    /** The slots that it imports or exports. */
    public SlotSet openSlots() {
        return cluster == null ? new SlotSet() : cluster.state().openSlots();
    }

    /** Whether it exports a slot to the node of that id. */
    public boolean isMigrating(int slot, String target) {
        KnownNode to = cluster == null ? null : cluster.state().migratingTo(slot);
        return to != null && to.id().equals(target);
    }

    /**
     * The slots that it exports to the node of that id, where no other master of that node's shard is known: what has
     * arrived there nobody else has.
     */
    public SlotSet slotsLeftWith(String id) {
        SlotSet left = new SlotSet();
        KnownNode target = cluster == null ? null : cluster.state().lookup(id);
        if (cluster == null || target == null) {
            return left;
        }
        for (KnownNode other : cluster.state().nodes()) {
            if (other != target && other.isMaster() && other.shardId().equals(target.shardId())) {
                return left;
            }
        }
        SlotSet open = openSlots();
        for (int slot = open.next(0); slot >= 0; slot = open.next(slot + 1)) {
            if (cluster.state().migratingTo(slot) == target) {
                left.set(slot);
            }
        }
        return left;
    }

    /** How many keys of a slot it holds. */
    public int keysIn(int slot) {
        return engine.database(0).countInSlot(slot);
    }

    /** Whether it has a key whose time has not come. */
    public boolean has(byte[] key) {
        KeyEntry entry = engine.database(0).find(key);
        return entry != null && !entry.isExpired(engine.nowMs());
    }

    /** The request by which another node gets a key as it is here; no words when its time has come. */
    public byte[][] restoration(byte[] key) {
        KeyEntry entry = engine.database(0).find(key);
        if (entry == null || entry.isExpired(engine.nowMs())) {
            return new byte[0][];
        }
        long leftMs = entry.expireAtMs() == KeyEntry.NEVER ? 0 : Math.max(1, entry.expireAtMs() - engine.nowMs());
        return new byte[][] {RESTORE, key, Bytes.latin1(Long.toString(leftMs)), DumpPayload.encode(entry.value())};
    }

    /** How many slots the node of that id owns, as far as it knows. */
    public int slotsOf(String id) {
        KnownNode owner = cluster == null ? null : cluster.state().lookup(id);
        return owner == null ? 0 : owner.slots().count();
    }

    /** Whether it hands keys over by {@code MIGRATE}, and does nothing else meanwhile. */
    public boolean handsOver() {
        return cluster != null && cluster.handsOver();
    }

    /**
     * Lets many orders of an operator be one turn, as pipelined ones are: what they change is written down, and others are
     * told, when it ends by {@code false}.
     */
    public void together(boolean isOneTurn) {
        if (cluster != null) {
            cluster.together(isOneTurn);
        }
    }

    /** Some keys of a slot. */
    public List<byte[]> someKeysIn(int slot, int most) {
        return engine.database(0).keysInSlot(slot, most);
    }

    /** The last epoch that it took without asking anybody, as by a take-over or when it got a slot; 0 for none. */
    public long takenEpoch() {
        return cluster == null ? 0 : cluster.state().takenEpoch();
    }

    /** The epoch of its last vote. */
    public long lastVoteEpoch() {
        return cluster == null ? 0 : cluster.state().lastVoteEpoch();
    }

    /** How many masters own slots, as far as it knows. */
    public int slotOwners() {
        return count(0);
    }

    /** How many masters own slots and are neither suspected nor failed, as far as it knows. */
    public int reachableSlotOwners() {
        return count(NodeFlag.PFAIL | NodeFlag.FAIL);
    }

    private int count(int butFlagged) {
        int count = 0;
        if (cluster != null) {
            for (KnownNode node : cluster.state().nodes()) {
                if (node.isMaster() && !node.slots().isEmpty() && (butFlagged == 0 || !node.is(butFlagged))) {
                    count++;
                }
            }
        }
        return count;
    }

    /** On a replica: how many siblings that may stand for election have told it of a greater offset than its own. */
    public int siblingsAhead() {
        KnownNode master = cluster == null ? null : cluster.state().myself().master();
        int ahead = 0;
        if (master != null && cluster != null) {
            for (KnownNode sibling : master.replicas()) {
                boolean stands = !sibling.isMyself() && !sibling.is(NodeFlag.NOFAILOVER);
                if (stands && sibling.offset() > replication.offset()) {
                    ahead++;
                }
            }
        }
        return ahead;
    }
}
