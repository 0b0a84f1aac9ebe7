package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.proxy.predixy.PoolServer.Role;
import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** A pool of Redis Cluster nodes. Polls {@code CLUSTER NODES} on a random node and keeps one group per master. */
final class ClusterPool extends ServerPool {
    /** A real master refuses keys for this long after its start. */
    private static final long WRITABLE_DELAY_US = 2_000_000;

    private final @Nullable ServerGroup[] owners = new ServerGroup[Slots.COUNT];
    private final Map<String, ServerGroup> byMaster = new HashMap<>();
    /** True from a reset until the first {@code CLUSTER NODES} reply. */
    private boolean topologyUnknown;

    ClusterPool(PredixyConfig config, NodePorts ports, PredixyStats stats) {
        super(config, ports, stats);
        config.servers.seeds.forEach(seed -> findOrAdd(seed.address(), true, seed.password()));
    }

    @Override
    boolean isCluster() {
        return true;
    }

    @Override
    boolean isSharded() {
        return true;
    }

    @Override
    @Nullable
    PoolServer serverFor(PredixyCommand command, byte[] buffer, int keyOffset, int keyLength) {
        ServerGroup group = command.kind() == PredixyCommand.Kind.ANYWHERE
                ? null
                : owners[Slots.slotOf(buffer, keyOffset, keyLength)];
        if (group == null) {
            return randomServer(
                    topologyUnknown
                            ? servers().stream()
                                    .filter(server -> server.isStatic)
                                    .toList()
                            : servers());
        }
        return command.writes() ? group.master() : group.reader();
    }

    @Override
    void load() {
        queryAll(_ -> {});
    }

    private void queryAll(Consumer<PoolServer> onRefused) {
        loading.begin(servers().size());
        for (PoolServer server : servers()) {
            query(
                    server,
                    reply -> {
                        updateTopology(server, reply);
                        loading.onSourceDone(reply instanceof RespValue.Bulk);
                    },
                    reason -> {
                        if (reason == DisconnectReason.REFUSED) {
                            onRefused.accept(server);
                        }
                        loading.onSourceDone(false);
                    },
                    "cluster",
                    "nodes");
        }
    }

    @Override
    void refresh() {
        PoolServer source = randomServer(servers());
        if (source != null) {
            query(source, reply -> updateTopology(source, reply), "cluster", "nodes");
        }
    }

    /**
     * Clears the slot map and probes every server, because a reset removes added nodes. Servers that refuse the
     * connection are dropped. predixy itself never drops a server.
     */
    @Override
    void reset() {
        Arrays.fill(owners, null);
        topologyUnknown = true;
        super.reset();
        queryAll(this::remove);
    }

    /**
     * Adds a node as a refresh would, if predixy would refresh before the node takes keys. An embedded node takes keys
     * at once. This sends no query, so it needs no cluster time.
     */
    void onNodeAdded(String id, Address address, @Nullable String masterId) {
        if (config.servers.refreshIntervalUs <= WRITABLE_DELAY_US) {
            apply(List.of(new Node(id, address, masterId == null, true, masterId == null ? "-" : masterId, List.of())));
        }
    }

    /** A line of {@code CLUSTER NODES} that has a usable address. */
    private record Node(
            String id, Address address, boolean isMaster, boolean isHealthy, String master, List<String> slots) {
        static @Nullable Node parse(String line, PoolServer source) {
            String[] fields = line.split(" ");
            if (fields.length < 8) {
                return null;
            }
            List<String> flags = List.of(fields[2].split(","));
            String hostAndPort = fields[1].split("[@,]")[0];
            int colon = hostAndPort.lastIndexOf(':');
            int port = colon < 0 ? 0 : Integer.parseInt(hostAndPort.substring(colon + 1));
            boolean noAddress = colon < 1 || port == 0 || flags.contains("noaddr");
            if (noAddress && !flags.contains("myself")) {
                return null;
            }
            boolean isMaster = flags.contains("master");
            return new Node(
                    fields[0],
                    noAddress ? source.address : new Address(hostAndPort.substring(0, colon), port),
                    isMaster,
                    (isMaster || flags.contains("slave"))
                            && !flags.contains("handshake")
                            && !flags.contains("fail")
                            && !flags.contains("fail?"),
                    fields[3],
                    List.of(fields).subList(8, fields.length));
        }
    }

    private void updateTopology(PoolServer source, RespValue reply) {
        if (!(reply instanceof RespValue.Bulk text)) {
            return; // not in cluster mode yet, or still loading
        }
        topologyUnknown = false;
        List<Node> nodes = new ArrayList<>();
        for (String line : text.text().split("\n")) {
            Node node = Node.parse(line, source);
            if (node != null) {
                nodes.add(node);
            }
        }
        apply(nodes);
    }

    private void apply(List<Node> nodes) {
        List<PoolServer> replicas = new ArrayList<>();
        for (Node node : nodes) {
            PoolServer server = find(node.address);
            if (server == null && node.isHealthy) {
                server = findOrAdd(node.address, false, "");
            }
            if (server == null) {
                continue;
            }
            server.id = node.id;
            server.masterId = node.master;
            server.role = node.isMaster ? Role.MASTER : Role.SLAVE;
            if (node.isMaster) {
                ServerGroup group = groupOf(node.id);
                group.add(server);
                node.slots.forEach(slots -> assignSlots(group, slots));
            } else {
                replicas.add(server);
            }
        }
        for (PoolServer replica : replicas) {
            ServerGroup group = byMaster.get(replica.masterId);
            if (group != null) {
                group.add(replica);
            } else if (replica.group != null) {
                replica.group.remove(replica);
            }
        }
    }

    private ServerGroup groupOf(String master) {
        return byMaster.computeIfAbsent(master, this::newGroup);
    }

    /** Parses {@code 0-5460} or {@code 7}. Ignores migrating slots, which are in brackets. */
    private void assignSlots(ServerGroup group, String slots) {
        if (!slots.startsWith("[")) {
            int dash = slots.indexOf('-');
            int first = Integer.parseInt(dash < 0 ? slots : slots.substring(0, dash));
            int last = dash < 0 ? first : Integer.parseInt(slots.substring(dash + 1));
            Arrays.fill(owners, first, last + 1, group);
        }
    }
}
