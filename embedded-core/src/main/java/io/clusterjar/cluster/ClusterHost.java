package io.clusterjar.cluster;

import io.clusterjar.config.ConfigKey;
import io.clusterjar.engine.Engine;
import io.clusterjar.engine.Pauses;
import io.clusterjar.engine.pubsub.PubSub;
import io.clusterjar.gossip.ClusterState;
import io.clusterjar.gossip.KnownNode;
import io.clusterjar.gossip.Link;
import io.clusterjar.net.Address;
import io.clusterjar.net.Door;
import io.clusterjar.replication.Replication;
import io.clusterjar.slot.Slots;
import java.util.function.LongConsumer;

/** Executes the actions of the cluster state machine against the network, disk, engine and replication. */
final class ClusterHost implements ClusterPorts {
    private final ClusterAgent.Ports ports;
    private final Engine engine;
    private final Replication replication;
    private final PubSub subscribers;
    private final BusLinks links;
    private final Migrations migrations;
    private final ClusterTrace trace;

    ClusterHost(
            ClusterAgent.Ports ports,
            Engine engine,
            Replication replication,
            PubSub subscribers,
            BusLinks links,
            Migrations migrations,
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
    public Link connect(KnownNode node, String ip, int busPort, long nowMs) {
        StreamLink link = links.open(node);
        Door door = Door.ofBus(new Address(ip, busPort), engine.config().flag(ConfigKey.TLS_CLUSTER));
        link.stream(ports.net().connect(door, link));
        return link;
    }

    @Override
    public void saveNodes(byte[] content, boolean fsync) {
        ports.disk().replace(nodesFile(), content, fsync);
        trace.onSaved();
    }

    @Override
    public void replicate(String ip, int port) {
        if (!replicating() && engine.innerCalls().holdsBack()) {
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
    public boolean replicating() {
        return replication.master() != null;
    }

    @Override
    public boolean busy() {
        return engine.isLoading() || engine.innerCalls().isSuspended();
    }

    /** Returns true while a script keeps the node from handling events, including those of the cluster bus. */
    boolean isBlocked() {
        return engine.innerCalls().blocksEvents();
    }

    /** Runs {@code task} in the event-loop iteration after the blocking script has ended or become busy. */
    void afterBlock(Runnable task) {
        engine.innerCalls().atRetry(() -> {
            if (isBlocked()) {
                afterBlock(task);
            } else {
                ports.timers().after(0, task);
            }
        });
    }

    @Override
    public long replicationOffset() {
        return replication.offsetOfData();
    }

    @Override
    public long masterSilenceMs() {
        return ports.clock().nowMs() - replication.lastMasterInteractionMs();
    }

    @Override
    public int keysInSlot(int slot) {
        return engine.database(0).countInSlot(slot);
    }

    @Override
    public void deleteKeysInSlot(int slot) {
        engine.letGo(0, engine.database(0).keysInSlot(slot, Integer.MAX_VALUE));
    }

    @Override
    public void deleteAllData() {
        engine.clear();
        engine.memory().released();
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
    public void whenKeysRest(LongConsumer action) {
        engine.innerCalls()
                .whenWhole(() -> migrations.whenNoneRuns(
                        () -> action.accept(ports.clock().nowMs())));
    }

    @Override
    public void pauseWriters(long untilMs) {
        engine.pauses().begin(Pauses.Purpose.FAILOVER, untilMs - ports.clock().nowMs(), Pauses.Mode.WRITE);
    }

    @Override
    public void resumeWriters() {
        engine.pauses().end(Pauses.Purpose.FAILOVER);
    }
}
