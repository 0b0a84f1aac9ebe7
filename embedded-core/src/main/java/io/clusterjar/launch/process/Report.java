package io.clusterjar.launch.process;

import io.clusterjar.net.Address;
import io.clusterjar.node.NodeFacts;
import io.clusterjar.slot.SlotSpan;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The state of a server, parsed from its {@code INFO} and {@code CLUSTER} replies.
 *
 * @param owners the slot ranges of each known master, in order
 * @param openSlots true if a slot is migrating or importing
 * @param replicasOnline true if at least one replica is online
 * @param historyId {@code master_replid}
 */
record Report(
        NodeFacts facts,
        Map<Address, List<SlotSpan>> owners,
        boolean openSlots,
        boolean replicasOnline,
        String historyId) {
    /** The state before the first reply. */
    static final Report NONE = new Report(NodeFacts.NONE, Map.of(), false, false, "");

    /**
     * Parses the replies.
     *
     * @param server the queried server, which may not know its own address
     * @param info {@code INFO server replication keyspace}
     * @param clusterInfo {@code CLUSTER INFO}; empty without a cluster
     * @param nodes {@code CLUSTER NODES}; empty without a cluster
     */
    static Report of(Address server, String info, String clusterInfo, String nodes) {
        Map<String, String> fields = fields(info);
        boolean master = fields.getOrDefault("role", "master").equals("master");
        Optional<Address> masterAddress = master
                ? Optional.empty()
                : Optional.of(new Address(
                        fields.getOrDefault("master_host", ""),
                        Integer.parseInt(fields.getOrDefault("master_port", "0"))));
        Members members = Members.of(server, nodes);
        Map<String, String> state = fields(clusterInfo);
        NodeFacts facts = new NodeFacts(
                nodes.isEmpty() ? fields.getOrDefault("run_id", "") : members.myself,
                master,
                masterAddress,
                "up".equals(fields.get("master_link_status")),
                Long.parseLong(fields.getOrDefault(master ? "master_repl_offset" : "slave_repl_offset", "0")),
                keys(fields),
                members.epoch,
                Long.parseLong(state.getOrDefault("cluster_current_epoch", "0")),
                members.slots.stream().map(SlotSpan::toString).toList(),
                nodes.isEmpty() || "ok".equals(state.get("cluster_state")),
                members.suspected,
                members.failed);
        boolean online = fields.entrySet().stream()
                .anyMatch(field ->
                        field.getKey().startsWith("slave") && field.getValue().contains("state=online"));
        return new Report(facts, members.owners, members.openSlots, online, fields.getOrDefault("master_replid", ""));
    }

    /** Returns a copy without replication progress, so that an unresponsive server never appears to be in sync. */
    Report withoutProgress() {
        return new Report(facts.withoutProgress(), owners, openSlots, false, historyId);
    }

    private static Map<String, String> fields(String text) {
        Map<String, String> fields = new LinkedHashMap<>();
        for (String line : text.split("\r?\n")) {
            int colon = line.indexOf(':');
            if (colon > 0) {
                fields.put(line.substring(0, colon), line.substring(colon + 1));
            }
        }
        return fields;
    }

    /** Sums lines such as {@code db0:keys=1,expires=0,avg_ttl=0}. */
    private static long keys(Map<String, String> fields) {
        long keys = 0;
        for (Map.Entry<String, String> field : fields.entrySet()) {
            if (field.getValue().startsWith("keys=")) {
                String value = field.getValue();
                keys += Long.parseLong(value.substring("keys=".length(), value.indexOf(',')));
            }
        }
        return keys;
    }

    /** Returns a digest that is equal on servers that agree on the owner of every slot. */
    long slotMapDigest() {
        return owners.hashCode();
    }

    Optional<Address> ownerOf(int slot) {
        return owners.entrySet().stream()
                .filter(owner ->
                        owner.getValue().stream().anyMatch(span -> span.first() <= slot && slot <= span.last()))
                .map(Map.Entry::getKey)
                .findFirst();
    }

    /** A summary of {@code CLUSTER NODES}. */
    private static final class Members {
        private final Map<Address, List<SlotSpan>> owners =
                new TreeMap<>(java.util.Comparator.comparing(Address::toString));
        private final Set<Address> suspected = new LinkedHashSet<>();
        private final Set<Address> failed = new LinkedHashSet<>();
        private String myself = "";
        private long epoch;
        private boolean openSlots;
        private List<SlotSpan> slots = List.of();

        static Members of(Address server, String nodes) {
            Members members = new Members();
            Map<String, Long> epochs = new LinkedHashMap<>();
            String followed = "-";
            for (KnownNode node : KnownNode.all(server, nodes)) {
                epochs.put(node.id(), node.epoch());
                members.openSlots |= node.openSlots();
                if (!node.slots().isEmpty()) {
                    members.owners.put(node.address(), node.slots());
                }
                if (node.is("fail?")) {
                    members.suspected.add(node.address());
                }
                if (node.is("fail")) {
                    members.failed.add(node.address());
                }
                if (node.is("myself")) {
                    members.myself = node.id();
                    members.slots = node.slots();
                    followed = node.isMaster() ? node.id() : node.masterId();
                }
            }
            members.epoch = epochs.getOrDefault(followed, 0L);
            return members;
        }
    }
}
