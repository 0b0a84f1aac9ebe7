package io.clusterjar.edge.internal.monitor;

import java.util.function.DoubleSupplier;
import org.jspecify.annotations.Nullable;

/**
 * A gauge that is published through Micrometer and JMX.
 *
 * @param name the name without the prefix {@code clusterjar.}
 * @param node the name of the node, or null for a gauge of the whole machine
 * @param unit the base unit, or null for a gauge that is 0 or 1
 * @param value returns NaN if the value is unknown, and never blocks
 */
public record Meter(
        String name, @Nullable String node, @Nullable String unit, String description, DoubleSupplier value) {}
