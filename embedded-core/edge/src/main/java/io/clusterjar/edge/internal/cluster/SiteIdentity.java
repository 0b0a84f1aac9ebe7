package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.port.net.Address;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Distinguishes sites by the IDs of its nodes, which each directory stores in {@code nodes.conf}.
 * Two nodes belong to one site if a chain of shared IDs connects their views.
 */
final class SiteIdentity {
    /** The cause for which a machine of another site counts as missing. */
    static final String STRANGER = "has the directory of another site; correct the peers, or empty that directory";

    /** A machine that has another number of replicas than the observing one, and therefore takes no part. */
    record Misfit(Address machine, int replicas, boolean knowsCluster) {
        /** Names the side that has to change. {@code reports} are those of the machines with {@code ownReplicas}. */
        MissingPeer describe(int ownReplicas, List<NodeReport> reports) {
            String remedy;
            if (reports.stream().anyMatch(NodeReport::knowsCluster)) {
                remedy = knowsCluster
                        ? "it " + STRANGER
                        : "restart that machine with " + ClusterSettings.replicasOption(ownReplicas);
            } else if (knowsCluster) {
                remedy = "restart this machine with " + ClusterSettings.replicasOption(replicas);
            } else {
                remedy = "give all machines the same number, as with "
                        + ClusterSettings.replicasOption(Math.max(replicas, ownReplicas));
            }
            return MissingPeer.at(
                    machine,
                    MissingPeer.Cause.OTHER_REPLICAS,
                    "has replicas=" + replicas + ", not " + ownReplicas + "; " + remedy);
        }
    }

    private SiteIdentity() {}

    /** Returns the nodes of other sites than that of {@code ownIds}. A node that has joined no site has no strangers. */
    static List<NodeReport> strangers(List<NodeReport> reports, Collection<String> ownIds) {
        List<NodeReport> rest = new ArrayList<>(
                reports.stream().filter(NodeReport::knowsCluster).toList());
        if (rest.stream().noneMatch(node -> ownIds.contains(node.id()))) {
            return List.of();
        }
        Set<String> ids = new HashSet<>(ownIds);
        for (int i = 0; i < rest.size(); i++) {
            if (rest.get(i).view().stream().anyMatch(entry -> ids.contains(entry.id()))) {
                rest.remove(i).view().forEach(entry -> ids.add(entry.id()));
                i = -1;
            }
        }
        return rest;
    }

    /** Returns the reason for doing nothing if the reports are of several sites, or else null. */
    static @Nullable Reason conflict(List<NodeReport> reports) {
        List<NodeReport> joined =
                reports.stream().filter(NodeReport::knowsCluster).toList();
        List<NodeReport> others = joined.isEmpty()
                ? List.of()
                : strangers(joined, List.of(joined.getFirst().id()));
        return others.isEmpty()
                ? null
                : ReasonCode.WRONG_DIRECTORY.because(joined.getFirst().address() + " and "
                        + others.getFirst().address()
                        + " belong to different clusters. Correct the peers, or empty the directory of one machine");
    }
}
