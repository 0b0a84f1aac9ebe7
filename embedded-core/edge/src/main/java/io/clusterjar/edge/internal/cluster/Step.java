package io.clusterjar.edge.internal.cluster;

import io.clusterjar.engine.site.SiteRequest;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A command for one node.
 *
 * @param event the text to log when the command has been executed, or an empty string
 * @param patience the number of node timeouts for which every plan must contain the step before it is executed
 */
record Step(NodeReport node, List<String> command, String event, int patience) {
    /** The event of a repair that is executed only if gossip has had ample time and changed nothing. */
    static final String RAISES_EPOCH = "raises its epoch, so that the other nodes accept its replica";

    /** Creates a step from the arguments of {@code CLUSTER}. */
    static Step of(NodeReport node, String event, Object... arguments) {
        return new Step(
                node,
                Stream.concat(Stream.of("CLUSTER"), Arrays.stream(arguments).map(String::valueOf))
                        .toList(),
                event,
                0);
    }

    static Step of(NodeReport node, String event, SiteRequest request, Object... arguments) {
        return new Step(node, request.command(arguments), event, 0);
    }

    Step after(int nodeTimeouts) {
        return new Step(node, command, event, nodeTimeouts);
    }

    /** Returns true for a failover that pauses the writes of a running master. */
    boolean isManualFailover() {
        return command.equals(List.of("CLUSTER", "FAILOVER"));
    }

    /** Returns true for a failover that ignores the master, and so drops the writes that it is executing. */
    boolean isTakeover() {
        return command.contains("TAKEOVER");
    }

    boolean isReconnect() {
        return command.equals(SiteRequest.RECONNECT.command());
    }

    /** Returns true for a change of role that Redis saves without an fsync. */
    boolean needsFsync() {
        return command.contains("REPLICATE") || command.contains("ADDSLOTSRANGE");
    }

    /** Returns true for a step that reacts to a master without its data, or to a long wait. */
    boolean followsLoss() {
        return Stream.of("FORCE", "TAKEOVER", "FORGET", "BUMPEPOCH").anyMatch(command::contains)
                || (patience > 0 && !event.isEmpty());
    }

    @Override
    public String toString() {
        return node.address() + " " + String.join(" ", command);
    }
}
