package io.clusterjar.internal.process;

import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.SlotSpan;
import java.util.ArrayList;
import java.util.List;

/**
 * A line of {@code CLUSTER NODES}.
 *
 * @param masterId the master's ID, or {@code -}
 * @param connected true if the queried server has a bus link to this node
 * @param slots the slot ranges, in order
 * @param openSlots true if a slot is migrating or importing
 */
public record ClusterNodesEntry(
        String id,
        Address address,
        List<String> flags,
        String masterId,
        long epoch,
        boolean connected,
        List<SlotSpan> slots,
        boolean openSlots) {
    private static final int ID = 0;
    private static final int ADDRESS = 1;
    private static final int FLAGS = 2;
    private static final int MASTER = 3;
    private static final int EPOCH = 6;
    private static final int LINK = 7;
    private static final int FIRST_SLOT = 8;

    /**
     * Parses all lines.
     *
     * @param server the queried server, whose host is used if the node does not know its own
     */
    public static List<ClusterNodesEntry> parseAll(Address server, String nodes) {
        return nodes.lines()
                .filter(line -> !line.isBlank())
                .map(line -> parse(server, line.split(" ")))
                .toList();
    }

    private static ClusterNodesEntry parse(Address server, String[] fields) {
        Address reported = address(fields[ADDRESS]);
        List<SlotSpan> slots = new ArrayList<>();
        boolean open = false;
        for (int i = FIRST_SLOT; i < fields.length; i++) {
            if (fields[i].startsWith("[")) {
                open = true;
            } else {
                slots.add(span(fields[i]));
            }
        }
        return new ClusterNodesEntry(
                fields[ID],
                reported.host().isEmpty() ? new Address(server.host(), reported.port()) : reported,
                List.of(fields[FLAGS].split(",")),
                fields[MASTER],
                Long.parseLong(fields[EPOCH]),
                fields[LINK].equals("connected"),
                slots,
                open);
    }

    /** Parses {@code 127.0.0.1:7000@17000,hostname}. */
    private static Address address(String text) {
        int at = text.indexOf('@');
        int colon = text.lastIndexOf(':', at);
        return new Address(text.substring(0, colon), Integer.parseInt(text.substring(colon + 1, at)));
    }

    /** Parses {@code 0-5460} or {@code 7}. */
    private static SlotSpan span(String text) {
        int dash = text.indexOf('-');
        int first = Integer.parseInt(dash < 0 ? text : text.substring(0, dash));
        return new SlotSpan(first, dash < 0 ? first : Integer.parseInt(text.substring(dash + 1)));
    }

    /** Returns a copy with another address. */
    public ClusterNodesEntry at(Address other) {
        return new ClusterNodesEntry(id, other, flags, masterId, epoch, connected, slots, openSlots);
    }

    public boolean hasFlag(String flag) {
        return flags.contains(flag);
    }

    public boolean isMaster() {
        return masterId.equals("-");
    }
}
