package io.clusterjar.proxy.predixy;

import io.clusterjar.net.Address;
import io.clusterjar.node.NodePorts;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.proxy.Loss;
import io.clusterjar.proxy.predixy.PoolServer.Role;
import io.clusterjar.slot.Slots;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A pool of Redis Cluster nodes. Polls {@code CLUSTER NODES} on a random node and keeps one group per master. */
final class ClusterPool extends ServerPool {
    private final @Nullable ServerGroup[] owners = new ServerGroup[Slots.COUNT];
    private final Map<String, ServerGroup> byMaster = new HashMap<>();
    /** True from a reset until the first {@code CLUSTER NODES} reply. */
    private boolean isNew;

    ClusterPool(PredixyConfig config, NodePorts ports, ProxyStats stats) {
        super(config, ports, stats);
        config.servers.seeds.forEach(seed -> findOrAdd(seed.address(), true, seed.password()));
    }

    @Override
    boolean isCluster() {
        return true;
    }

    @Override
    boolean splits() {
        return true;
    }

    @Override
    @Nullable
    PoolServer serverFor(ProxyCommand command, byte[] buffer, int keyOffset, int keyLength) {
        ServerGroup group = command.deed() == ProxyCommand.Deed.ANYWHERE
                ? null
                : owners[Slots.slotOf(buffer, keyOffset, keyLength)];
        if (group == null) {
            return any(
                    isNew ? servers().stream().filter(server -> server.isStatic).toList() : servers());
        }
        return command.writes() ? group.master() : group.reader();
    }

    @Override
    void refresh() {
        PoolServer asked = any(servers());
        if (asked != null) {
            ask(asked, reply -> learn(asked, reply), "cluster", "nodes");
        }
    }

    /**
     * Clears the slot map and probes every server, because a reset removes added nodes. Servers that refuse the
     * connection are dropped. predixy itself never drops a server.
     */
    @Override
    void beginAnew() {
        Arrays.fill(owners, null);
        isNew = true;
        super.beginAnew();
        for (PoolServer server : servers()) {
            ask(
                    server,
                    reply -> learn(server, reply),
                    loss -> {
                        if (loss == Loss.REFUSED) {
                            forget(server);
                        }
                    },
                    "cluster",
                    "nodes");
        }
    }

    /** A line of {@code CLUSTER NODES} that has a usable address. */
    private record Node(
            String id, Address address, boolean isMaster, boolean isSound, String master, List<String> slots) {
        static @Nullable Node parse(String line, PoolServer asked) {
            String[] words = line.split(" ");
            if (words.length < 8) {
                return null;
            }
            List<String> flags = List.of(words[2].split(","));
            String place = words[1].split("[@,]")[0];
            int colon = place.lastIndexOf(':');
            int port = colon < 0 ? 0 : Integer.parseInt(place.substring(colon + 1));
            boolean isNowhere = colon < 1 || port == 0 || flags.contains("noaddr");
            if (isNowhere && !flags.contains("myself")) {
                return null;
            }
            boolean isMaster = flags.contains("master");
            return new Node(
                    words[0],
                    isNowhere ? asked.address : new Address(place.substring(0, colon), port),
                    isMaster,
                    (isMaster || flags.contains("slave"))
                            && !flags.contains("handshake")
                            && !flags.contains("fail")
                            && !flags.contains("fail?"),
                    words[3],
                    List.of(words).subList(8, words.length));
        }
    }

    private void learn(PoolServer asked, RespValue reply) {
        if (!(reply instanceof RespValue.Bulk text)) {
            return; // not in cluster mode yet, or still loading
        }
        isNew = false;
        List<PoolServer> replicas = new ArrayList<>();
        for (String line : text.text().split("\n")) {
            Node node = Node.parse(line, asked);
            PoolServer server = node == null ? null : at(node.address);
            if (node != null && server == null && node.isSound) {
                server = findOrAdd(node.address, false, "");
            }
            if (node == null || server == null) {
                continue;
            }
            server.id = node.id;
            server.masterId = node.master;
            server.role = node.isMaster ? Role.MASTER : Role.SLAVE;
            if (node.isMaster) {
                ServerGroup group = groupOf(node.id);
                group.add(server);
                node.slots.forEach(slots -> own(group, slots));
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
    private void own(ServerGroup group, String slots) {
        if (!slots.startsWith("[")) {
            int dash = slots.indexOf('-');
            int first = Integer.parseInt(dash < 0 ? slots : slots.substring(0, dash));
            int last = dash < 0 ? first : Integer.parseInt(slots.substring(dash + 1));
            Arrays.fill(owners, first, last + 1, group);
        }
    }
}
