package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.BusLink;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.config.ConfigKey;
import io.clusterjar.engine.core.Engine;
import io.clusterjar.engine.core.Pauses;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.Listener;
import io.clusterjar.engine.pubsub.PubSub;
import io.clusterjar.engine.replication.Replication;
import io.clusterjar.engine.slot.Slots;
import java.util.function.LongConsumer;

/** Executes the actions of the cluster state machine against the network, disk, engine and replication. */
final class ClusterHost implements ClusterPorts {
    private final ClusterAgent.Ports ports;
    private final Engine engine;
    private final Replication replication;
    private final PubSub subscribers;
    private final BusLinks links;
    private final KeyMigrator migrations;
    private final ClusterTrace trace;

    ClusterHost(
            ClusterAgent.Ports ports,
            Engine engine,
            Replication replication,
            PubSub subscribers,
            BusLinks links,
            KeyMigrator migrations,
            ClusterTrace trace) {
        this.ports = ports;
        this.engine = engine;
        this.replication = replication;
        this.subscribers = subscribers;
        this.links = links;
        this.migrations = migrations;
        this.trace = trace;
    }

    String nodesFile() {
        return engine.config().text(ConfigKey.CLUSTER_CONFIG_FILE);
    }

    @Override
    public BusLink connect(KnownNode node, String ip, int busPort, long nowMs) {
        StreamBusLink link = links.open(node);
        Listener endpoint =
                Listener.ofBus(new Address(ip, busPort), engine.config().flag(ConfigKey.TLS_CLUSTER));
        link.stream(ports.net().connect(endpoint, link));
        return link;
    }

    @Override
    public void saveNodes(byte[] content, boolean fsync) {
        ports.disk().replace(nodesFile(), content, fsync);
        trace.onSaved();
    }

    @Override
    public void replicate(String ip, int port) {
        if (!isReplicating() && engine.nestedCalls().hasUnpropagatedWrites()) {
            return; // a script's pending changes are not yet in the offset that PSYNC would continue from
        }
        Address master = new Address(ip, port);
        if (!master.equals(replication.master())) {
            replication.replicateFrom(master);
        }
    }

    @Override
    public void awaitMemory() {
        engine.memory().await();
    }

    @Override
    public void stopReplicating() {
        replication.becomeMaster();
    }

    @Override
    public boolean isReplicating() {
        return replication.master() != null;
    }

    @Override
    public boolean isBusy() {
        return engine.isLoading() || engine.nestedCalls().isSuspended();
    }

    /** Returns true while a script keeps the node from handling events, including those of the cluster bus. */
    boolean isBlocked() {
        return engine.nestedCalls().blocksEvents();
    }

    /** Runs {@code task} in the event-loop iteration after the blocking script has ended or become busy. */
    void afterBlock(Runnable task) {
        engine.nestedCalls().runOnRetry(() -> {
            if (isBlocked()) {
                afterBlock(task);
            } else {
                ports.timers().after(0, task);
            }
        });
    }

    @Override
    public long replicationOffset() {
        return replication.dataOffset();
    }

    @Override
    public long masterIdleMs() {
        return ports.clock().nowMs() - replication.lastMasterInteractionMs();
    }

    @Override
    public int keysInSlot(int slot) {
        return engine.database(0).countInSlot(slot);
    }

    @Override
    public void deleteKeysInSlot(int slot) {
        engine.deleteMovedKeys(0, engine.database(0).keysInSlot(slot, Integer.MAX_VALUE));
    }

    @Override
    public void deleteAllData() {
        engine.clear();
        engine.memory().onReleased();
    }

    @Override
    public void dropShardChannels(int slot) {
        subscribers.dropShardChannels(slot);
    }

    /** Drops shard subscriptions from before a reset if neither this node nor its master now owns the slot. */
    void dropLostChannels(ClusterState state) {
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
        engine.nestedCalls()
                .runWhenIdle(() ->
                        migrations.whenIdle(() -> action.accept(ports.clock().nowMs())));
    }

    @Override
    public void pauseWrites(long untilMs) {
        engine.pauses().begin(Pauses.Purpose.FAILOVER, untilMs - ports.clock().nowMs(), Pauses.Mode.WRITE);
    }

    @Override
    public void resumeWrites() {
        engine.pauses().end(Pauses.Purpose.FAILOVER);
    }
}
