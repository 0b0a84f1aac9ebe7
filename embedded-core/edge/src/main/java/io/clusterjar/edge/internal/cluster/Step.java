package io.clusterjar.edge.internal.cluster;

import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A command for one node.
 *
 * @param event the text to log when the command has been executed, or an empty string
 */
record Step(NodeReport node, List<String> command, String event) {
    /** The event of a repair that is executed only if gossip has had ample time and changed nothing. */
    static final String RAISES_EPOCH = "raises its epoch, so that the other nodes accept its replica";

    /** Creates a step from the arguments of {@code CLUSTER}. */
    static Step of(NodeReport node, String event, Object... arguments) {
        return new Step(
                node,
                Stream.concat(Stream.of("CLUSTER"), Arrays.stream(arguments).map(String::valueOf))
                        .toList(),
                event);
    }

    /** Returns true for a failover that pauses the writes of a running master. */
    boolean isManualFailover() {
        return command.equals(List.of("CLUSTER", "FAILOVER"));
    }

    /** Returns true for a change of role that Redis saves without an fsync. */
    boolean needsFsync() {
        return command.contains("REPLICATE") || command.contains("ADDSLOTSRANGE");
    }

    /** Returns true for a step that reacts to a master without its data. */
    boolean followsLoss() {
        return Stream.of("FORCE", "TAKEOVER", "FORGET", "BUMPEPOCH").anyMatch(command::contains);
    }

    @Override
    public String toString() {
        return node.address() + " " + String.join(" ", command);
    }
}
