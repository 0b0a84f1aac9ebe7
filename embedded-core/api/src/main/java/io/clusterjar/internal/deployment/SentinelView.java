package io.clusterjar.internal.deployment;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.engine.sentinel.monitor.InstanceAddress;
import io.clusterjar.engine.sentinel.monitor.MonitoredInstance;
import io.clusterjar.engine.sentinel.monitor.MonitoredMaster;
import io.clusterjar.engine.sentinel.monitor.SentinelStateMachine;
import io.clusterjar.internal.launch.ManagedNode;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** What one sentinel knows about its masters. Thread-safe. A sentinel that is down knows nothing. */
public final class SentinelView {
    private final Server server;

    SentinelView(Server server) {
        this.server = server;
    }

    /** Queries the sentinel's state machine, or returns {@code fallback} if the sentinel is down. */
    private <T extends @Nullable Object> T query(Function<SentinelStateMachine, T> function, T fallback) {
        return server.deployment()
                .queryEvenIfClosed(() -> server.managedNode().state() == ManagedNode.State.DOWN
                        ? fallback
                        : function.apply(server.managedNode().sentinel().stateMachine()));
    }

    private <T> T queryMaster(String master, Function<MonitoredMaster, T> function, T fallback) {
        return query(
                stateMachine -> {
                    MonitoredMaster monitored = stateMachine.master(master);
                    return monitored == null ? fallback : function.apply(monitored);
                },
                fallback);
    }

    public String id() {
        return query(SentinelStateMachine::id, "");
    }

    public long currentEpoch() {
        return query(SentinelStateMachine::currentEpoch, 0L);
    }

    public boolean isTilted() {
        return query(SentinelStateMachine::isTilted, false);
    }

    public Optional<Server> masterNamed(String master) {
        return queryMaster(
                master, monitored -> Optional.ofNullable(nodeAt(monitored.currentAddress())), Optional.empty());
    }

    private @Nullable Server nodeAt(InstanceAddress address) {
        return server.deployment()
                .serverRegistry()
                .nodeAt(new Address(address.ip(), address.port()))
                .orElse(null);
    }

    /** Returns the announced address of the master, among {@code names}, under which this sentinel lists a replica. */
    Optional<Address> masterOfReplica(Server node, List<String> names) {
        return query(
                stateMachine -> stateMachine.masters().stream()
                        .filter(master -> names.contains(master.name())
                                && master.replicas().stream().anyMatch(replica -> nodeAt(replica.address()) == node))
                        .map(master -> new Address(
                                stateMachine.announcedHost(master.address()),
                                master.address().port()))
                        .findFirst(),
                Optional.empty());
    }

    public long configEpochOf(String master) {
        return queryMaster(master, MonitoredMaster::configEpoch, 0L);
    }

    public boolean seesDown(String master) {
        return queryMaster(master, MonitoredMaster::isObjectivelyDown, false);
    }

    public boolean seesFailed(Server node) {
        return query(
                stateMachine -> stateMachine.masters().stream()
                        .anyMatch(master -> master.isObjectivelyDown() && nodeAt(master.address()) == node),
                false);
    }

    public boolean isFailingOver(String master) {
        return queryMaster(master, MonitoredMaster::isFailingOver, false);
    }

    public boolean suspects(Server node) {
        return query(
                stateMachine -> stateMachine.masters().stream()
                        .anyMatch(master -> isDown(master, node)
                                || master.replicas().stream().anyMatch(replica -> isDown(replica, node))),
                false);
    }

    /** Returns this sentinel's pings of the running masters and replicas. */
    List<Heartbeat> heartbeats() {
        return query(
                stateMachine -> {
                    List<Heartbeat> found = new ArrayList<>();
                    for (MonitoredMaster master : stateMachine.masters()) {
                        addHeartbeat(stateMachine, master, found);
                        master.replicas().forEach(replica -> addHeartbeat(stateMachine, replica, found));
                    }
                    return found;
                },
                List.of());
    }

    private void addHeartbeat(SentinelStateMachine stateMachine, MonitoredInstance instance, List<Heartbeat> found) {
        Server node = nodeAt(instance.address());
        if (node != null && node.isRunning()) {
            found.add(new Heartbeat(
                    server, node, StreamPlane.CLIENT, instance.downAfterMs(), stateMachine.silenceMs(instance)));
        }
    }

    private boolean isDown(MonitoredInstance instance, Server node) {
        return instance.isDown() && nodeAt(instance.address()) == node;
    }

    /**
     * Returns true if these masters, their replicas and their sentinels are connected and up, and all nodes have
     * replied to INFO.
     */
    boolean isStable(List<String> names) {
        return query(
                stateMachine -> stateMachine.masters().stream()
                        .filter(master -> names.contains(master.name()))
                        .allMatch(master -> !master.isFailingOver()
                                && isHealthy(master)
                                && master.infoMs() != 0
                                && master.replicas().stream()
                                        .allMatch(replica -> isHealthy(replica) && replica.infoMs() != 0)
                                && master.sentinels().stream().allMatch(SentinelView::isHealthy)),
                false);
    }

    private static boolean isHealthy(MonitoredInstance instance) {
        return !instance.isDown() && !instance.isDisconnected();
    }
}
