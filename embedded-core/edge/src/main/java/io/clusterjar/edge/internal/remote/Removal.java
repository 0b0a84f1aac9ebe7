package io.clusterjar.edge.internal.remote;

import io.clusterjar.edge.Upstream;
import io.clusterjar.edge.internal.cluster.ClusterMember;
import io.clusterjar.edge.internal.monitor.OutboxCount;
import io.clusterjar.edge.internal.options.EdgeHandles;
import org.jspecify.annotations.Nullable;

/**
 * The outcome of removing a machine from another process.
 *
 * @param outboxEvents the events that are left on the machine, or null if they cannot be counted
 * @param warning null if the machine can be discarded
 */
public record Removal(@Nullable Long outboxEvents, @Nullable String warning) {
    /** Removes a machine, and waits briefly for its outbox. */
    public static Removal run(Upstream member, String peer) {
        long events = ClusterMember.remove(EdgeHandles.settings(member), peer);
        String warning = OutboxCount.removalWarning(events);
        return new Removal(
                events == OutboxCount.UNREADABLE ? null : Long.valueOf(Math.max(0, events)),
                warning.isEmpty() ? null : warning);
    }
}
