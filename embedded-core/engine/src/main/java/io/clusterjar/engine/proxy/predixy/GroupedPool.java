package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.proxy.predixy.PoolServer.Role;
import io.clusterjar.engine.proxy.predixy.ServerPoolConfig.GroupConfig;
import io.clusterjar.engine.proxy.predixy.ServerPoolConfig.Seed;
import io.clusterjar.engine.proxy.predixy.ServerPoolConfig.Source;
import io.clusterjar.engine.slot.Slots;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** A pool of master-replica groups without a cluster, taken from a fixed list or discovered through sentinels. */
final class GroupedPool extends ServerPool {
    private final List<PoolServer> sentinels = new ArrayList<>();

    GroupedPool(PredixyConfig config, NodePorts ports, PredixyStats stats) {
        super(config, ports, stats);
        boolean fixed = config.servers.source == Source.FIXED;
        for (Seed seed : config.servers.seeds) {
            String password = seed.password().isEmpty() ? config.servers.sentinelPassword : seed.password();
            addSentinel(new PoolServer(this, seed.address(), true, password));
        }
        for (GroupConfig each : config.servers.groups) {
            ServerGroup group = newGroup(each.name());
            Role role = Role.MASTER;
            for (Seed seed : each.seeds()) {
                PoolServer server = findOrAdd(seed.address(), true, seed.password());
                if (server != null && server.group != group) { // one address may replace several configured servers
                    server.online = fixed;
                    server.role = fixed ? role : Role.UNKNOWN;
                    group.add(server);
                    role = Role.SLAVE;
                }
            }
        }
    }

    private void addSentinel(PoolServer server) {
        server.role = Role.SENTINEL;
        sentinels.add(server);
    }

    @Override
    boolean isCluster() {
        return false;
    }

    @Override
    boolean isSharded() {
        return groups.size() > 1;
    }

    @Override
    @Nullable
    PoolServer serverFor(PredixyCommand command, byte[] buffer, int keyOffset, int keyLength) {
        if (command.kind() == PredixyCommand.Kind.ANYWHERE) {
            return randomServer(servers());
        }
        ServerGroup group = groups.get(groups.size() == 1 ? 0 : groupOf(buffer, keyOffset, keyLength));
        return command.writes() ? group.master() : group.reader();
    }

    private int groupOf(byte[] buffer, int offset, int length) {
        if (config.servers.distribution == ServerPoolConfig.Distribution.RANDOM) {
            return ports.random().nextInt(groups.size());
        }
        int from = offset;
        int end = offset + length;
        String tag = config.servers.hashTag;
        if (!tag.isEmpty()) {
            int open = indexOf(buffer, offset, end, tag.charAt(0));
            int close = indexOf(buffer, open + 1, end, tag.charAt(1));
            if (close > open + 1 && close < end) {
                from = open + 1;
                end = close;
            }
        }
        long hash = config.servers.hash == ServerPoolConfig.Hash.ATOL
                ? atol(buffer, from, end)
                : Slots.crc16(buffer, from, end - from);
        return (int) Math.floorMod(hash, (long) groups.size());
    }

    /** Returns the first index of the character, or {@code to}. */
    private static int indexOf(byte[] buffer, int from, int to, char target) {
        int at = from;
        while (at < to && buffer[at] != (byte) target) {
            at++;
        }
        return at;
    }

    /** Parses a leading number, or returns 0, like C's {@code atol}. */
    private static long atol(byte[] buffer, int from, int to) {
        boolean negative = from < to && buffer[from] == '-';
        int at = from < to && (negative || buffer[from] == '+') ? from + 1 : from;
        long value = 0;
        for (; at < to && buffer[at] >= '0' && buffer[at] <= '9'; at++) {
            value = value * 10 + buffer[at] - '0';
        }
        return negative ? -value : value;
    }

    @Override
    void load() {
        if (config.servers.source != Source.SENTINEL) {
            return;
        }
        loading.begin(sentinels.size());
        for (PoolServer sentinel : topologySources()) {
            queryGroups(() -> sentinel);
            // Its reply follows those of the other queries.
            query(
                    sentinel,
                    _ -> loading.onSourceDone(groups.stream().allMatch(group -> group.master() != null)),
                    _ -> loading.onSourceDone(false),
                    "ping");
        }
    }

    @Override
    void refresh() {
        queryGroups(() -> randomServer(sentinels));
    }

    private void queryGroups(Supplier<@Nullable PoolServer> sentinel) {
        for (ServerGroup group : groups) {
            query(sentinel.get(), this::onSentinels, "sentinel", "sentinels", group.name);
            query(sentinel.get(), reply -> onMaster(group, reply), "sentinel", "get-master-addr-by-name", group.name);
            query(sentinel.get(), reply -> onReplicas(group, reply), "sentinel", "slaves", group.name);
        }
    }

    @Override
    List<PoolServer> topologySources() {
        return List.copyOf(sentinels);
    }

    @Override
    void reset() {
        sentinels.forEach(PoolServer::reset);
        super.reset();
    }

    private void onSentinels(RespValue reply) {
        for (Address address : addresses(reply)) {
            if (sentinels.stream().noneMatch(known -> known.address.equals(address))) {
                addSentinel(new PoolServer(this, address, false, config.servers.sentinelPassword));
            }
        }
    }

    private void onMaster(ServerGroup group, RespValue reply) {
        if (reply instanceof RespValue.Array pair && pair.elements().size() == 2) {
            String host = pair.elements().get(0).asText();
            int port = Integer.parseInt(pair.elements().get(1).asText());
            updateServer(group, new Address(host, port), Role.MASTER);
        }
    }

    private void onReplicas(ServerGroup group, RespValue reply) {
        addresses(reply).forEach(address -> updateServer(group, address, Role.SLAVE));
    }

    private void updateServer(ServerGroup group, Address address, Role role) {
        PoolServer server = findOrAdd(address, false, "");
        if (server != null) {
            server.online = true;
            server.role = role;
            group.add(server);
        }
    }

    /** Extracts the addresses from a list of maps with {@code ip} and {@code port}. */
    private static List<Address> addresses(RespValue reply) {
        List<Address> found = new ArrayList<>();
        if (reply instanceof RespValue.Array list) {
            for (RespValue each : list.elements()) {
                String host = "";
                int port = 0;
                List<RespValue> fields = each instanceof RespValue.Array array ? array.elements() : List.of();
                for (int i = 0; i + 1 < fields.size(); i += 2) {
                    switch (fields.get(i).asText()) {
                        case "ip" -> host = fields.get(i + 1).asText();
                        case "port" -> port = Integer.parseInt(fields.get(i + 1).asText());
                        default -> {}
                    }
                }
                if (port > 0) {
                    found.add(new Address(host, port));
                }
            }
        }
        return found;
    }
}
