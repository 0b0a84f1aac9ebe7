package io.clusterjar.control.export;

import io.clusterjar.ActiveFault;
import io.clusterjar.ClusterNode;
import io.clusterjar.ProxyNode;
import io.clusterjar.access.Handles;
import io.clusterjar.control.action.Advance;
import io.clusterjar.control.action.Shard;
import io.clusterjar.control.action.Wait;
import io.clusterjar.control.action.WaitCondition;
import io.clusterjar.control.session.Code;
import io.clusterjar.control.session.Operation.Trait;
import io.clusterjar.control.session.TopologyStrategy;
import io.clusterjar.internal.fault.spec.FaultValue;
import io.clusterjar.simulation.plan.FaultSpec;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The statements that take a new deployment to the state in which a recording starts: its stopped nodes, its active
 * faults and its promoted replicas. Not changed after construction.
 */
final class StartState {
    /** The statements of one stop or fault, and the names of the endpoints that it affects. */
    private record Outage(List<Code> statements, List<String> names) {}

    private final TopologyStrategy topology;
    private final Shape shape;
    private final List<Snapshot.Node> nodes;
    private final List<Code> statements = new ArrayList<>();
    private final List<Outage> outages = new ArrayList<>();
    private final List<Code.Variable> omittedFaults = new ArrayList<>();
    private final Set<Trait> traits = EnumSet.noneOf(Trait.class);

    /** Reads the deployment, whose current state is {@code state}. */
    StartState(TopologyStrategy topology, Shape shape, Snapshot state) {
        this.topology = topology;
        this.shape = shape;
        nodes = state.nodes().stream().filter(node -> shardOf(node.node()) >= 0).toList();
        for (Snapshot.Node node : nodes) {
            if (Handles.server(node.node()).isDownWithoutFault()) {
                outages.add(new Outage(
                        new ArrayList<>(List.of(Code.of("$.stop();", node.node()))),
                        List.of(node.node().name())));
            }
        }
        List<ActiveFault> faults = topology.deployment().activeFaults().stream()
                .filter(fault -> state.faults().contains(fault.id()))
                .toList();
        faults.forEach(this::addFault);
        for (Snapshot.Node old : nodes) {
            successorOf(old).ifPresent(winner -> addPromotion(old, winner));
        }
        outages.forEach(outage -> statements.addAll(outage.statements()));
        faults.stream().mapToLong(fault -> state.timeMs() - fault.startTime().toMillis()).min().stream()
                .filter(ageMs -> ageMs > 0)
                .forEach(ageMs -> statements.add(new Advance(Duration.ofMillis(ageMs)).java()));
        if (!statements.isEmpty()) {
            statements.addAll(
                    0, List.of(Code.of(""), Code.comment("Restore the state in which the recording started")));
        }
    }

    List<Code> statements() {
        return List.copyOf(statements);
    }

    /** Returns the variables of the active faults that the statements do not inject. */
    List<Code.Variable> omittedFaults() {
        return List.copyOf(omittedFaults);
    }

    /** Returns the traits of the injected faults. */
    Set<Trait> traits() {
        return Set.copyOf(traits);
    }

    /** Returns false if a fault is omitted, or if nodes were added, removed or moved to another shard. */
    boolean isExact() {
        return omittedFaults.isEmpty()
                && shape.missingNodes().isEmpty()
                && nodes.size() == shape.shards().size()
                && nodes.stream().allMatch(this::isInInitialShard);
    }

    private void addFault(ActiveFault fault) {
        List<String> names =
                Stream.concat(fault.sideA().stream(), fault.sideB().stream()).toList();
        boolean namesProxy = topology.deployment().servers().stream()
                .anyMatch(server -> server instanceof ProxyNode && names.contains(server.name()));
        if (fault.kind() == ActiveFault.Kind.CHAOS
                || fault.kind() == ActiveFault.Kind.MIGRATION
                || namesProxy
                || names.stream().anyMatch(shape.missingNodes()::contains)) {
            omittedFaults.add(Code.Variable.ofFault(fault.id()));
            return;
        }
        FaultValue value = FaultValue.of(fault.spec());
        List<Code> code = new ArrayList<>();
        value.clientNames().forEach(name -> code.add(Code.of("#.clientView($);", name)));
        code.add(Code.of("#.inject($.parse($));", FaultSpec.class, fault.spec().toString()));
        outages.add(new Outage(code, names));
        if (value.delaysTraffic()) {
            traits.add(Trait.DELAYS);
        }
        if (value.isRandom()) {
            traits.add(Trait.RANDOM);
        }
    }

    /** Returns the replica that has replaced an initial master. If it is down, its own replicas identify it. */
    private Optional<Snapshot.Node> successorOf(Snapshot.Node old) {
        List<Snapshot.Node> replicas = nodes.stream()
                .filter(node -> node.node() != old.node() && shardOf(node.node()) == Shape.indexOf(old.node()))
                .filter(this::isInInitialShard)
                .toList();
        return Stream.concat(
                        replicas.stream().filter(Snapshot.Node::master),
                        replicas.stream()
                                .filter(node -> !node.running())
                                .filter(node -> nodes.stream().anyMatch(other -> other.follows() == node.node())))
                .findFirst();
    }

    /**
     * Promotes a replica after the last outage of its master, which therefore keeps its role. Without such an outage,
     * or if that master has been demoted, it crashes for the time of the promotion.
     */
    private void addPromotion(Snapshot.Node old, Snapshot.Node winner) {
        int cause = outages.size() - 1;
        while (cause >= 0 && !outages.get(cause).names().contains(old.node().name())) {
            cause--;
        }
        boolean beforeOutages = cause < 0 || !winner.running() || (old.running() && !old.master());
        List<Outage> earlier = outages.subList(0, beforeOutages ? 0 : cause + 1);
        List<ClusterNode> rivals = nodes.stream()
                .filter(node -> node.node() != old.node() && node.node() != winner.node())
                .filter(node -> shardOf(node.node()) == shardOf(old.node()))
                .filter(node -> node.running()
                        || earlier.stream()
                                .noneMatch(outage ->
                                        outage.names().contains(node.node().name())))
                .map(Snapshot.Node::node)
                .toList();
        if (!beforeOutages) {
            outages.get(cause).statements().addAll(promote(winner.node(), rivals));
            return;
        }
        statements.add(Code.of("$.crash();", old.node()));
        statements.addAll(promote(winner.node(), rivals));
        statements.add(Code.of("$.restart();", old.node()));
        if (isPromotedByHand() && !old.master()) {
            statements.add(follow(old.node(), winner.node()));
        }
        statements.add(Wait.until(WaitCondition.CONVERGED).java());
    }

    /** Returns the statements that make a replica replace its unavailable master. */
    private List<Code> promote(ClusterNode winner, List<ClusterNode> rivals) {
        List<Code> code = new ArrayList<>();
        Code promoted = Wait.until(WaitCondition.MASTER, winner).java();
        if (topology.hasSlots()) {
            code.add(Code.of("$.execute($);", winner, List.of("CLUSTER", "FAILOVER", "TAKEOVER")));
            code.add(promoted);
        } else if (isPromotedByHand()) {
            code.add(Code.of("$.execute($);", winner, List.of("REPLICAOF", "NO", "ONE")));
            rivals.forEach(rival -> code.add(follow(rival, winner)));
        } else {
            rivals.forEach(rival -> code.add(Code.of("$.execute($);", rival, topology.allowPromotion(false))));
            code.add(promoted);
            rivals.forEach(rival -> code.add(Code.of("$.execute($);", rival, topology.allowPromotion(true))));
        }
        return code;
    }

    private boolean isPromotedByHand() {
        return topology.kind() == TopologyStrategy.Kind.STANDALONE && !topology.hasManagedFailover();
    }

    private static Code follow(ClusterNode replica, ClusterNode master) {
        return Code.of("$.execute($, $.host(), String.valueOf($.port()));", replica, "REPLICAOF", master, master);
    }

    private boolean isInInitialShard(Snapshot.Node node) {
        int shard = shardOf(node.node());
        if (node.follows() != null) {
            return shardOf(node.follows()) == shard;
        }
        // A new cluster gives its masters equal ranges of slots, in order.
        double masters = shape.shards().stream().distinct().count();
        return !topology.hasSlots()
                || !node.master()
                || (node.slot() >= 0 && Math.abs(node.slot() - shard * Shard.SLOTS / masters) < 1);
    }

    /** Returns the index of a node's initial master, or -1 for an added node. */
    private int shardOf(ClusterNode node) {
        int index = Shape.indexOf(node);
        return index < shape.shards().size() ? shape.shards().get(index) : -1;
    }
}
