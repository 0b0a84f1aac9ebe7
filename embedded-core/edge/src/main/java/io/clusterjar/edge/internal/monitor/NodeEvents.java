package io.clusterjar.edge.internal.monitor;

import io.clusterjar.NodeState;
import io.clusterjar.edge.EdgeEvent;
import io.clusterjar.engine.node.NodeVitals;
import io.clusterjar.engine.persistence.rdb.VersionAdvice;
import io.clusterjar.internal.deployment.DiskSpace;
import io.clusterjar.internal.deployment.OperationalState;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Publishes the differences between the successive states of one node as events. Not thread-safe. */
final class NodeEvents {
    /** The time after which a first connection to a master counts as failed, even without an error. */
    static final long CONNECT_GRACE_MS = 10_000;

    private final Monitor monitor;
    private final String node;
    private final ProblemEvents obstacles;

    // The state that the events so far have described.
    private boolean started;
    private boolean restarts;
    private @Nullable String role;
    private @Nullable Boolean linkUp;
    private @Nullable String linkFailure;
    private long connectingSinceMs;
    private @Nullable String diskError;
    private @Nullable String diskShortage;
    private @Nullable Boolean clusterOk;

    NodeEvents(Monitor monitor, String node) {
        this.monitor = monitor;
        this.node = node;
        obstacles = new ProblemEvents(monitor, node);
    }

    void update(NodeSample sample) {
        OperationalState state = sample.state();
        updateDiskSpace(sample);
        if (state.state() == NodeState.DOWN) {
            if (started) {
                monitor.warn(EdgeEvent.Type.NODE_STOPPED, node, "stopped" + suffix(sample.stopCause()));
            }
            started = false;
            linkUp = null;
            clusterOk = null;
            return;
        }
        NodeVitals vitals = state.vitals();
        if (vitals == null || (state.loading() && !started)) {
            return;
        }
        updateRole(sample);
        if (!state.isMaster()) {
            updateLink(sample, vitals.link().failure());
        }
        updateDiskError(state.diskError().orElse(null));
        obstacles.update(ObstacleProblems.of(state));
        if (state.clustered()) {
            updateCluster(state.status().clusterOk());
        }
    }

    private void updateRole(NodeSample sample) {
        OperationalState state = sample.state();
        String current = state.isMaster() ? "a master" : "a replica of " + sample.master();
        if (started && current.equals(role)) {
            return;
        }
        if (!started) {
            String place = sample.address().endsWith(":0") ? " without a port" : " on " + sample.address();
            monitor.info(
                    EdgeEvent.Type.NODE_STARTED,
                    node,
                    (restarts ? "restarted" : "started") + place + " as " + current + ", with "
                            + state.status().keys() + " keys");
        } else if (state.clustered()
                && state.isMaster()
                && !state.status().slots().isEmpty()) {
            monitor.warn(EdgeEvent.Type.FAILOVER, node, "is now a master after a failover; it was " + role);
        } else {
            monitor.info(EdgeEvent.Type.ROLE_CHANGED, node, "is now " + current + "; it was " + role);
        }
        started = true;
        restarts = true;
        role = current;
        linkUp = null;
        linkFailure = null;
        connectingSinceMs = sample.timeMs();
    }

    private void updateLink(NodeSample sample, @Nullable String failure) {
        String master = sample.master();
        if (sample.state().isLinkUp()) {
            if (!Boolean.TRUE.equals(linkUp)) {
                monitor.info(EdgeEvent.Type.LINK_UP, node, "is in sync with its master " + master);
            }
            linkUp = true;
            linkFailure = null;
            return;
        }
        boolean newFailure = failure != null && !failure.equals(linkFailure);
        boolean overdue = linkUp == null && sample.timeMs() - connectingSinceMs >= CONNECT_GRACE_MS;
        if (Boolean.TRUE.equals(linkUp)) {
            monitor.warn(EdgeEvent.Type.LINK_DOWN, node, "lost the link to its master " + master + suffix(failure));
        } else if (newFailure || overdue) {
            monitor.warn(EdgeEvent.Type.LINK_DOWN, node, "is not in sync with its master " + master + suffix(failure));
        } else {
            return;
        }
        linkUp = false;
        linkFailure = failure;
    }

    private void updateDiskError(@Nullable String error) {
        if (error != null && !error.equals(diskError)) {
            monitor.warn(EdgeEvent.Type.DISK_FAILED, node, error);
        } else if (error == null && diskError != null) {
            monitor.info(EdgeEvent.Type.DISK_OK, node, "can write to the disk again");
        }
        diskError = error;
    }

    private void updateDiskSpace(NodeSample sample) {
        DiskSpace space = sample.state().diskSpace();
        String shortage = sample.diskShortage();
        if (space == null || Objects.equals(shortage, diskShortage)) {
            return;
        }
        String free = ": " + space.freeBytes() / 1024 + " of " + space.totalBytes() / 1024 + " KiB are free";
        if (shortage != null) {
            monitor.warn(EdgeEvent.Type.DISK_LOW, node, shortage + free);
        } else {
            monitor.info(EdgeEvent.Type.DISK_OK, node, "the disk has enough space again" + free);
        }
        diskShortage = shortage;
    }

    /** Publishes nothing for a node that has just started, because the cluster is always down for it at first. */
    private void updateCluster(boolean ok) {
        if (ok && !Boolean.TRUE.equals(clusterOk)) {
            monitor.info(EdgeEvent.Type.CLUSTER_UP, node, "the cluster is up");
        } else if (!ok && Boolean.TRUE.equals(clusterOk)) {
            monitor.warn(EdgeEvent.Type.CLUSTER_DOWN, node, "the cluster is down");
        }
        clusterOk = ok;
    }

    static String suffix(@Nullable String cause) {
        return cause == null ? "" : ": " + VersionAdvice.forEdge(cause);
    }
}
