package io.clusterjar.gossip;

import io.clusterjar.slot.SlotSet;
import io.clusterjar.slot.SlotSpan;
import org.jspecify.annotations.Nullable;

/** Formats the line that describes a node in {@code CLUSTER NODES} and {@code nodes.conf}. */
public final class NodeLine {
    private NodeLine() {}

    /** Returns the {@code CLUSTER NODES} line, without a terminator, using the address that the client sees. */
    public static String shown(ClusterState state, KnownNode node, String ip, int port, int busPort) {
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
        return rest(line, state, node).toString();
    }

    /** Appends the {@code nodes.conf} line, without a terminator. */
    static void save(StringBuilder line, ClusterState state, KnownNode node) {
        begin(line, node);
        rest(line, state, node);
    }

    /** Appends the line for another node's {@code nodes.conf}, without MYSELF, PFAIL or a pending ping. */
    static void saveForAnother(StringBuilder line, KnownNode node) {
        begin(line, node);
        rest(line, node, node.flags() & ~(NodeFlag.MYSELF | NodeFlag.PFAIL), 0);
    }

    private static void begin(StringBuilder line, KnownNode node) {
        line.append(node.id()).append(' ').append(node.ip()).append(':').append(node.port());
        line.append('@').append(node.busPort()).append(',').append(node.hostname());
        line.append(",tls-port=").append(node.tlsPort());
        if (!node.nodename().isEmpty() && Ids.isPlain(node.nodename())) { // other names could not be parsed back
            line.append(",nodename=").append(node.nodename());
        }
        line.append(",shard-id=").append(node.shardId());
    }

    private static StringBuilder rest(StringBuilder line, ClusterState state, KnownNode node) {
        rest(line, node, node.flags(), node.pingSentMs());
        if (node.isMyself()) {
            openSlots(line, state);
        }
        return line;
    }

    private static void rest(StringBuilder line, KnownNode node, int flags, long pingSentMs) {
        line.append(' ').append(NodeFlag.describe(flags)).append(' ');
        line.append(node.master() == null ? "-" : node.master().id());
        line.append(' ')
                .append(pingSentMs)
                .append(' ')
                .append(node.pongReceivedMs())
                .append(' ');
        line.append(node.effectiveEpoch()).append(' ');
        line.append(node.link() != null || node.isMyself() ? "connected" : "disconnected");
        slots(line, node);
    }

    private static void slots(StringBuilder line, KnownNode node) {
        if (!node.slots().isEmpty()) {
            for (SlotSpan range : node.slots().ranges()) {
                line.append(' ').append(range);
            }
        }
    }

    private static void openSlots(StringBuilder line, ClusterState state) {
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
