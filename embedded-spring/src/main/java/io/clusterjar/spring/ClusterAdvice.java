package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.access.Handles;
import io.clusterjar.frameworks.RoleChanges;
import io.clusterjar.frameworks.recovery.LettuceRecovery;
import io.clusterjar.frameworks.recovery.Reflected;
import io.clusterjar.spring.FailoverAdvice.Finding;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions.RefreshTrigger;
import io.lettuce.core.cluster.RedisClusterClient;
import io.lettuce.core.cluster.models.partitions.Partitions;
import io.lettuce.core.cluster.models.partitions.RedisClusterNode;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** Finds the settings that a Lettuce connection factory lacks to leave the replaced master of a cluster. */
final class ClusterAdvice {
    /** With a longer period, the refresh can come too late for the 60s of a wait. */
    private static final Duration MAX_REFRESH_PERIOD = Duration.ofSeconds(30);

    private final LettuceFactory factory;
    private final EmbeddedCluster cluster;
    private final LettuceRecovery connections;

    /** True if the test has failed because a command of Lettuce got no reply. */
    private final boolean isUnanswered;

    /** True if no other factory can have sent that command. */
    private final boolean isOnlyFactory;

    private ClusterAdvice(
            LettuceFactory factory, EmbeddedCluster cluster, boolean isUnanswered, boolean isOnlyFactory) {
        this.factory = factory;
        this.cluster = cluster;
        connections = new LettuceRecovery(factory.client(), cluster);
        this.isUnanswered = isUnanswered;
        this.isOnlyFactory = isOnlyFactory;
    }

    /** Returns a finding if a replaced master blocks the commands of the factory. */
    static Optional<Finding> inspect(
            LettuceFactory factory, EmbeddedCluster cluster, boolean isUnanswered, boolean isOnlyFactory) {
        // The getter would load the topology of a factory that has never connected.
        if (!(factory.client() instanceof RedisClusterClient client)
                || !(new Reflected(client).field("partitions").value() instanceof Partitions topology)) {
            return Optional.empty();
        }
        ClusterAdvice advice = new ClusterAdvice(factory, cluster, isUnanswered, isOnlyFactory);
        return cluster.nodes().stream()
                .filter(node -> cluster.queryAtomically(() -> advice.isReplaced(node)))
                .flatMap(old -> Stream.ofNullable(topology.getPartitionByNodeId(old.id())))
                .filter(known -> known.getRole().isUpstream() && advice.blocksCommands(known))
                .max(Comparator.comparing(ClusterAdvice::isRouted)) // After two failovers, that is the second.
                .map(advice::findingFor)
                .filter(finding -> isUnanswered || !finding.remedies().isEmpty());
    }

    /** Returns true if a promoted node has taken over this node's slots, or has become its master. */
    private boolean isReplaced(ClusterNode old) {
        Set<String> promoted = RoleChanges.of(cluster);
        return cluster.masters().stream()
                .filter(master -> promoted.contains(master.name()))
                .anyMatch(master -> old.isMaster()
                        ? master.configEpoch() > old.configEpoch()
                                && old.slots().stream().anyMatch(range -> master.owns(range.first()))
                        : old.master().equals(Optional.of(master)));
    }

    /** Returns true if the client's topology still gives slots to this node. */
    private static boolean isRouted(RedisClusterNode known) {
        return !known.getSlots().isEmpty();
    }

    private boolean blocksCommands(RedisClusterNode old) {
        int port = old.getUri().getPort();
        boolean isUsed = connections.hasRoutedTo(port);
        if (!isRouted(old)) {
            // After a refresh, Lettuce does not resend the commands that it has already given to the old master.
            return (isUnanswered && isUsed) || connections.hasQueuedCommandFor(port);
        }
        // A failed first connect leaves no connection that would identify the factory.
        return isUsed
                ? isUnanswered || !isReachable(cluster.node(old.getNodeId()), port)
                : isUnanswered && isOnlyFactory;
    }

    private Finding findingFor(RedisClusterNode known) {
        ClusterNode old = cluster.node(known.getNodeId());
        List<String> remedies = new ArrayList<>();
        FailoverAdvice.timeoutRemedy(factory).ifPresent(remedies::add);
        if (isRouted(known) && !willRefresh(old, known.getUri().getPort())) {
            // Own options replace the property, and with Lettuce 6 also the timeout of reactive commands.
            remedies.add("Set " + ConnectionProperties.PREFIX + "lettuce.cluster.refresh.period=5s");
            remedies.add("If your code sets ClusterClientOptions, give them enablePeriodicRefresh"
                    + " and TimeoutOptions.enabled() instead");
        }
        List<String> hints = isUnanswered && !hasNodeFilter()
                ? List.of("A command for all masters, such as KEYS, also needs the nodeFilter"
                        + " in the manual's \"Client configuration\"")
                : List.of();
        return new Finding(factory.bean(), old, remedies, hints);
    }

    private ClusterClientOptions options() {
        return factory.client().getOptions() instanceof ClusterClientOptions options
                ? options
                : ClusterClientOptions.create();
    }

    /** Lettuce has no filter before version 6.1.6. */
    private boolean hasNodeFilter() {
        Reflected options = new Reflected(options());
        return options.hasField("nodeFilter")
                && !options.field("nodeFilter")
                        .equals(new Reflected(ClusterClientOptions.create()).field("nodeFilter"));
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
        ClusterTopologyRefreshOptions refresh = options().getTopologyRefreshOptions();
        boolean isPeriodic =
                refresh.isPeriodicRefreshEnabled() && refresh.getRefreshPeriod().compareTo(MAX_REFRESH_PERIOD) <= 0;
        return isPeriodic
                || (refresh.getAdaptiveRefreshTriggers().contains(RefreshTrigger.PERSISTENT_RECONNECTS)
                        && !old.isRunning()
                        && connections.isReconnectingTo(port));
    }
}
