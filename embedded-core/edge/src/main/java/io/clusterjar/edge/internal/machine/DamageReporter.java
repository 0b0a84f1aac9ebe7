package io.clusterjar.edge.internal.machine;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.internal.deployment.Server;
import io.clusterjar.internal.launch.DeploymentListener;
import io.clusterjar.internal.launch.NodeLifecycle;
import java.util.function.BiConsumer;

/** Reports the nodes of a machine that have set their files aside, at the first start or at a restart. Thread-safe. */
public final class DamageReporter implements DeploymentListener {
    private final Machine machine;
    private final NodeLifecycle lifecycle;
    private final BiConsumer<String, String> output;

    private DamageReporter(Machine machine, BiConsumer<String, String> output) {
        this.machine = machine;
        this.output = output;
        lifecycle = machine.deployment().launcher().lifecycle();
    }

    /** Publishes the reports as events. */
    static void start(Machine machine, Monitor monitor) {
        start(machine, (node, report) -> monitor.warn(EdgeEvent.Type.FILES_DAMAGED, node, report));
    }

    /** Passes the name of a node and its report to {@code output}, which must not block, until the machine closes. */
    public static void start(Machine machine, BiConsumer<String, String> output) {
        DamageReporter reporter = new DamageReporter(machine, output);
        reporter.lifecycle.addListener(reporter);
        machine.nodes().forEach(node -> reporter.onChange(node.name()));
    }

    @Override
    public void onChange(String name) {
        for (int i = 0; i < machine.nodes().size() && !isExpired(); i++) {
            Server node = machine.nodes().get(i);
            String report = node.name().equals(name) ? lifecycle.damage().pollReport(name) : null;
            if (report != null) {
                output.accept(name, report);
            }
        }
    }

    @Override
    public boolean isExpired() {
        return machine.isClosed();
    }
}
