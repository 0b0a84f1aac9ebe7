package io.clusterjar.internal.managed;

import io.clusterjar.engine.port.net.StreamPlane;
import io.clusterjar.internal.launch.ManagedNode;
import io.clusterjar.runtime.NodeRuntime;
import io.clusterjar.runtime.virtualnet.LinkConditions;
import io.clusterjar.runtime.virtualnet.LinkId;

/**
 * Decides whether the control plane can use a node. It reads the node's state and the link faults instead of sending
 * requests, so journals and statistics show only the test's clients. Called at a safepoint.
 */
record HealthCheck(NodeRuntime runtime) {
    /** The control plane's network endpoint. It is on no side of a partition, but an isolation cuts it off. */
    private static final String ENDPOINT = "control-plane";

    boolean passes(ManagedNode node) {
        return node.state() == ManagedNode.State.RUNNING
                && !node.isAsleep()
                && !node.isLoading()
                && !isCut(ENDPOINT, node.name())
                && !isCut(node.name(), ENDPOINT);
    }

    private boolean isCut(String from, String to) {
        LinkConditions conditions = runtime.network().conditions(new LinkId(from, to, StreamPlane.CLIENT));
        return conditions != null && conditions.cut(runtime.time().heartbeatNs()) != null;
    }
}
