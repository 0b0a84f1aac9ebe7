package io.clusterjar.frameworks.recovery;

import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.frameworks.DeploymentMode;
import io.clusterjar.frameworks.Reflected;
import io.clusterjar.internal.deployment.Deployment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.atomic.AtomicBoolean;

/** Recovers the topology and all connections of a {@code RedisClient} or {@code RedisClusterClient} of Lettuce. */
public final class LettuceRecovery implements RecoverableClient {
    private static final Duration TRY_TIMEOUT = Duration.ofSeconds(2);

    private final Reflected client;
    private final RedisDeployment deployment;

    public LettuceRecovery(Object client, RedisDeployment deployment) {
        this.client = new Reflected(client);
        this.deployment = deployment;
    }

    @Override
    public void recover() {
        if (client.field("shutdown").as(AtomicBoolean.class).get()) {
            return;
        }
        if (!client.isA("RedisClusterClient") || client.field("partitions").isNull()) {
            reconnect();
            return;
        }
        AtomicBoolean refreshing = client.field("topologyRefreshScheduler")
                .field("clusterTopologyRefreshTask")
                .as(AtomicBoolean.class);
        boolean wasRefreshing = refreshing.get();
        client.call("refreshPartitions"); // Also closes the connections to nodes that the cleanup has removed.
        reconnect();
        reconnect(); // A redirect can have moved a late pop to a connection that had already answered.
        if (wasRefreshing) { // It can install the topology of the last test.
            Polling.until("an earlier topology refresh has ended", () -> !refreshing.get());
            client.call("refreshPartitions");
        }
    }

    @Override
    public boolean hasAbandonedPop() {
        return connections().stream().anyMatch(LettuceConnection::hasAbandonedPop);
    }

    /** Cancels the refresh that an earlier Sentinel event has scheduled for a master/replica connection. */
    public static void cancelRefresh(Object connection) {
        MutedRefresh.install(new Reflected(connection));
    }

    /** Reloads the nodes of a master/replica connection, which Lettuce does five seconds after a Sentinel event. */
    public void refreshFromSentinels(Object connection) {
        cancelRefresh(connection);
        Reflected provider =
                new Reflected(connection).call("getChannelWriter").field("masterReplicaConnectionProvider");
        Reflected uri = provider.field("initialRedisUri");
        Reflected sentinels = client.create(
                "io.lettuce.core.masterreplica.SentinelTopologyProvider", uri.call("getSentinelMasterId"), client, uri);
        provider.call("setKnownNodes", sentinels.call("getNodes"));
    }

    /** Reconnects what is broken, and gives up early, because the client's server may be down on purpose. */
    public void tryReconnect() {
        List<LettuceConnection> pending = new ArrayList<>(connections());
        Polling.atMost(TRY_TIMEOUT, "all connections of Lettuce are open", () -> {
            pending.removeIf(it -> it.advance(null) || it.reconnects() > 2);
            return pending.isEmpty();
        });
    }

    /** Returns true if a connection is broken, and the client's options forbid a reconnect. */
    public boolean hasLostAConnection() {
        return connections().stream().anyMatch(LettuceConnection::isLost);
    }

    /** Returns true if the client has an open channel to this port. */
    public boolean isConnectedTo(int port) {
        return connections().stream().anyMatch(it -> it.isConnectedTo(port));
    }

    /** Returns true if the client has lost a channel to this port, and has not opened the next. */
    public boolean isReconnectingTo(int port) {
        return connections().stream().anyMatch(it -> it.isReconnectingTo(port));
    }

    /** Returns true if a cluster client has routed a command to this port, and still holds that connection. */
    public boolean hasRoutedTo(int port) {
        return connections().stream()
                .anyMatch(it -> !it.isDefaultOfCluster() && (it.isConnectedTo(port) || it.isReconnectingTo(port)));
    }

    /** Returns true if a command waits for a reconnect to this port. */
    public boolean hasQueuedCommandFor(int port) {
        return connections().stream().anyMatch(it -> it.isReconnectingTo(port) && it.hasQueuedCommand());
    }

    private void reconnect() {
        List<LettuceConnection> pending = new ArrayList<>(connections());
        if (DeploymentMode.of(deployment) == DeploymentMode.SENTINEL) {
            Set<Integer> all = NodePorts.of(deployment, deployment.nodes());
            Set<Integer> replicas = NodePorts.ofReplicas(deployment);
            pending.forEach(it -> it.leaveWrongNode(all, replicas));
        }
        Deployment nodes = Handles.deployment(deployment);
        LatePolls polls = nodes.usesRedisServer() ? null : new LatePolls(nodes);
        Polling.until("all connections of Lettuce are open", () -> {
            pending.removeIf(it -> it.advance(polls));
            return pending.isEmpty();
        });
    }

    private List<LettuceConnection> connections() {
        return client.field("closeableResources").elements().stream()
                .filter(resource -> resource.isA("RedisChannelHandler"))
                .map(LettuceConnection::new)
                .toList();
    }
}
