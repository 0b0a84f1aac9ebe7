package io.clusterjar.edge;

import io.clusterjar.edge.internal.cluster.ClusterMember;
import io.clusterjar.edge.internal.monitor.OutboxCount;
import io.clusterjar.engine.util.LazyLogger;
import java.lang.System.Logger.Level;
import java.util.Objects;

/**
 * Changes the machines of a running cluster from a process that is not one of them.
 *
 * @since 0.1.0
 */
public final class EdgeCluster {
    private EdgeCluster() {}

    /**
     * Does what {@link EdgeRedis#addMachine} does.
     *
     * @param member a running machine of the cluster, with a login that all machines accept
     */
    public static void addMachine(Upstream member, String peer) {
        ClusterMember.add(Objects.requireNonNull(member, "member").memberSettings(), peer);
    }

    /**
     * Does what {@link EdgeRedis#removeMachine} does.
     *
     * @param member a running machine of the cluster, with a login that all machines accept
     */
    public static void removeMachine(Upstream member, String peer) {
        long events =
                ClusterMember.remove(Objects.requireNonNull(member, "member").memberSettings(), peer);
        String warning = OutboxCount.removalWarning(events);
        if (!warning.isEmpty()) {
            LazyLogger.of("io.clusterjar.edge").log(Level.WARNING, "Removed the machine " + peer + ". " + warning);
        }
    }

    /**
     * Does what {@link EdgeRedis#acceptDataLoss} does.
     *
     * @param member a running machine of the cluster, with a login that all machines accept
     */
    public static void acceptDataLoss(Upstream member) {
        ClusterMember.acceptDataLoss(Objects.requireNonNull(member, "member").memberSettings());
    }
}
