package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.BusLink;
import io.clusterjar.engine.cluster.gossip.ClaimRules;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.ClusterTodo;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Dataset;
import io.clusterjar.engine.core.ExecutionState;
import io.clusterjar.engine.core.NestedCalls;
import io.clusterjar.engine.core.NodeEnvironment;
import io.clusterjar.engine.core.NodeRole;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.port.disk.Disk;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.port.net.Net;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.pubsub.PubSub;
import io.clusterjar.engine.recording.Handover;
import io.clusterjar.engine.replication.ReplicaCommands;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.Slots;
import io.clusterjar.engine.store.Database;
import java.util.function.LongConsumer;

/** Executes the actions of the cluster state machine against the network, disk, engine and replication. */
final class ClusterHost implements ClusterPorts {
    private final Net net;
    private final Disk disk;
    private final NodeEnvironment env;
    private final Dataset dataset;
    private final ExecutionState execution;
    private final NodeRole role;
    private final NestedCalls nestedCalls;
    private final Replication replication;
    private final PubSub subscribers;
    private final BusLinks links;
    private final KeyMigrator migrations;
    private final ClusterTrace trace;
    private ClusterGuard guard = new ClusterGuard() {};
    private long knownFullSyncs;

    ClusterHost(
            Net net,
            Disk disk,
            NodeEnvironment env,
            Dataset dataset,
            ExecutionState execution,
            NodeRole role,
            NestedCalls nestedCalls,
            Replication replication,
            PubSub subscribers,
            BusLinks links,
            KeyMigrator migrations,
            ClusterTrace trace) {
        this.net = net;
        this.disk = disk;
        this.env = env;
        this.dataset = dataset;
        this.execution = execution;
        this.role = role;
        this.nestedCalls = nestedCalls;
        this.replication = replication;
        this.subscribers = subscribers;
        this.links = links;
        this.migrations = migrations;
        this.trace = trace;
    }

    void setGuard(ClusterGuard rules) {
        guard = rules;
    }

    ClusterGuard guard() {
        return guard;
    }

    @Override
    public boolean mayStandForElection() {
        return guard.mayStandForElection() && !guard.electsMaster();
    }

    @Override
    public boolean isDraining() {
        return guard.isDraining();
    }

    @Override
    public boolean shardElectsMaster() {
        return guard.electsMaster();
    }

    @Override
    public ClaimRules claimRules() {
        return guard.claimRules();
    }

    @Override
    public void onPromoted() {
        guard.onPromoted();
    }

    String nodesFile() {
        return env.config().text(ConfigKey.CLUSTER_CONFIG_FILE);
    }

    @Override
    public BusLink connect(KnownNode node, String ip, int busPort, long nowMs) {
        StreamBusLink link = links.open(node);
        Listener endpoint =
                Listener.ofBus(new Address(ip, busPort), env.config().flag(ConfigKey.TLS_CLUSTER));
        link.stream(net.connect(endpoint, link));
        return link;
    }

    @Override
    public void saveNodes(byte[] content, boolean fsync) {
        boolean protects = env.config().edge().protectsData();
        disk.replace(nodesFile(), protects ? NodesFileCheck.withChecksum(content) : content, fsync || protects);
        trace.onSaved();
    }

    @Override
    public void replicate(String ip, int port) {
        if (!isReplicating() && nestedCalls.hasUnpropagatedWrites()) {
            return; // a script's pending changes are not yet in the offset that PSYNC would continue from
        }
        Address master = new Address(ip, port);
        if (!master.equals(replication.master())) {
            replication.replicateFrom(master);
        }
    }

    @Override
    public void awaitMemory() {
        env.memory().await();
    }

    @Override
    public void stopReplicating() {
        replication.becomeMaster();
    }

    @Override
    public void onPromoting(Handover.Kind kind, KnownNode master) {
        dataset.history().onPromoting(kind, master.id());
    }

    @Override
    public void discardReplicationOffset() {
        if (isReplicating()) {
            replication.requestFullResync();
        }
    }

    @Override
    public boolean isReplicating() {
        return replication.master() != null;
    }

    @Override
    public boolean isBusy() {
        return role.isLoading() || execution.isSuspended();
    }

    /** Returns true while a script keeps the node from handling events, including those of the cluster bus. */
    boolean isBlocked() {
        return nestedCalls.blocksEvents();
    }

    /** Runs {@code task} in the event-loop iteration after the blocking script has ended or become busy. */
    void afterBlock(Runnable task) {
        nestedCalls.runOnRetry(() -> {
            if (isBlocked()) {
                afterBlock(task);
            } else {
                env.timers().after(0, task);
            }
        });
    }

    @Override
    public long replicationOffset() {
        return replication.dataOffset();
    }

    @Override
    public long masterIdleMs() {
        return env.steadyClock().nowMs() - replication.lastMasterInteractionMs();
    }

    @Override
    public int keysInSlot(int slot) {
        int keys = 0;
        for (int i = 0; i < dataset.databases().count(); i++) {
            keys += dataset.database(i).countInSlot(slot);
        }
        return keys;
    }

    @Override
    public void deleteKeysInSlot(int slot) {
        for (Database db : dataset.databases().all()) {
            dataset.deleteMovedKeys(db.index(), db.keysInSlot(slot, Integer.MAX_VALUE));
        }
    }

    boolean hasKeys() {
        return dataset.databases().size() > 0;
    }

    ReplicaCommands replicaCommands() {
        return replication.commands();
    }

    /** Keeps the migrating and importing slots of a Valkey shard equal across resyncs. A snapshot does not hold them. */
    @Override
    public void shareMigrations(ClusterState state) {
        if (!env.config().profile().has(ClusterFeature.REPLICATED_SETSLOT)) {
            return;
        }
        dropStaleMigrations(state);
        boolean streamFrozen = isBusy() || execution.pauses().isActive(Pauses.Purpose.FAILOVER);
        if (isReplicating() || streamFrozen || !replicaCommands().pollNewReplicas()) {
            return;
        }
        SlotSet open = state.openSlots();
        for (int slot = open.next(0); slot >= 0; slot = open.next(slot + 1)) {
            KnownNode target = state.migratingTo(slot);
            KnownNode peer = target != null ? target : state.importingFrom(slot);
            if (peer != null) {
                replicaCommands()
                        .send(
                                "CLUSTER",
                                "SETSLOT",
                                Integer.toString(slot),
                                target != null ? "MIGRATING" : "IMPORTING",
                                peer.id());
            }
        }
    }

    /** Clears a replica's migrating and importing slots after a full resync, which may have skipped their end. */
    void dropStaleMigrations(ClusterState state) {
        if (knownFullSyncs != replication.fullSyncs()) {
            knownFullSyncs = replication.fullSyncs();
            if (state.myself().isReplica() && !state.openSlots().isEmpty()) {
                state.closeAllSlots();
                state.defer(ClusterTodo.SAVE);
            }
        }
    }

    @Override
    public void deleteAllData() {
        dataset.history().onFlushed();
        if (env.config().edge().siteCopies() > 0) {
            dataset.flush(); // otherwise a restart would load the keys as those of an unfinished migration
        } else {
            dataset.clear();
        }
        env.memory().onReleased();
    }

    @Override
    public void dropShardChannels(int slot) {
        subscribers.dropShardChannels(slot);
    }

    @Override
    public void onAllUnassigned(SlotSet slots, KnownNode formerOwner) {
        if (subscribers.shardChannelCount() > 0) {
            slots.forEach(subscribers::dropShardChannels);
        }
    }

    @Override
    public void dropLostChannels(ClusterState state) {
        KnownNode myself = state.myself();
        for (int slot = 0; slot < Slots.COUNT && subscribers.shardChannelCount() > 0; slot++) {
            KnownNode owner = state.owner(slot);
            if (owner == null || owner != myself && owner != myself.master()) {
                subscribers.dropShardChannels(slot);
            }
        }
    }

    @Override
    public void deliver(byte[] channel, byte[] message, boolean shard) {
        if (shard) {
            subscribers.publishToShard(channel, message);
        } else {
            subscribers.publish(channel, message);
        }
    }

    @Override
    public void whenQuiescent(LongConsumer action) {
        nestedCalls.runWhenIdle(
                () -> migrations.whenIdle(() -> action.accept(env.steadyClock().nowMs())));
    }

    @Override
    public void pauseWrites(long untilMs) {
        replication.sendScheduledGetAck(); // otherwise the failover would end a WAIT of this iteration with an error
        execution
                .pauses()
                .begin(Pauses.Purpose.FAILOVER, untilMs - env.steadyClock().nowMs(), Pauses.Mode.WRITE);
    }

    @Override
    public void resumeWrites() {
        execution.pauses().end(Pauses.Purpose.FAILOVER);
    }

    @Override
    public void reconcileSlotsWithData(ClusterState state) {
        KnownNode myself = state.myself();
        boolean inSite = env.config().edge().siteCopies() > 0;
        if (!myself.isMaster() || !hasKeys() || (inSite && dataset.libraries().siteLibrary() != null)) {
            return;
        }
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            KnownNode current = state.owner(slot);
            if (keysInSlot(slot) == 0 || current == myself || state.importingFrom(slot) != null) {
                continue;
            }
            if (current == null) {
                trace.log("I have keys for unassigned slot " + slot + ". Taking responsibility for it.");
                state.assignSlot(slot, myself);
            } else if (!inSite && env.config().profile().has(ClusterFeature.DELETES_FOREIGN_KEYS)) {
                trace.log("Deleting the keys of slot " + slot + ", which is assigned to another node");
                deleteKeysInSlot(slot);
            } else {
                trace.log("I have keys for slot " + slot + ", but the slot is assigned to another node. "
                        + "Setting it to importing state.");
                state.importingFrom(slot, current);
            }
            state.defer(ClusterTodo.SAVE);
        }
    }
}
