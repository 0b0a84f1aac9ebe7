package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.clusterjar.internal.deployment.NodeGauge;
import io.clusterjar.internal.deployment.OperationalState;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Binds a timer of the commands and each {@link NodeGauge}, tagged with the node name. */
final class NodeMeters implements MeterBinder {
    private final RedisDeployment deployment;

    NodeMeters(RedisDeployment deployment) {
        this.deployment = deployment;
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (ClusterNode node : deployment.nodes()) {
            Tags tags = Tags.of("node", node.name());
            CommandTotal calls = new CommandTotal("calls=");
            CommandTotal micros = new CommandTotal("usec=");
            FunctionTimer.builder(
                            NodeGauge.PREFIX + "commands",
                            node,
                            it -> (long) calls.read(it),
                            micros::read,
                            TimeUnit.MICROSECONDS)
                    .tags(tags)
                    .register(registry);
            for (NodeGauge gauge : NodeGauge.values()) {
                Gauge.builder(
                                NodeGauge.PREFIX + gauge.meterName(),
                                node,
                                it -> gauge.valueIn(OperationalState.of(Handles.server(it))))
                        .baseUnit(gauge.unit())
                        .description(gauge.description())
                        .tags(tags)
                        .register(registry);
            }
        }
    }

    /** A total that never decreases, even when its node is paused, is restarted or resets its statistics. */
    private static final class CommandTotal {
        private final String field;
        private double lastSample;
        private double total;

        CommandTotal(String field) {
            this.field = field;
        }

        synchronized double read(ClusterNode node) {
            if (node.isRunning()) {
                double sample = sum(node, field);
                total += sample >= lastSample ? sample - lastSample : sample;
                lastSample = sample;
            }
            return total;
        }
    }

    /** Sums a field over lines such as {@code cmdstat_get:calls=1,usec=25,...}. */
    private static double sum(ClusterNode node, String field) {
        return String.valueOf(Handles.server(node).administer("INFO", "commandstats"))
                .lines()
                .filter(line -> line.startsWith("cmdstat_"))
                .flatMap(line -> Stream.of(line.substring(line.indexOf(':') + 1).split(",")))
                .filter(pair -> pair.startsWith(field))
                .mapToDouble(pair -> Double.parseDouble(pair.substring(field.length())))
                .sum();
    }
}
