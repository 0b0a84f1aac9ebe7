package io.clusterjar.spring;

import io.clusterjar.ClusterNode;
import io.clusterjar.RedisDeployment;
import io.clusterjar.access.Handles;
import io.micrometer.core.instrument.FunctionTimer;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.BaseUnits;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.concurrent.TimeUnit;
import java.util.function.ToDoubleFunction;
import java.util.stream.Stream;

/**
 * Binds meters for commands, keys, memory, clients, replication lag and epoch, tagged with the node name. The gauges of
 * a node that is not running report NaN.
 */
final class NodeMeters implements MeterBinder {
    private static final String PREFIX = "clusterjar.";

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
                            PREFIX + "commands", node, it -> (long) calls.read(it), micros::read, TimeUnit.MICROSECONDS)
                    .tags(tags)
                    .register(registry);
            gauge("keys", node, ClusterNode::keyCount, "keys", tags, registry);
            gauge("memory.used", node, it -> info(it, "memory", "used_memory"), BaseUnits.BYTES, tags, registry);
            gauge(
                    "clients",
                    node,
                    it -> info(it, "clients", "connected_clients"),
                    BaseUnits.CONNECTIONS,
                    tags,
                    registry);
            gauge("replication.lag", node, NodeMeters::lagBytes, BaseUnits.BYTES, tags, registry);
            gauge("epoch", node, ClusterNode::currentEpoch, "elections", tags, registry);
        }
    }

    private static void gauge(
            String name,
            ClusterNode node,
            ToDoubleFunction<ClusterNode> value,
            String unit,
            Tags tags,
            MeterRegistry registry) {
        Gauge.builder(PREFIX + name, node, running(value))
                .baseUnit(unit)
                .tags(tags)
                .register(registry);
    }

    private static ToDoubleFunction<ClusterNode> running(ToDoubleFunction<ClusterNode> value) {
        return node -> node.isRunning() ? value.applyAsDouble(node) : Double.NaN;
    }

    private static double lagBytes(ClusterNode node) {
        return node.master()
                .filter(ClusterNode::isRunning)
                .map(master -> (double) Math.max(0, master.replicationOffset() - node.replicationOffset()))
                .orElse(0.0);
    }

    private static double info(ClusterNode node, String section, String field) {
        return String.valueOf(Handles.server(node).administer("INFO", section))
                .lines()
                .filter(line -> line.startsWith(field + ":"))
                .mapToDouble(line -> Double.parseDouble(line.substring(field.length() + 1)))
                .findFirst()
                .orElse(Double.NaN);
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
