package io.clusterjar.internal.process;

import io.clusterjar.engine.node.NodeStatus;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.slot.SlotSpan;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Pattern;

/**
 * The state of a server, parsed from its {@code INFO} and {@code CLUSTER} replies.
 *
 * @param owners the slot ranges of each known master, in order
 * @param openSlots true if a slot is migrating or importing
 * @param onlineLagsSeconds the lag of each online replica
 * @param goodReplicas {@code min_slaves_good_slaves}, which is absent without {@code min-replicas-to-write}
 * @param replicationId {@code master_replid}
 */
record ServerReport(
        NodeStatus status,
        Map<Address, List<SlotSpan>> owners,
        boolean openSlots,
        List<Long> onlineLagsSeconds,
        OptionalInt goodReplicas,
        String replicationId) {
    /** The state before the first reply. */
    static final ServerReport NONE =
            new ServerReport(NodeStatus.NONE, Map.of(), false, List.of(), OptionalInt.empty(), "");

    private static final Pattern ONLINE_REPLICA = Pattern.compile("state=online,.*\\blag=(-?\\d+)");

    /**
     * Parses the replies.
     *
     * @param server the queried server, which may not know its own address
     * @param info {@code INFO server replication keyspace}
     * @param clusterInfo {@code CLUSTER INFO}; empty without a cluster
     * @param nodes {@code CLUSTER NODES}; empty without a cluster
     */
    static ServerReport of(Address server, String info, String clusterInfo, String nodes) {
        Map<String, String> fields = fields(info);
        boolean master = fields.getOrDefault("role", "master").equals("master");
        Optional<Address> masterAddress = master
                ? Optional.empty()
                : Optional.of(new Address(
                        fields.getOrDefault("master_host", ""),
                        Integer.parseInt(fields.getOrDefault("master_port", "0"))));
        NodesSummary summary = NodesSummary.of(server, nodes);
        Map<String, String> state = fields(clusterInfo);
        NodeStatus status = new NodeStatus(
                nodes.isEmpty() ? fields.getOrDefault("run_id", "") : summary.myself,
                master,
                masterAddress,
                "up".equals(fields.get("master_link_status")),
                Long.parseLong(fields.getOrDefault(master ? "master_repl_offset" : "slave_repl_offset", "0")),
                keys(fields),
                summary.epoch,
                Long.parseLong(state.getOrDefault("cluster_current_epoch", "0")),
                summary.slots.stream().map(SlotSpan::toString).toList(),
                nodes.isEmpty() || "ok".equals(state.get("cluster_state")),
                summary.suspected,
                summary.failed);
        List<Long> lags = ONLINE_REPLICA
                .matcher(info)
                .results()
                .map(line -> Long.parseLong(line.group(1)))
                .toList();
        String good = fields.get("min_slaves_good_slaves");
        return new ServerReport(
                status,
                summary.owners,
                summary.openSlots,
                lags,
                good == null ? OptionalInt.empty() : OptionalInt.of(Integer.parseInt(good)),
                fields.getOrDefault("master_replid", ""));
    }

    boolean replicasOnline() {
        return !onlineLagsSeconds.isEmpty();
    }

    /** Returns a copy without replication progress, so that an unresponsive server never appears to be in sync. */
    ServerReport withoutProgress() {
        return new ServerReport(
                status.withUnknownOffset(), owners, openSlots, List.of(), OptionalInt.empty(), replicationId);
    }

    static Map<String, String> fields(String text) {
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
    private static final class NodesSummary {
        private final Map<Address, List<SlotSpan>> owners =
                new TreeMap<>(java.util.Comparator.comparing(Address::toString));
        private final Set<Address> suspected = new LinkedHashSet<>();
        private final Set<Address> failed = new LinkedHashSet<>();
        private String myself = "";
        private long epoch;
        private boolean openSlots;
        private List<SlotSpan> slots = List.of();

        static NodesSummary of(Address server, String nodes) {
            NodesSummary summary = new NodesSummary();
            Map<String, Long> epochs = new LinkedHashMap<>();
            String shardMasterId = "-";
            for (ClusterNodesEntry node : ClusterNodesEntry.parseAll(server, nodes)) {
                epochs.put(node.id(), node.epoch());
                summary.openSlots |= node.openSlots();
                if (!node.slots().isEmpty()) {
                    summary.owners.put(node.address(), node.slots());
                }
                if (node.hasFlag("fail?")) {
                    summary.suspected.add(node.address());
                }
                if (node.hasFlag("fail")) {
                    summary.failed.add(node.address());
                }
                if (node.hasFlag("myself")) {
                    summary.myself = node.id();
                    summary.slots = node.slots();
                    shardMasterId = node.isMaster() ? node.id() : node.masterId();
                }
            }
            summary.epoch = epochs.getOrDefault(shardMasterId, 0L);
            return summary;
        }
    }
}
