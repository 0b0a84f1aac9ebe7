package io.clusterjar.edge.internal.cluster;

import io.clusterjar.edge.internal.monitor.Reason;
import io.clusterjar.edge.internal.monitor.ReasonCode;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.site.election.Renaming;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Two sides of one site that have met after a {@link Renaming}. Each treats the other as another site, so both keep
 * their data until a person gives one up.
 *
 * @param outnumbered true if the other side has more machines than that of the observer
 */
record Split(Reason reason, boolean outnumbered) {
    private static final String REMEDY = "Choose the side to keep. Save the data of the other with"
            + " `clusterjar edge backup`, and stop all its machines. Then start them with empty directories, and run"
            + " `clusterjar edge add-machine` for each";

    /** Returns the split between the nodes of {@code strangers} and the rest, or null if they were never one site. */
    static @Nullable Split between(List<Peer> machines, List<NodeReport> reports, List<NodeReport> strangers) {
        List<NodeReport> own = new ArrayList<>(reports);
        own.removeIf(node -> !node.knowsCluster() || strangers.contains(node));
        if (strangers.isEmpty() || !areRelated(own, strangers)) {
            return null;
        } else if (unfinishedRenaming(reports) != null) {
            return new Split(
                    ReasonCode.QUORUM_LOST.because("acceptDataLoss() or `clusterjar edge accept-data-loss` has not"
                            + " finished. If it was interrupted, and the missing machines are lost, repeat it"),
                    false);
        }
        List<Address> ours = machinesOf(machines, own);
        List<Address> theirs = machinesOf(machines, strangers);
        // After an interruption, a machine can have nodes of both sides.
        if (ours.size() < theirs.size()) {
            theirs.removeAll(ours);
        } else {
            ours.removeAll(theirs);
        }
        String sides = Stream.of(ours, theirs)
                .map(side ->
                        side.stream().map(Address::toBracketedString).toList().toString())
                .sorted()
                .collect(Collectors.joining(" and "));
        return new Split(
                ReasonCode.SITE_SPLIT.because("the machines " + sides + " have different data, because one side has"
                        + " accepted the loss of the other. Both keep their data. " + REMEDY),
                ours.size() < theirs.size());
    }

    /** Returns the split among the reports of an observer that belongs to neither side, or to both. */
    static @Nullable Split within(Observation seen) {
        List<String> first = seen.reports().stream()
                .filter(NodeReport::knowsCluster)
                .limit(1)
                .map(NodeReport::id)
                .toList();
        return between(seen.machines(), seen.reports(), SiteIdentity.strangers(seen.reports(), first));
    }

    /** Returns the renaming that only some of the nodes have executed, if it was meant for all of them. */
    static @Nullable Renaming unfinishedRenaming(List<NodeReport> reports) {
        for (NodeReport renamed : reports) {
            Renaming renaming = Renaming.of(renamed.id());
            List<NodeReport> rest = reports.stream()
                    .filter(node ->
                            node.knowsCluster() && !Renaming.of(node.id()).equals(renaming))
                    .toList();
            if (!rest.isEmpty()
                    && rest.stream().allMatch(node -> renamed.entry(renaming.idOf(node.id(), true)) != null)) {
                return renaming;
            }
        }
        return null;
    }

    private static boolean areRelated(List<NodeReport> one, List<NodeReport> other) {
        Set<String> traits = traitsOf(one).collect(Collectors.toSet());
        return traitsOf(other).anyMatch(traits::contains);
    }

    /** Returns what a renaming preserves: the stems of the known IDs, and the origins of the shards. */
    private static Stream<String> traitsOf(List<NodeReport> nodes) {
        return Stream.concat(
                nodes.stream().flatMap(node -> node.view().stream()).map(entry -> Renaming.stemOf(entry.id())),
                nodes.stream()
                        .filter(node -> node.term() != null)
                        .map(node -> Ownership.shardOf(node).toString()));
    }

    private static List<Address> machinesOf(List<Peer> machines, List<NodeReport> nodes) {
        return machines.stream()
                .filter(machine ->
                        nodes.stream().anyMatch(node -> machine.nodes().contains(node.address())))
                .map(Peer::address)
                .collect(Collectors.toCollection(ArrayList::new));
    }
}
