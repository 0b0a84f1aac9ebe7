package io.clusterjar.edge.internal.monitor;

import io.clusterjar.edge.EdgeHealth;
import io.clusterjar.internal.deployment.NodeGauge;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;

/** Renders health, the heap and meters in Prometheus' text format. A meter has the name that Micrometer gives it. */
final class PrometheusText {
    static final String CONTENT_TYPE = "text/plain; version=0.0.4; charset=utf-8";

    private PrometheusText() {}

    /** Returns the page. It leaves out the values that are unknown or do not apply. */
    static String of(String machine, EdgeHealth health, List<Meter> meters) {
        List<Meter> all = new ArrayList<>(processMeters(health));
        all.addAll(Meter.ofReasons(() -> health));
        all.addAll(meters);
        Map<String, StringBuilder> families = new LinkedHashMap<>();
        for (Meter meter : all) {
            double value = meter.value().getAsDouble();
            if (Double.isFinite(value)) {
                String name = nameOf(meter);
                StringJoiner labels = new StringJoiner(",", "{", "} ");
                meter.tags(machine).forEach((tag, text) -> labels.add(tag + "=" + quote(text)));
                families.computeIfAbsent(name, _ -> header(name, meter))
                        .append(name + labels)
                        .append((value == (long) value ? Long.toString((long) value) : value) + "\n");
            }
        }
        return String.join("", families.values());
    }

    private static List<Meter> processMeters(EdgeHealth health) {
        Runtime jvm = Runtime.getRuntime();
        return List.of(
                new Meter("live", null, null, "0 if the process should be restarted", () -> health.isLive() ? 1 : 0),
                new Meter("ready", null, null, "1 if the machine can serve requests", () -> health.isReady() ? 1 : 0),
                new Meter("reasons", null, "reasons", "Number of current problems", health.reasons()::size),
                new Meter(
                        "heap.used",
                        null,
                        "bytes",
                        "Java heap in use, including garbage",
                        () -> jvm.totalMemory() - jvm.freeMemory()),
                new Meter("heap.max", null, "bytes", "Limit of the Java heap", jvm::maxMemory));
    }

    private static String nameOf(Meter meter) {
        String name = (NodeGauge.PREFIX + meter.name()).replaceAll("\\W", "_");
        String suffix = meter.unit() == null ? "" : "_" + meter.unit();
        return name.endsWith(suffix) ? name : name + suffix;
    }

    private static StringBuilder header(String name, Meter meter) {
        return new StringBuilder("# HELP " + name + " " + meter.description() + "\n# TYPE " + name + " gauge\n");
    }

    private static String quote(String label) {
        return '"' + label.replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n") + '"';
    }
}
