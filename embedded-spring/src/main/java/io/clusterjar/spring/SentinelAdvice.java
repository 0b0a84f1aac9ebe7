package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.frameworks.recovery.LettuceRecovery;
import io.clusterjar.spring.FailoverAdvice.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import org.springframework.data.redis.connection.NamedNode;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettucePoolingClientConfiguration;

/** Finds the settings that a Lettuce connection factory lacks to leave a master which the sentinels have replaced. */
final class SentinelAdvice {
    private SentinelAdvice() {}

    /** Returns a finding if the factory is still connected to a replaced master. */
    static Optional<Finding> inspect(LettuceFactory factory, EmbeddedSentinel deployment) {
        NamedNode group = factory.servers() instanceof RedisSentinelConfiguration servers ? servers.getMaster() : null;
        String name = group == null ? null : group.getName();
        // With any ReadFrom, Spring opens a master/replica connection, which subscribes to the sentinels.
        if (name == null || factory.settings().getReadFrom().isPresent()) {
            return Optional.empty();
        }
        LettuceRecovery connections = new LettuceRecovery(factory.client(), deployment);
        return deployment
                .queryAtomically(() -> promotedMaster(deployment, name))
                .flatMap(master -> deployment.nodes().stream()
                        .filter(node -> !node.equals(master) && isConnected(connections, node))
                        .findFirst())
                .map(old -> new Finding(factory.bean(), old, remedies(factory)));
    }

    /** Returns the master with this name, if it results from a failover. Only that raises the epoch from 0. */
    private static Optional<ClusterNode> promotedMaster(EmbeddedSentinel deployment, String name) {
        return deployment.sentinels().stream()
                .filter(sentinel -> sentinel.configEpochOf(name) > 0)
                .max(Comparator.comparingLong(sentinel -> sentinel.configEpochOf(name)))
                .flatMap(sentinel -> sentinel.masterNamed(name));
    }

    private static boolean isConnected(LettuceRecovery connections, ClusterNode node) {
        return connections.isConnectedTo(node.port())
                || node.deployment().clientViews().stream().anyMatch(it -> connections.isConnectedTo(it.portOf(node)));
    }

    private static List<String> remedies(LettuceFactory factory) {
        List<String> lines = new ArrayList<>();
        lines.add("Lettuce queries the sentinels only when it reconnects, in production and with FAST_FAILOVER");
        lines.add(
                BootVersion.CURRENT.hasReadFromProperty()
                        ? "Set " + ConnectionProperties.PREFIX
                                + "lettuce.read-from=upstream, so that it follows their events"
                        : "Call readFrom(ReadFrom.UPSTREAM) in a LettuceClientConfigurationBuilderCustomizer bean");
        lines.add(
                "If you create the factory, call readFrom(ReadFrom.UPSTREAM) on LettuceClientConfiguration.builder()");
        FailoverAdvice.timeoutRemedy(factory).ifPresent(lines::add);
        if (factory.settings() instanceof LettucePoolingClientConfiguration) {
            lines.add("If the application uses transactions, also set " + ConnectionProperties.PREFIX
                    + "lettuce.pool.enabled=false: failed ones can exhaust the pool");
        }
        return lines;
    }
}
