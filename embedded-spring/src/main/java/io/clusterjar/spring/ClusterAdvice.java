package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.frameworks.Reflected;
import io.clusterjar.frameworks.RoleChanges;
import io.clusterjar.frameworks.recovery.LettuceRecovery;
import io.clusterjar.spring.FailoverAdvice.Finding;
import io.lettuce.core.cluster.ClusterClientOptions;
import io.lettuce.core.cluster.ClusterTopologyRefreshOptions;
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
    private final Partitions topology;
    private final LettuceRecovery connections;

    /** True if the test has failed because a command of Lettuce got no reply, or because its own wait has timed out. */
    private final boolean hasTimedOut;

    /** True if a command of Lettuce got no reply, and no other factory can have sent it. */
    private final boolean isOnlySuspect;

    private ClusterAdvice(
            LettuceFactory factory,
            EmbeddedCluster cluster,
            Partitions topology,
            boolean hasTimedOut,
            boolean isOnlySuspect) {
        this.factory = factory;
        this.cluster = cluster;
        this.topology = topology;
        connections = new LettuceRecovery(factory.client(), cluster);
        this.hasTimedOut = hasTimedOut;
        this.isOnlySuspect = isOnlySuspect;
    }

    /** Returns a finding if the factory has used a replaced master, and has not followed the failover. */
    static Optional<Finding> inspect(
            LettuceFactory factory, EmbeddedCluster cluster, boolean hasTimedOut, boolean isOnlySuspect) {
        // The getter would load the topology of a factory that has never connected.
        if (!(factory.client() instanceof RedisClusterClient client)
                || !(new Reflected(client).field("partitions").value() instanceof Partitions topology)) {
            return Optional.empty();
        }
        ClusterAdvice advice = new ClusterAdvice(factory, cluster, topology, hasTimedOut, isOnlySuspect);
        return cluster.nodes().stream()
                .flatMap(advice::entryOf)
                .filter(known -> known.getRole().isUpstream() && advice.isStuckOn(known))
                .max(Comparator.comparing(ClusterAdvice::isRouted)) // After two failovers, that is the second.
                .map(advice::findingFor);
    }

    private Stream<RedisClusterNode> entryOf(ClusterNode node) {
        return Stream.ofNullable(topology.getPartitionByNodeId(node.id()));
    }

    /** Returns the promoted nodes that have taken over this node's slots, or have become its master. */
    private List<ClusterNode> successorsOf(ClusterNode old) {
        Set<String> promoted = RoleChanges.of(cluster);
        return cluster.masters().stream()
                .filter(master -> promoted.contains(master.name()))
                .filter(master -> old.isMaster()
                        ? master.configEpoch() > old.configEpoch()
                                && old.slots().stream().anyMatch(range -> master.owns(range.first()))
                        : old.master().equals(Optional.of(master)))
                .toList();
    }

    /** Returns true if the client's topology still gives slots to this node. */
    private static boolean isRouted(RedisClusterNode known) {
        return !known.getSlots().isEmpty();
    }

    private boolean isStuckOn(RedisClusterNode known) {
        ClusterNode old = cluster.node(known.getNodeId());
        List<ClusterNode> successors = cluster.queryAtomically(() -> successorsOf(old));
        if (successors.isEmpty()) {
            return false;
        }
        if (!isUsed(known)) {
            // A failed first connect leaves no connection that would identify the factory.
            return isRouted(known) && isOnlySuspect;
        }
        // A demoted master redirects a client whose topology is stale.
        boolean hasFollowed = (!isRouted(known) || !old.isMaster())
                && successors.stream().flatMap(this::entryOf).anyMatch(this::isUsed);
        // Lettuce does not resend the commands that it has already given to the old master. If the end of a pause has
        // just redirected them, only the failure shows that they have waited.
        return !hasFollowed
                || hasTimedOut
                || connections.hasQueuedCommandFor(known.getUri().getPort());
    }

    private boolean isUsed(RedisClusterNode known) {
        return connections.hasRoutedTo(known.getUri().getPort());
    }

    private Finding findingFor(RedisClusterNode known) {
        List<String> remedies = new ArrayList<>();
        FailoverAdvice.timeoutRemedy(factory).ifPresent(remedies::add);
        if (!refreshesPeriodically()) {
            // Own options replace the property, and with Lettuce 6 also the timeout of reactive commands.
            remedies.add("Set " + ConnectionProperties.PREFIX + "lettuce.cluster.refresh.period=5s");
            remedies.add("If your code creates the factory or its options, that property has no effect:");
            remedies.add("  set ClusterClientOptions with enablePeriodicRefresh(Duration.ofSeconds(5))"
                    + " and TimeoutOptions.enabled()");
        }
        List<String> hints = hasNodeFilter()
                ? List.of()
                : List.of("A command for all masters, such as KEYS, also needs the nodeFilter"
                        + " in the manual's \"Client configuration\"");
        return new Finding(factory.bean(), cluster.node(known.getNodeId()), remedies, hints);
    }

    private ClusterClientOptions options() {
        return factory.client().getOptions() instanceof ClusterClientOptions options
                ? options
                : ClusterClientOptions.create();
    }

    private boolean hasNodeFilter() {
        return !options().getNodeFilter().equals(ClusterClientOptions.DEFAULT_NODE_FILTER);
    }

    /** An adaptive refresh does not suffice, because a silent master fires no trigger. */
    private boolean refreshesPeriodically() {
        ClusterTopologyRefreshOptions refresh = options().getTopologyRefreshOptions();
        return refresh.isPeriodicRefreshEnabled() && refresh.getRefreshPeriod().compareTo(MAX_REFRESH_PERIOD) <= 0;
    }
}
