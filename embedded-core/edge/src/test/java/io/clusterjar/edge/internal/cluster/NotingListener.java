package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.StopAdvice;
import io.clusterjar.internal.deployment.Server;
import java.util.Objects;
import java.util.function.Consumer;

/** Notes the steps and states of a simulated machine's driver, and passes its findings to the machine's health. */
final class NotingListener implements DriverListener {
    private final int machine;
    private final ClusterReporter reporter;
    private final Consumer<String> notes;
    private Reason last;

    NotingListener(int machine, ClusterReporter reporter, Consumer<String> notes) {
        this.machine = machine;
        this.reporter = reporter;
        this.notes = notes;
    }

    @Override
    public void onStep(Server node, String text, boolean warning) {
        notes.accept(node.name() + " " + text);
    }

    @Override
    public void onState(Reason pending) {
        if (!Objects.equals(pending, last)) {
            notes.accept("machine " + machine + ": " + Objects.toString(pending, ""));
        }
        last = pending;
        reporter.onState(pending);
    }

    @Override
    public void onUnserved(Reason problem) {
        reporter.onUnserved(problem);
    }

    @Override
    public void onRedundancy(boolean synced, StopAdvice advice) {
        reporter.onRedundancy(synced, advice);
    }

    @Override
    public void onUnconfirmed(Reason problem, Impact impact) {
        reporter.onUnconfirmed(problem, impact);
    }

    @Override
    public void onOutnumbered(Reason problem) {
        reporter.onOutnumbered(problem);
    }

    @Override
    public void onClocks(Reason problem) {
        reporter.onClocks(problem);
    }

    @Override
    public void onResize(Reason resize) {
        reporter.onResize(resize);
    }

    @Override
    public void onModules(Reason problem) {
        reporter.onModules(problem);
    }
}
