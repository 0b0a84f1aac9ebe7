package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedSentinel;
import io.clusterjar.frameworks.recovery.LettuceRecovery;
import io.clusterjar.spring.FailoverAdvice.Finding;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.springframework.data.redis.connection.NamedNode;
import org.springframework.data.redis.connection.RedisSentinelConfiguration;
import org.springframework.data.redis.connection.lettuce.LettucePoolingClientConfiguration;

/** Finds the settings that a Lettuce connection factory lacks to leave a master which the sentinels have replaced. */
final class SentinelAdvice {
    private SentinelAdvice() {}

    /**
     * Returns a finding if the factory has used a replaced master, and has not followed the failover.
     *
     * @param isUnanswered true if the test has failed because a command of Lettuce got no reply
     * @param isOnlySuspect true if, in addition, no other factory can have sent that command
     */
    static Optional<Finding> inspect(
            LettuceFactory factory, EmbeddedSentinel deployment, boolean isUnanswered, boolean isOnlySuspect) {
        NamedNode group = factory.servers() instanceof RedisSentinelConfiguration servers ? servers.getMaster() : null;
        String name = group == null ? null : group.getName();
        Optional<ClusterNode> master =
                name == null ? Optional.empty() : deployment.queryAtomically(() -> promotedMaster(deployment, name));
        if (master.isEmpty()) {
            return Optional.empty();
        }
        LettuceRecovery connections = new LettuceRecovery(factory.client(), deployment);
        boolean hasFollowed = !isUnanswered && portsOf(master.get()).anyMatch(connections::isConnectedTo);
        // The end of a power loss resets the connection, which then no longer identifies the factory or its master.
        boolean isAssumed = isOnlySuspect && deployment.masterNames().size() == 1;
        for (ClusterNode node : deployment.nodes()) {
            if (node.equals(master.get())) {
                continue;
            }
            boolean isConnected = portsOf(node).anyMatch(connections::isConnectedTo);
            boolean isUsed = isConnected
                    || portsOf(node).anyMatch(connections::isReconnectingTo)
                    || (isAssumed && node.isRunning());
            if ((isConnected && !followsEvents(factory)) || (isUsed && node.isMaster() && !hasFollowed)) {
                return Optional.of(new Finding(factory.bean(), node, remedies(factory), hints(factory)));
            }
        }
        return Optional.empty();
    }

    /** With any ReadFrom, Spring opens a master/replica connection, which subscribes to the sentinels. */
    private static boolean followsEvents(LettuceFactory factory) {
        return factory.settings().getReadFrom().isPresent();
    }

    /** Returns the master with this name, if it results from a failover. Only that raises the epoch from 0. */
    private static Optional<ClusterNode> promotedMaster(EmbeddedSentinel deployment, String name) {
        return deployment.sentinels().stream()
                .filter(sentinel -> sentinel.configEpochOf(name) > 0)
                .max(Comparator.comparingLong(sentinel -> sentinel.configEpochOf(name)))
                .flatMap(sentinel -> sentinel.masterNamed(name));
    }

    private static IntStream portsOf(ClusterNode node) {
        return IntStream.concat(
                IntStream.of(node.port()),
                node.deployment().clientViews().stream().mapToInt(it -> it.portOf(node)));
    }

    private static List<String> remedies(LettuceFactory factory) {
        List<String> lines = new ArrayList<>();
        if (!followsEvents(factory)) {
            lines.add("Lettuce queries the sentinels only when it reconnects, in production and with FAST_FAILOVER");
            lines.add("Set " + ConnectionProperties.PREFIX
                    + "lettuce.read-from=upstream, so that it follows their events");
            lines.add(
                    "If you create the factory, call readFrom(ReadFrom.UPSTREAM) on LettuceClientConfiguration.builder()");
        }
        FailoverAdvice.timeoutRemedy(factory).ifPresent(lines::add);
        return lines;
    }

    private static List<String> hints(LettuceFactory factory) {
        return !followsEvents(factory) && factory.settings() instanceof LettucePoolingClientConfiguration
                ? List.of("If the application uses transactions, also set " + ConnectionProperties.PREFIX
                        + "lettuce.pool.enabled=false: failed ones can exhaust the pool")
                : List.of();
    }
}
