package io.clusterjar.internal.simulation.plan;

import io.clusterjar.ActiveFault.Kind;
import io.clusterjar.internal.fault.spec.CallAction;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.internal.fault.spec.SelectorText;
import io.clusterjar.internal.fault.spec.Selectors;
import io.clusterjar.internal.simulation.app.AppDatabase;
import io.clusterjar.internal.simulation.app.AppInstances;
import io.clusterjar.simulation.plan.Selector;
import io.clusterjar.simulation.plan.Topology;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/** Finds the reason why a fault or a selector can never have an effect in a topology. */
public final class TopologyCheck {
    /** In a smaller ring, every server is a neighbour of all others. */
    static final int MIN_RING_SERVERS = 4;

    private static final int MIN_MASTERS_FOR_MINORITY = 3;

    private TopologyCheck() {}

    public static Optional<String> problem(FaultValue fault, Topology topology) {
        if (!fault.type().isInjectable()) {
            return Optional.of(fault.type().whyNotInjectable());
        } else if (fault.type().needsCluster() && !topology.cluster()) {
            return Optional.of(fault.type().name() + " needs a cluster, but this deployment is not one");
        }
        return fault.selectors().stream()
                .flatMap(selector -> problem(selector, topology).stream())
                .findFirst()
                .or(() -> problemOfKind(fault, topology));
    }

    /** Returns the reason if the fault needs a client's process or the database, and these instances lack it. */
    public static Optional<String> instanceProblem(FaultValue fault, List<String> instances) {
        if (instances.isEmpty()
                && fault.selectors().stream()
                        .anyMatch(selector -> SelectorText.parts(selector).contains(Selectors.Group.DATABASE))) {
            return Optional.of(AppDatabase.NEEDS_APPLICATION);
        } else if (instances.isEmpty() && fault.kind() == Kind.CALL) {
            return Optional.of("call needs a simulation of an application; for other clients, use request");
        }
        return fault.instanceNames().stream()
                .filter(name -> !instances.contains(name))
                .findFirst()
                .map(name -> AppInstances.notAnInstance(name, instances));
    }

    private static Optional<String> problemOfKind(FaultValue fault, Topology topology) {
        Kind kind = fault.kind();
        if (kind == Kind.RING && count(fault.selector("a"), topology) < MIN_RING_SERVERS) {
            return Optional.of(fault + " has no effect: a ring needs at least " + MIN_RING_SERVERS + " nodes");
        } else if (kind == Kind.MOVE && topology.masters() < 2) {
            return Optional.of(fault + " needs at least two masters");
        } else if (fault.has("successor")
                && count(fault.selector("node").and(fault.selector("successor")), topology) < 2) {
            return Optional.of(fault + " has no effect: it needs two different nodes");
        } else if (fault.has("swapWith")
                && fault.selector("node") instanceof Selectors.Nodes first
                && fault.selector("swapWith") instanceof Selectors.Nodes second
                && (first.indices().size() != second.indices().size()
                        || !Collections.disjoint(first.indices(), second.indices()))) {
            return Optional.of(fault + " has no effect: it needs two separate groups of the same size");
        }
        boolean needsReplicas = kind == Kind.FAILOVER
                || kind == Kind.WIPE
                || fault.isSet("cause")
                || (kind == Kind.CALL && CallAction.of(fault) == CallAction.FAILOVER);
        return needsReplicas ? problem(Selector.replicas(), topology) : Optional.empty();
    }

    /** Returns the most servers that a selector can match. */
    private static int count(Selector selector, Topology topology) {
        return selector instanceof Selectors.Nodes named ? named.indices().size() : topology.servers();
    }

    public static Optional<String> problem(Selector selector, Topology topology) {
        return switch (selector) {
            case Selectors.Several several ->
                several.parts().stream()
                        .flatMap(part -> problem(part, topology).stream())
                        .findFirst();
            case Selectors.Nodes nodes ->
                firstFrom(nodes.indices(), topology.nodes())
                        .map(index -> SelectorText.nodeName(index) + " does not exist; the deployment has "
                                + (topology.nodes() == 1
                                        ? "only node-1"
                                        : "node-1 to " + SelectorText.nodeName(topology.nodes() - 1)));
            case Selectors.Sentinels sentinels ->
                firstFrom(sentinels.indices(), topology.sentinels())
                        .map(index -> SelectorText.sentinelName(index) + " does not exist; the number of sentinels is "
                                + topology.sentinels());
            case Selectors.ReplicaOf _ -> problemWithReplicas(selector, topology);
            case Selectors.Group group -> problemWithGroup(group, topology);
            case Selectors.MasterOf _, Selectors.Client _, Selectors.Proxy _ -> Optional.empty();
        };
    }

    private static Optional<String> problemWithGroup(Selectors.Group group, Topology topology) {
        return switch (group) {
            case REPLICAS -> problemWithReplicas(group, topology);
            case SENTINELS ->
                topology.sentinels() == 0
                        ? Optional.of(group + " matches nothing: the deployment has no sentinels")
                        : Optional.empty();
            case MINORITY ->
                topology.masters() < MIN_MASTERS_FOR_MINORITY
                        ? Optional.of(group + " matches nothing: it needs at least " + MIN_MASTERS_FOR_MINORITY
                                + " masters, but the deployment has " + topology.masters())
                        : Optional.empty();
            case MASTERS, ALL, REST, CLIENTS, DATABASE -> Optional.empty();
        };
    }

    private static Optional<String> problemWithReplicas(Selector selector, Topology topology) {
        return topology.replicasPerMaster() == 0
                ? Optional.of(selector + " matches nothing: the deployment has no replicas")
                : Optional.empty();
    }

    private static Optional<Integer> firstFrom(List<Integer> indices, int limit) {
        return indices.stream().filter(index -> index >= limit).findFirst();
    }

    /** Returns the part of a selector that can match, if any. */
    public static Optional<Selector> within(Selector selector, Topology topology) {
        return SelectorText.singles(selector).stream()
                .filter(single -> problem(single, topology).isEmpty())
                .reduce(Selector::and);
    }
}
