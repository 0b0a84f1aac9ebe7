package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.access.Handles;
import io.clusterjar.frameworks.recovery.LettuceRecovery;
import io.clusterjar.frameworks.recovery.Reflected;
import io.clusterjar.spring.FailoverAdvice.Finding;
import io.lettuce.core.RedisCommandExecutionException;
import io.lettuce.core.RedisException;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions.RefreshTrigger;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.models.partitions.Partitions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Finds the settings that a Lettuce connection factory lacks to leave the replaced master of a cluster. */
final class ClusterAdvice {
    /** With a longer period, the refresh can come too late for the 60s of a wait. */
    private static final Duration MAX_REFRESH_PERIOD = Duration.ofSeconds(30);

    private static final int MAX_CAUSES = 32;

    private final LettuceFactory factory;
    private final EmbeddedCluster cluster;
    private final LettuceRecovery connections;

    /** True if the test has failed because a command of Lettuce got no reply. */
    private final boolean isUnanswered;

    private ClusterAdvice(LettuceFactory factory, EmbeddedCluster cluster, Throwable failure) {
        this.factory = factory;
        this.cluster = cluster;
        connections = new LettuceRecovery(factory.client(), cluster);
        isUnanswered = Stream.iterate(failure, Objects::nonNull, Throwable::getCause)
                .limit(MAX_CAUSES)
                .anyMatch(it -> it instanceof RedisException && !(it instanceof RedisCommandExecutionException));
    }

    /** Returns a finding if a replaced master blocks the commands of the factory. */
    static Optional<Finding> inspect(LettuceFactory factory, EmbeddedCluster cluster, Throwable failure) {
        // The getter would load the topology of a factory that has never connected.
        if (!(factory.client() instanceof RedisClusterClient client)
                || !(new Reflected(client).field("partitions").value() instanceof Partitions topology)) {
            return Optional.empty();
        }
        ClusterAdvice advice = new ClusterAdvice(factory, cluster, failure);
        return cluster.nodes().stream()
                .filter(node -> cluster.queryAtomically(() -> advice.isReplaced(node)))
                .flatMap(old -> advice.inspect(old, topology.getPartitionByNodeId(old.id())).stream())
                .findFirst();
    }

    /** Returns true if a promoted node has taken over this node's slots, or has become its master. */
    private boolean isReplaced(ClusterNode old) {
        Set<String> promoted = Handles.deployment(cluster).launcher().recorder().nodesWithChangedRole();
        return cluster.masters().stream()
                .filter(master -> promoted.contains(master.name()))
                .anyMatch(master -> old.isMaster()
                        ? master.configEpoch() > old.configEpoch()
                                && old.slots().stream().anyMatch(range -> master.owns(range.first()))
                        : old.master().equals(Optional.of(master)));
    }

    /** @param known the old master in the client's topology */
    private Optional<Finding> inspect(ClusterNode old, @Nullable RedisClusterNode known) {
        if (known == null || !known.getRole().isUpstream()) {
            return Optional.empty();
        }
        int port = known.getUri().getPort();
        boolean isRouted = !known.getSlots().isEmpty();
        boolean hasConnection = connections.isConnectedTo(port) || connections.isReconnectingTo(port);
        // After a refresh, Lettuce does not resend the commands that it has already given to the old master.
        boolean isAffected = isRouted
                ? isUnanswered || (hasConnection && !isReachable(old, port))
                : (isUnanswered && hasConnection) || connections.hasQueuedCommandFor(port);
        if (!isAffected) {
            return Optional.empty();
        }
        List<String> remedies = new ArrayList<>();
        FailoverAdvice.timeoutRemedy(factory).ifPresent(remedies::add);
        if (isRouted && !willRefresh(old, port)) {
            remedies.add("Set " + ConnectionProperties.PREFIX + "lettuce.cluster.refresh.period=5s"
                    + " (in code: enablePeriodicRefresh in the ClusterClientOptions)");
        }
        return remedies.isEmpty() && !isUnanswered
                ? Optional.empty()
                : Optional.of(new Finding(factory.bean(), old, remedies));
    }

    private boolean isReachable(ClusterNode node, int port) {
        return cluster.clientViews().stream()
                .filter(view -> view.portOf(node) == port)
                .findFirst()
                .map(view -> view.canReach(node))
                .orElseGet(
                        () -> cluster.queryAtomically(() -> Handles.server(node).isReachableFrom(null)));
    }

    /** Only refused reconnects fire an adaptive trigger. A silent master, or one without a connection, fires none. */
    private boolean willRefresh(ClusterNode old, int port) {
        ClusterTopologyRefreshOptions refresh = factory.client().getOptions() instanceof ClusterClientOptions options
                ? options.getTopologyRefreshOptions()
                : ClusterTopologyRefreshOptions.create();
        boolean isPeriodic =
                refresh.isPeriodicRefreshEnabled() && refresh.getRefreshPeriod().compareTo(MAX_REFRESH_PERIOD) <= 0;
        return isPeriodic
                || (refresh.getAdaptiveRefreshTriggers().contains(RefreshTrigger.PERSISTENT_RECONNECTS)
                        && !old.isRunning()
                        && connections.isReconnectingTo(port));
    }
}
