package io.clusterjar.engine.cluster.gossip;

import io.clusterjar.engine.slot.SlotSet;
import io.clusterjar.engine.slot.SlotSpan;
import org.jspecify.annotations.Nullable;

/** Formats the line that describes a node in {@code CLUSTER NODES} and {@code nodes.conf}. */
public final class NodeLine {
    private NodeLine() {}

    /** Returns the {@code CLUSTER NODES} line, without a terminator, using the address that the client sees. */
    public static String format(ClusterState state, KnownNode node, String ip, int port, int busPort) {
        StringBuilder line = new StringBuilder(160);
        line.append(node.id())
                .append(' ')
                .append(ip)
                .append(':')
                .append(port)
                .append('@')
                .append(busPort);
        if (!node.hostname().isEmpty()) {
            line.append(',').append(node.hostname());
        }
        return appendState(line, state, node).toString();
    }

    /** Appends the {@code nodes.conf} line, without a terminator. */
    static void appendSaved(StringBuilder line, ClusterState state, KnownNode node) {
        appendAddress(line, node, node.clientDetails());
        appendState(line, state, node);
    }

    /** Appends the line for another node's {@code nodes.conf}, without MYSELF, PFAIL or a pending ping. */
    static void appendSavedForPeer(StringBuilder line, KnownNode node) {
        appendAddress(line, node, ClientDetails.NONE); // the peer may not know these fields
        appendState(line, node, node.flags() & ~(NodeFlag.MYSELF | NodeFlag.PFAIL), 0);
    }

    private static void appendAddress(StringBuilder line, KnownNode node, ClientDetails details) {
        line.append(node.id()).append(' ').append(node.ip()).append(':').append(node.port());
        line.append('@').append(node.busPort()).append(',').append(node.hostname());
        details.appendFields(line);
        line.append(",tls-port=").append(node.tlsPort());
        if (!node.nodename().isEmpty() && NodeIds.isSafeText(node.nodename())) { // other names could not be parsed back
            line.append(",nodename=").append(node.nodename());
        }
        line.append(",shard-id=").append(node.shardId());
    }

    private static StringBuilder appendState(StringBuilder line, ClusterState state, KnownNode node) {
        appendState(line, node, node.flags(), node.pingSentMs());
        if (node.isMyself()) {
            appendOpenSlots(line, state);
        }
        return line;
    }

    private static void appendState(StringBuilder line, KnownNode node, int flags, long pingSentMs) {
        line.append(' ').append(NodeFlag.describe(flags)).append(' ');
        line.append(node.master() == null ? "-" : node.master().id());
        line.append(' ')
                .append(pingSentMs)
                .append(' ')
                .append(node.pongReceivedMs())
                .append(' ');
        line.append(node.effectiveEpoch()).append(' ');
        line.append(node.link() != null || node.isMyself() ? "connected" : "disconnected");
        appendSlots(line, node);
    }

    private static void appendSlots(StringBuilder line, KnownNode node) {
        if (!node.slots().isEmpty()) {
            for (SlotSpan range : node.slots().ranges()) {
                line.append(' ').append(range);
            }
        }
    }

    private static void appendOpenSlots(StringBuilder line, ClusterState state) {
        SlotSet open = state.openSlots();
        for (int slot = open.next(0); slot >= 0; slot = open.next(slot + 1)) {
            @Nullable KnownNode target = state.migratingTo(slot);
            @Nullable KnownNode source = state.importingFrom(slot);
            if (target != null) {
                line.append(" [").append(slot).append("->-").append(target.id()).append(']');
            } else if (source != null) {
                line.append(" [").append(slot).append("-<-").append(source.id()).append(']');
            }
        }
    }
}
