package io.clusterjar.internal.settings;

import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.sentinel.SentinelEnvironment;
import io.clusterjar.internal.launch.NodeDefinition;
import io.clusterjar.internal.launch.SentinelLayout;
import io.clusterjar.runtime.os.SystemSentinelEnvironment;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The specification of a deployment's sentinels.
 *
 * @param shape the monitored masters
 * @param config the parameters of every sentinel
 * @param ports the port of each sentinel, or 0 for a free port
 * @param runsScripts whether scripts run as processes
 */
public record SentinelGroupSpec(SentinelLayout shape, ServerConfig config, List<Integer> ports, boolean runsScripts) {
    private static final String DOWN_AFTER = "down-after-milliseconds";
    private static final String FAILOVER_TIMEOUT = "failover-timeout";

    /** Returns the server definitions. In virtual time, sentinels have no access to the host. */
    public List<NodeDefinition> definitions(boolean realTime) {
        SentinelEnvironment environment =
                realTime ? new SystemSentinelEnvironment(runsScripts) : SentinelEnvironment.NONE;
        List<NodeDefinition> definitions = new ArrayList<>();
        for (int port : ports) {
            definitions.add(NodeDefinition.ofSentinel(definitions.size(), config, port, environment));
        }
        return definitions;
    }

    public Duration downAfter() {
        return option(DOWN_AFTER, Duration.ofSeconds(30));
    }

    public Duration failoverTimeout() {
        return option(FAILOVER_TIMEOUT, Duration.ofMinutes(3));
    }

    private Duration option(String prefix, Duration defaultValue) {
        return shape.options().stream()
                .filter(line -> line.startsWith(prefix))
                .findFirst()
                .map(line -> line.substring(line.indexOf('"') + 1, line.length() - 1))
                .map(value -> Duration.ofMillis(Long.parseLong(value)))
                .orElse(defaultValue);
    }

    /** Returns a copy for the first {@code masters} names, with the given number of replicas, on free ports. */
    public SentinelGroupSpec resized(int masters, int replicas) {
        List<String> names = shape.names();
        if (masters > names.size()) {
            throw new IllegalArgumentException("masters=" + masters + " exceeds the number of master names " + names);
        }
        SentinelLayout other = new SentinelLayout(
                names.subList(0, masters), replicas, shape.quorums().subList(0, masters), shape.options());
        return new SentinelGroupSpec(other, config, ports.stream().map(_ -> 0).toList(), runsScripts);
    }

    @Override
    public boolean equals(@Nullable Object other) {
        return other instanceof SentinelGroupSpec that
                && shape.equals(that.shape)
                && config.hasSameValues(that.config)
                && ports.equals(that.ports)
                && runsScripts == that.runsScripts;
    }

    @Override
    public int hashCode() {
        return shape.hashCode() * 31 + ports.hashCode();
    }

    @Override
    public String toString() {
        return "sentinels=" + ports.size() + " quorum=" + shape.quorums().getFirst();
    }
}
