package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.edge.internal.monitor.Impact;
import io.clusterjar.edge.internal.monitor.Monitor;
import io.clusterjar.edge.internal.monitor.OutboxCount;
import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.edge.internal.monitor.StopAdvice;
import io.clusterjar.internal.deployment.Server;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Turns what a driver does into the events and the health of its machine. Used by the driver's thread. */
final class ClusterReporter implements DriverListener {
    static final String CONDITION = "cluster";

    private final Monitor monitor;
    private boolean settled;
    private List<String> missing = List.of();

    ClusterReporter(Monitor monitor) {
        this.monitor = monitor;
        monitor.setCondition(CONDITION, Impact.DEGRADED, ReasonCode.SETTLING.because("looking for the peers"));
        monitor.setSynced(false);
        monitor.setStopAdvice(StopAdvice.unsafe("looking for the peers"));
    }

    /** A machine stays synced, so that the failure of another cannot take it out of service. */
    @Override
    public void onRedundancy(boolean synced, StopAdvice advice) {
        if (synced) {
            monitor.setSynced(true);
        }
        monitor.setStopAdvice(advice);
    }

    /** The remedy of {@code WRONG_DIRECTORY} would delete undelivered events. */
    @Override
    public void onRemoved(String text) {
        String warning = OutboxCount.removalWarning(monitor.outboxCount().get());
        if (warning.isEmpty()) {
            DriverListener.super.onRemoved(text);
        } else {
            onState(ReasonCode.OUTBOX_UNDELIVERED.because(text + ". " + warning));
            onRedundancy(false, StopAdvice.unsafe(text + ". " + warning));
        }
    }

    /** Ignores a change of the cause, because network errors vary during one outage. */
    @Override
    public void onMissing(List<MissingPeer> peers) {
        List<String> names = peers.stream().map(MissingPeer::name).toList();
        if (!missing.containsAll(names)) {
            monitor.warn(EdgeEvent.Type.CLUSTER_CHANGED, null, "is waiting for peers: " + MissingPeer.describe(peers));
        }
        missing = names;
    }

    @Override
    public void onStep(Server node, String text, boolean warning) {
        if (warning) {
            monitor.warn(EdgeEvent.Type.CLUSTER_CHANGED, node.name(), text);
        } else {
            monitor.info(EdgeEvent.Type.CLUSTER_CHANGED, node.name(), text);
        }
    }

    @Override
    public void onState(@Nullable Reason pending) {
        if (pending != null) {
            monitor.setCondition(CONDITION, Impact.DEGRADED, pending);
        } else if (!settled) {
            monitor.info(EdgeEvent.Type.CLUSTER_CHANGED, null, "all masters and replicas are in place");
        }
        settled = pending == null;
        if (settled) {
            monitor.clearCondition(CONDITION);
        }
    }

    @Override
    public void onUnserved(@Nullable Reason problem) {
        report("slots", Impact.NOT_READY, problem);
    }

    @Override
    public void onUnconfirmed(@Nullable Reason problem, Impact impact) {
        report("confirmation", impact, problem);
    }

    @Override
    public void onOutnumbered(@Nullable Reason problem) {
        report("split", Impact.NOT_READY, problem);
    }

    @Override
    public void onAddresses(@Nullable Reason problem) {
        report("addresses", Impact.DEGRADED, problem);
    }

    @Override
    public void onRedirects(@Nullable Reason problem) {
        report("redirects", Impact.NOT_READY, problem);
    }

    @Override
    public void onClocks(@Nullable Reason problem) {
        report("clocks", Impact.DEGRADED, problem);
    }

    @Override
    public void onResize(@Nullable Reason resize) {
        report("resize", Impact.DEGRADED, resize);
    }

    @Override
    public void onModules(@Nullable Reason problem) {
        report("modules", Impact.DEGRADED, problem);
    }

    private void report(String condition, Impact impact, @Nullable Reason problem) {
        if (problem == null) {
            monitor.clearCondition(condition);
        } else {
            monitor.setCondition(condition, impact, problem);
        }
    }
}
