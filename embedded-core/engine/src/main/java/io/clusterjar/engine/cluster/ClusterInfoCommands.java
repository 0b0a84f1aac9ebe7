package io.clusterjar.engine.cluster;

import io.clusterjar.engine.cluster.gossip.BusCounters;
import io.clusterjar.engine.cluster.gossip.BusLink;
import io.clusterjar.engine.cluster.gossip.BusType;
import io.clusterjar.engine.cluster.gossip.ClusterState;
import io.clusterjar.engine.cluster.gossip.KnownNode;
import io.clusterjar.engine.cluster.gossip.NodeFlag;
import io.clusterjar.engine.cluster.gossip.NodeLine;
import io.clusterjar.engine.cluster.migration.AtomicMigrations;
import io.clusterjar.engine.command.Call;
import io.clusterjar.engine.command.CallOutcome;
import io.clusterjar.engine.command.CommandError;
import io.clusterjar.engine.command.Reply;
import io.clusterjar.engine.config.ServerConfig;
import io.clusterjar.engine.core.Connection;
import io.clusterjar.engine.core.EngineCall;
import io.clusterjar.engine.profile.ClusterFeature;
import io.clusterjar.engine.slot.SlotSpan;
import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The {@code CLUSTER} subcommands that report topology and statistics, with addresses as the calling client sees them.
 * An instance handles one call.
 */
final class ClusterInfoCommands {
    /** The size that {@code CLUSTER LINKS} reports for an empty send queue. */
    private static final int EMPTY_QUEUE_BYTES = 48;

    private final ClusterAgent agent;
    private final ClusterState state;
    private final ServerConfig config;
    private final Call call;
    private final Connection client;
    private final Reply reply;

    ClusterInfoCommands(ClusterAgent agent, Call call) {
        this.agent = agent;
        this.call = call;
        state = agent.state();
        config = agent.config();
        client = EngineCall.of(call).connection();
        reply = call.reply();
    }

    CallOutcome reply(ClusterCommand command) {
        return switch (command) {
            case CLUSTER_SLOTS -> slots();
            case CLUSTER_SHARDS -> shards();
            case CLUSTER_NODES -> nodes();
            case CLUSTER_LINKS -> links();
            case CLUSTER_INFO -> reply.verbatim(info());
            case CLUSTER_REPLICAS, CLUSTER_SLAVES -> replicas();
            case CLUSTER_MYID -> reply.bulk(state.myself().id());
            case CLUSTER_MYSHARDID -> reply.bulk(state.myself().shardId());
            case CLUSTER_COUNT_FAILURE_REPORTS ->
                reply.integer(node(2).countFailureReports(agent.env().steadyMs(), 2 * agent.nodeTimeoutMs()));
            default -> throw new AssertionError(command);
        };
    }

    private KnownNode node(int index) {
        String id = call.args().text(index);
        KnownNode node = state.lookup(id);
        if (node == null) {
            throw new CommandError("ERR Unknown node " + id);
        }
        return node;
    }

    // ---- slots

    private record Range(int first, int last, KnownNode owner) {}

    private CallOutcome slots() {
        List<Range> ranges = new ArrayList<>();
        int first = 0;
        for (int slot = 1; slot <= Slots.COUNT; slot++) {
            KnownNode owner = state.owner(first);
            if (slot == Slots.COUNT || state.owner(slot) != owner) {
                if (owner != null) {
                    ranges.add(new Range(first, slot - 1, owner));
                }
                first = slot;
            }
        }
        CallOutcome outcome = reply.array(ranges.size());
        for (Range range : ranges) {
            List<KnownNode> listed = new ArrayList<>();
            listed.add(range.owner);
            for (KnownNode replica : replicasOf(range.owner)) {
                if (!replica.isFailed() && offset(replica) != 0) {
                    listed.add(replica);
                }
            }
            reply.array(2 + listed.size());
            reply.integer(range.first);
            reply.integer(range.last);
            for (KnownNode node : listed) {
                outcome = slotNode(node);
            }
        }
        return outcome;
    }

    private List<KnownNode> replicasOf(KnownNode master) {
        List<KnownNode> replicas = master.replicas();
        return replicas.size() > 1 && call.profile().has(ClusterFeature.SORTED_REPLICAS)
                ? replicas.stream().sorted(Comparator.comparing(KnownNode::id)).toList()
                : replicas;
    }

    private CallOutcome slotNode(KnownNode node) {
        AdvertisedAddress address = AdvertisedAddress.of(node, client, config);
        reply.array(4);
        @Nullable String endpoint = address.preferredOrNull();
        if (endpoint == null) {
            reply.nullBulk();
        } else {
            reply.bulk(endpoint);
        }
        reply.integer(address.port());
        reply.bulk(node.id());
        boolean ip = address.preference() != AdvertisedAddress.Preference.IP;
        boolean hostname = address.preference() != AdvertisedAddress.Preference.HOSTNAME
                && !address.hostname().isEmpty();
        CallOutcome outcome = reply.map((ip ? 1 : 0) + (hostname ? 1 : 0) + zoneFields(node));
        if (ip) {
            reply.bulk("ip");
            outcome = reply.bulk(address.ip());
        }
        if (hostname) {
            reply.bulk("hostname");
            outcome = reply.bulk(address.hostname());
        }
        return appendZone(node, outcome);
    }

    private static int zoneFields(KnownNode node) {
        return node.clientDetails().zone().isEmpty() ? 0 : 1;
    }

    private CallOutcome appendZone(KnownNode node, CallOutcome outcome) {
        if (zoneFields(node) == 0) {
            return outcome;
        }
        reply.bulk("availability-zone");
        return reply.bulk(node.clientDetails().zone());
    }

    private boolean isExtended() {
        return call.profile().has(ClusterFeature.EXTENDED_REPORTS);
    }

    private long offset(KnownNode node) {
        return node.isMyself() ? agent.host().replicationOffset() : node.offset();
    }

    // ---- shards

    private CallOutcome shards() {
        Map<String, List<KnownNode>> shards = new LinkedHashMap<>();
        for (KnownNode node : state.nodes()) {
            if (!node.inHandshake()) {
                shards.computeIfAbsent(node.shardId(), _ -> new ArrayList<>()).add(node);
            }
        }
        CallOutcome outcome = reply.array(shards.size());
        for (List<KnownNode> shard : shards.values()) {
            outcome = shard(shard);
        }
        return outcome;
    }

    private CallOutcome shard(List<KnownNode> shard) {
        List<SlotSpan> ranges = List.of();
        for (KnownNode node : shard) {
            if (!node.slots().isEmpty() && (node.isMaster() || ranges.isEmpty())) { // a demoted master can have them
                ranges = node.slots().ranges();
            }
        }
        reply.map(isExtended() ? 3 : 2);
        reply.bulk("slots");
        reply.array(ranges.size() * 2L);
        for (SlotSpan range : ranges) {
            reply.integer(range.first());
            reply.integer(range.last());
        }
        reply.bulk("nodes");
        CallOutcome outcome = reply.array(shard.size());
        for (KnownNode node : shard) {
            outcome = shardNode(node);
        }
        if (isExtended()) {
            reply.bulk("id");
            outcome = reply.bulk(shard.getFirst().shardId());
        }
        return outcome;
    }

    private CallOutcome shardNode(KnownNode node) {
        AdvertisedAddress address = AdvertisedAddress.of(node, client, config);
        boolean hostname = !address.hostname().isEmpty();
        int port = AdvertisedAddress.port(node, false, client);
        int tlsPort = AdvertisedAddress.port(node, true, client);
        reply.map(6 + (port != 0 ? 1 : 0) + (tlsPort != 0 ? 1 : 0) + (hostname ? 1 : 0) + zoneFields(node));
        reply.field("id", node.id());
        if (port != 0) {
            reply.field("port", port);
        }
        if (tlsPort != 0) {
            reply.field("tls-port", tlsPort);
        }
        reply.field("ip", address.ip());
        reply.field("endpoint", address.preferredText());
        if (hostname) {
            reply.field("hostname", address.hostname());
        }
        reply.field("role", node.isReplica() ? "replica" : "master");
        reply.field("replication-offset", offset(node));
        reply.bulk("health");
        String health = node.isFailed() ? "fail" : node.isReplica() && offset(node) == 0 ? "loading" : "online";
        return appendZone(node, reply.bulk(health));
    }

    // ---- nodes

    private String line(KnownNode node) {
        AdvertisedAddress address = AdvertisedAddress.of(node, client, config);
        return NodeLine.format(state, node, address.ip(), address.port(), node.busPort());
    }

    private CallOutcome nodes() {
        StringBuilder text = new StringBuilder(1024);
        for (KnownNode node : state.nodes()) {
            text.append(line(node)).append('\n');
        }
        return reply.verbatim(text.toString());
    }

    private CallOutcome replicas() {
        KnownNode master = node(2);
        if (master.isReplica()) {
            throw new CommandError("ERR The specified node is not a master");
        }
        CallOutcome outcome = reply.array(master.replicas().size());
        for (KnownNode replica : replicasOf(master)) {
            outcome = reply.bulk(line(replica));
        }
        return outcome;
    }

    // ---- links

    private CallOutcome links() {
        List<BusLink> links = new ArrayList<>();
        List<String> ids = new ArrayList<>();
        for (KnownNode node : state.nodes()) {
            for (BusLink link : new @Nullable BusLink[] {node.link(), node.inboundLink()}) {
                if (link != null) {
                    links.add(link);
                    ids.add(node.id());
                }
            }
        }
        CallOutcome outcome = reply.array(links.size());
        for (int i = 0; i < links.size(); i++) {
            BusLink link = links.get(i);
            long queuedBytes = link.queuedBytes();
            reply.map(6);
            reply.field("direction", link.inbound() ? "from" : "to");
            reply.field("node", ids.get(i));
            reply.field("create-time", link.createdMs());
            reply.field("events", queuedBytes > 0 ? "rw" : "r");
            reply.field("send-buffer-allocated", EMPTY_QUEUE_BYTES + queuedBytes);
            reply.bulk("send-buffer-used");
            outcome = reply.integer(EMPTY_QUEUE_BYTES + queuedBytes);
        }
        return outcome;
    }

    // ---- info

    private String info() {
        int assigned = 0;
        int suspected = 0;
        int failed = 0;
        for (int slot = 0; slot < Slots.COUNT; slot++) {
            KnownNode owner = state.owner(slot);
            if (owner != null) {
                assigned++;
                if (owner.isFailed()) {
                    failed++;
                } else if (owner.hasFlag(NodeFlag.PFAIL)) {
                    suspected++;
                }
            }
        }
        StringBuilder text = new StringBuilder(512);
        field(text, "cluster_state", agent.isOk() ? "ok" : "fail");
        field(text, "cluster_slots_assigned", assigned);
        field(text, "cluster_slots_ok", assigned - suspected - failed);
        field(text, "cluster_slots_pfail", suspected);
        field(text, "cluster_slots_fail", failed);
        if (isExtended()) {
            field(text, "cluster_nodes_pfail", countFlagged(NodeFlag.PFAIL, false));
            field(text, "cluster_nodes_fail", countFlagged(NodeFlag.FAIL, false));
            field(text, "cluster_voting_nodes_pfail", countFlagged(NodeFlag.PFAIL, true));
            field(text, "cluster_voting_nodes_fail", countFlagged(NodeFlag.FAIL, true));
        }
        field(text, "cluster_known_nodes", state.nodes().size());
        field(text, "cluster_size", state.size());
        field(text, "cluster_current_epoch", state.currentEpoch());
        field(text, "cluster_my_epoch", state.myself().effectiveEpoch());
        messages(text);
        field(
                text,
                "total_cluster_links_buffer_limit_exceeded",
                agent.stateMachine().membership().counters().bufferLimitExceeded());
        AtomicMigrations atomic = agent.atomicMigrations();
        if (atomic != null) {
            atomic.appendInfo(text);
        }
        return text.toString();
    }

    private void messages(StringBuilder text) {
        BusCounters counters = agent.stateMachine().membership().counters();
        long sent = 0;
        long received = 0;
        for (BusType type : BusType.ALL) {
            sent += counters.sent(type);
            if (counters.sent(type) > 0) {
                field(text, "cluster_stats_messages_" + type.label() + "_sent", counters.sent(type));
            }
        }
        field(text, "cluster_stats_messages_sent", sent);
        for (BusType type : BusType.ALL) {
            received += counters.received(type);
            if (counters.received(type) > 0) {
                field(text, "cluster_stats_messages_" + type.label() + "_received", counters.received(type));
            }
        }
        field(text, "cluster_stats_messages_received", received);
        if (isExtended()) {
            bytes(text, "cluster_stats_", BusType.ALL);
            bytes(text, "cluster_stats_pubsub_", List.of(BusType.PUBLISH, BusType.PUBLISHSHARD));
            bytes(text, "cluster_stats_module_", List.of(BusType.MODULE));
        }
    }

    private void bytes(StringBuilder text, String prefix, List<BusType> types) {
        BusCounters counters = agent.stateMachine().membership().counters();
        field(text, prefix + "bytes_sent", counters.bytes(true, types));
        field(text, prefix + "bytes_received", counters.bytes(false, types));
    }

    private long countFlagged(int flag, boolean votersOnly) {
        return state.nodes().stream()
                .filter(node ->
                        node.hasFlag(flag) && !(votersOnly && node.slots().isEmpty()))
                .count();
    }

    private static void field(StringBuilder text, String name, Object value) {
        text.append(name).append(':').append(value).append("\r\n");
    }
}
