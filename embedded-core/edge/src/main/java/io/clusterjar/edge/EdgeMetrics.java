package io.clusterjar.edge;

import io.clusterjar.edge.internal.monitor.Meter;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.internal.deployment.NodeGauge;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tags;
import io.micrometer.core.instrument.binder.MeterBinder;
import java.util.Objects;
import java.util.function.DoubleSupplier;

/**
 * Publishes the gauges of an {@link EdgeRedis} through Micrometer. Only this class needs {@code micrometer-core}.
 *
 * <p>The gauges are tagged with {@code machine}, and those of a node also with {@code node}, so instances that share a
 * registry need different names. {@link EdgeRedis#close()} removes the gauges from the registry.
 *
 * @since 0.1.0
 */
@SuppressWarnings("exports") // Micrometer is optional, so the module does not require it transitively
public final class EdgeMetrics implements MeterBinder {
    private final Monitor monitor;

    /** Creates a binder for a running instance. */
    public EdgeMetrics(EdgeRedis edge) {
        monitor = Objects.requireNonNull(edge, "edge").machine().monitor();
    }

    @Override
    public void bindTo(MeterRegistry registry) {
        for (Meter meter : monitor.meters()) {
            Tags tags = Tags.of("machine", monitor.machine());
            String node = meter.node();
            Gauge gauge = Gauge.builder(NodeGauge.PREFIX + meter.name(), meter.value(), DoubleSupplier::getAsDouble)
                    .strongReference(true)
                    .baseUnit(meter.unit())
                    .description(meter.description())
                    .tags(node == null ? tags : tags.and("node", node))
                    .register(registry);
            monitor.onClose(() -> registry.remove(gauge));
        }
    }
}
