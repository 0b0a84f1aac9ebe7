package io.clusterjar.internal.fault.spec;

import io.clusterjar.BusMessageType;
import io.clusterjar.CutMode;
import io.clusterjar.Plane;
import io.clusterjar.simulation.plan.Selector;
import java.util.List;

/** What a kind of fault acts on. It determines the receiver of the Java method, and the parameters that select it. */
public enum Target {
    /** Groups of endpoints, which {@code Network} separates with a {@code Cut}. */
    PARTITION,
    /** A {@code Network.Link}. */
    LINKS,
    /** A selection of {@code Messages}. */
    MESSAGES,
    /** The requests that a {@code When} matches. */
    REQUESTS,
    /** The whole {@code Network}. */
    NETWORK,
    /** The process of a {@code ServerNode}. */
    NODE,
    /** A {@code NodeDisk}. */
    DISK,
    /** A {@code NodeClock}. */
    NODE_CLOCK,
    /** The {@code ClusterClock}. */
    CLUSTER_CLOCK,
    /** Several other faults or commands. Java injects it only as a {@code FaultSpec}. */
    OPERATION,
    /** A running fault plan. */
    PLAN,
    /** A held slot migration. */
    MIGRATION;

    /** Returns true if {@code Network} lists and heals these faults. */
    public boolean isNetwork() {
        return compareTo(NETWORK) <= 0;
    }

    /** Returns the parameters that all kinds with this target have. */
    List<Parameter> parameters() {
        return switch (this) {
            case PARTITION -> List.of(firstSide(), mode(), oneWay(), planes());
            case LINKS ->
                List.of(
                        firstSide().orElse(Selector.all()),
                        secondSide().orElse(Selector.rest()),
                        oneWay(),
                        planes(),
                        new Parameter("share", Parameter.Type.NUMBER, Range.FRACTION, "The share of the connections.")
                                .orElse(1));
            case MESSAGES ->
                List.of(
                        Parameter.target("a", Range.NODES, "The senders.").orElse(Selector.all()),
                        Parameter.target("b", Range.NODES, "The receivers.").orElse(Selector.all()),
                        Parameter.choice("types", BusMessageType.values(), "The message types.")
                                .orAll());
            case REQUESTS -> RequestParameters.match();
            case NODE, DISK, NODE_CLOCK, MIGRATION -> List.of(node(Range.NODES, "The node."));
            case NETWORK, CLUSTER_CLOCK, OPERATION, PLAN -> List.of();
        };
    }

    static Parameter node(Range range, String description) {
        return Parameter.target("node", range, description);
    }

    static Parameter firstSide() {
        return Parameter.target("a", Range.FIRST_SIDE, "The first group of nodes or clients.");
    }

    static Parameter secondSide() {
        return Parameter.target("b", Range.ANY, "The second group of nodes or clients.");
    }

    static Parameter mode() {
        return Parameter.choice("mode", CutMode.values(), "What happens to the connections.")
                .orElse(CutMode.BLACKHOLE);
    }

    private static Parameter oneWay() {
        return Parameter.flag("oneWay", "Affects only the traffic from the first group to the second.");
    }

    private static Parameter planes() {
        return Parameter.choice("planes", Plane.values(), "The affected types of traffic.")
                .orAll();
    }
}
