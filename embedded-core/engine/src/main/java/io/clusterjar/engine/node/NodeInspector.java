package io.clusterjar.engine.node;

import io.clusterjar.engine.cluster.ClusterAgent;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeFlag;
import io.clusterjar.engine.cluster.migration.AtomicMigrations;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.AccessControl;
import io.clusterjar.engine.core.CommandTable;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.DryRun;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.persistence.rdb.DumpPayload;
import io.clusterjar.engine.recording.DataHistory;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.store.DatasetDigest;
import io.clusterjar.engine.store.KeyEntry;
import io.clusterjar.engine.util.Bytes;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Access to a node's internal state, for invariants and slot migration. Use it only at a safepoint. */
public final class NodeInspector {
    private static final byte[] RESTORE = Bytes.latin1("RESTORE");

    private final NodeEnvironment env;
    private final Dataset dataset;
    private final AccessControl access;
    private final CommandTable commands;
    private final Replication replication;
    private final @Nullable ClusterAgent cluster;

    NodeInspector(
            NodeEnvironment env,
            Dataset dataset,
            AccessControl access,
            CommandTable commands,
            Replication replication,
            @Nullable ClusterAgent cluster) {
        this.env = env;
        this.dataset = dataset;
        this.access = access;
        this.commands = commands;
        this.replication = replication;
        this.cluster = cluster;
    }

    public ServerConfig config() {
        return env.config();
    }

    /** Simulates a new client connection. */
    public DryRun dryRun() {
        return new DryRun(access, commands);
    }

    /** Returns a hash of the data that {@code DEBUG DIGEST} covers, for comparing nodes. It is faster to compute. */
    public String fingerprint() {
        return DatasetDigest.fingerprint(dataset.databases());
    }

    /**
     * Returns the number of stream bytes from completed iterations not yet passed to the replicas. Anything but 0 is a
     * bug.
     */
    public int unflushedBytes() {
        return replication.unflushedBytes();
    }

    /** Returns the number of replicas behind real sockets, including those that are synchronising. */
    public int externalReplicas() {
        return replication.externalReplicas();
    }

    /** Returns the number of replicas behind real sockets that have acknowledged an offset. */
    public int externalReplicas(long offset) {
        return replication.externalReplicas(offset);
    }

    /** Returns the offset that the replica at an endpoint has when it is in sync. */
    public long offsetFor(String replica) {
        return replication.offsetFor(replica);
    }

    /** Returns the number of full synchronisations that replicas have requested. */
    public long fullSyncs() {
        return env.stats().syncFull;
    }

    /** Returns the number of commands from the master or the AOF that have failed. */
    public long failedPropagations() {
        return env.stats().unexpectedErrorReplies;
    }

    public long expiredKeys() {
        return env.stats().expiredKeys;
    }

    public boolean clusterOk() {
        return cluster == null || cluster.state().ok();
    }

    /** Returns true if the node table contains that ID. */
    public boolean knowsNode(String id) {
        return cluster != null && cluster.state().lookup(id) != null;
    }

    /**
     * Returns true if this is the node with that ID, or has bus links in both directions with it. A restarted node lacks
     * the inbound link until its peer has replaced the half-open one.
     */
    public boolean hasBusLinksWith(String id) {
        KnownNode node = cluster == null ? null : cluster.state().lookup(id);
        return node != null && (node.isMyself() || (node.link() != null && node.inboundLink() != null));
    }

    /** Returns false if this node has an outdated role or master for {@code other}. */
    public boolean knowsRoleOf(NodeInspector other) {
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

    /** Returns the migrating and importing slots. */
    public SlotSet openSlots() {
        return cluster == null ? new SlotSet() : cluster.state().openSlots();
    }

    /** Returns the ID of this node's shard, or an empty string without cluster mode. */
    public String shardId() {
        return cluster == null ? "" : cluster.state().myself().shardId();
    }

    /** Returns the ID of the target of each migrating slot. */
    public SortedMap<Integer, String> migratingSlots() {
        SortedMap<Integer, String> targets = new TreeMap<>();
        SlotSet open = openSlots();
        for (int slot = open.next(0); slot >= 0 && cluster != null; slot = open.next(slot + 1)) {
            KnownNode target = cluster.state().migratingTo(slot);
            if (target != null) {
                targets.put(slot, target.id());
            }
        }
        return targets;
    }

    /** Returns true if this node is the source or target of an unfinished atomic migration. */
    public boolean isMigratingAtomically() {
        AtomicMigrations migrations = cluster == null ? null : cluster.atomicMigrations();
        return migrations != null && migrations.isMigrating();
    }

    /** Returns true if the slot is migrating to the node with ID {@code target}. */
    public boolean isMigrating(int slot, String target) {
        KnownNode to = cluster == null ? null : cluster.state().migratingTo(slot);
        return to != null && to.id().equals(target);
    }

    /**
     * Returns the slots migrating to the node with that ID, unless its shard has another known master. Keys already
     * moved in these slots exist only on that node.
     */
    public SlotSet slotsStrandedAt(String id) {
        SlotSet stranded = new SlotSet();
        KnownNode target = cluster == null ? null : cluster.state().lookup(id);
        if (cluster == null || target == null) {
            return stranded;
        }
        for (KnownNode other : cluster.state().nodes()) {
            if (other != target && other.isMaster() && other.shardId().equals(target.shardId())) {
                return stranded;
            }
        }
        SlotSet open = openSlots();
        for (int slot = open.next(0); slot >= 0; slot = open.next(slot + 1)) {
            if (cluster.state().migratingTo(slot) == target) {
                stranded.set(slot);
            }
        }
        return stranded;
    }

    public int countKeysInSlot(int slot) {
        return dataset.database(0).countInSlot(slot);
    }

    /** Returns true if the key exists and has not expired. */
    public boolean hasKey(byte[] key) {
        KeyEntry entry = dataset.database(0).find(key);
        return entry != null && !entry.isExpired(env.nowMs());
    }

    /** Returns the receiver of the events that decide which writes the node holds. */
    public DataHistory history() {
        return dataset.history();
    }

    /** Returns the {@code RESTORE} command that recreates a key, or an empty array if it is missing or expired. */
    public byte[][] restoreCommand(byte[] key) {
        KeyEntry entry = dataset.database(0).find(key);
        if (entry == null || entry.isExpired(env.nowMs())) {
            return new byte[0][];
        }
        long ttlMs = entry.expireAtMs() == KeyEntry.NEVER ? 0 : Math.max(1, entry.expireAtMs() - env.nowMs());
        byte[] payload = DumpPayload.encode(env.config().profile().rdbDialect(), entry.value());
        return new byte[][] {RESTORE, key, Bytes.latin1(Long.toString(ttlMs)), payload};
    }

    /** Returns the number of slots that the node with that ID owns, in this node's view. */
    public int slotCountOf(String id) {
        KnownNode owner = cluster == null ? null : cluster.state().lookup(id);
        return owner == null ? 0 : owner.slots().count();
    }

    /** Returns true while a {@code MIGRATE} is in progress. */
    public boolean isMigratingKeys() {
        return cluster != null && cluster.isMigratingKeys();
    }

    /**
     * Starts or ends a batch of commands, like a pipeline. Saving {@code nodes.conf} and broadcasting are deferred to
     * its end.
     */
    public void setBatching(boolean enabled) {
        if (cluster != null) {
            cluster.setBatching(enabled);
        }
    }

    /** Returns up to {@code limit} keys of a slot. */
    public List<byte[]> keysInSlot(int slot, int limit) {
        return dataset.database(0).keysInSlot(slot, limit);
    }

    /** Returns the last epoch taken without an election, by a takeover or a slot import, or 0. */
    public long bumpedEpoch() {
        return cluster == null ? 0 : cluster.state().bumpedEpoch();
    }

    /** Returns the time that counts towards the node timeout of the peer with that ID, or 0 if it is unknown. */
    public long silenceMsOf(String id) {
        KnownNode peer = cluster == null ? null : cluster.state().lookup(id);
        return peer == null ? 0 : peer.silenceMs(env.steadyClock().nowMs());
    }

    /** Returns true during a {@code CLUSTER FAILOVER} of this node or of its replica. */
    public boolean isInManualFailover() {
        return cluster != null && cluster.stateMachine().manualFailover().isActive();
    }

    /** Keeps the elections of one test from delaying those of the next. Requires a converged cluster. */
    public void forgetElections() {
        if (cluster != null) {
            cluster.stateMachine().forgetElections();
        }
    }

    public long lastVoteEpoch() {
        return cluster == null ? 0 : cluster.state().lastVoteEpoch();
    }

    /** Returns the number of masters that own slots, in this node's view. */
    public int slotOwners() {
        return count(0);
    }

    /** Returns the number of masters that own slots and are not marked as PFAIL or FAIL. */
    public int reachableSlotOwners() {
        return count(NodeFlag.PFAIL | NodeFlag.FAIL);
    }

    private int count(int excludedFlags) {
        int count = 0;
        if (cluster != null) {
            for (KnownNode node : cluster.state().nodes()) {
                if (node.isMaster()
                        && !node.slots().isEmpty()
                        && (excludedFlags == 0 || !node.hasFlag(excludedFlags))) {
                    count++;
                }
            }
        }
        return count;
    }

    /** Returns the number of sibling replicas that may fail over and have reported a greater offset. */
    public int siblingsAhead() {
        KnownNode master = cluster == null ? null : cluster.state().myself().master();
        int ahead = 0;
        if (master != null && cluster != null) {
            for (KnownNode sibling : master.replicas()) {
                boolean eligible = !sibling.isMyself() && !sibling.hasFlag(NodeFlag.NOFAILOVER);
                if (eligible && sibling.offset() > replication.offset()) {
                    ahead++;
                }
            }
        }
        return ahead;
    }
}
