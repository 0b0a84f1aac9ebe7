package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.node.NodePorts;
import io.clusterjar.engine.port.net.Address;
import io.clusterjar.engine.port.time.Timers;
import io.clusterjar.engine.protocol.RespReader;
import io.clusterjar.engine.protocol.RespValue;
import io.clusterjar.engine.protocol.RespWriter;
import io.clusterjar.engine.proxy.DisconnectReason;
import io.clusterjar.engine.proxy.UpstreamRequest;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/** The servers behind a predixy, in groups. Refreshes the topology periodically. */
abstract class ServerPool {
    static final int MAX_SERVERS = 2048;
    /** The bits of a {@code SCAN} cursor that hold the group index. */
    static final int GROUP_BITS = 10;

    final PredixyConfig config;
    final NodePorts ports;
    final PredixyStats stats;
    final TopologyLoad loading;
    private final Map<Address, PoolServer> servers = new LinkedHashMap<>();

    final List<ServerGroup> groups = new ArrayList<>();
    private Timers.@Nullable Timer nextRefresh;
    private boolean closed;

    ServerPool(PredixyConfig config, NodePorts ports, PredixyStats stats) {
        this.config = config;
        this.ports = ports;
        this.stats = stats;
        loading = new TopologyLoad(ports.timers());
    }

    static ServerPool of(PredixyConfig config, NodePorts ports, PredixyStats stats) {
        return config.servers.source == ServerPoolConfig.Source.CLUSTER
                ? new ClusterPool(config, ports, stats)
                : new GroupedPool(config, ports, stats);
    }

    abstract boolean isCluster();

    /** Returns true if keys may be on different servers, so that multi-key requests must be split. */
    abstract boolean isSharded();

    /** Returns the server for a key, or null. */
    abstract @Nullable PoolServer serverFor(PredixyCommand command, byte[] buffer, int keyOffset, int keyLength);

    /** Queries every source of the topology, so that the first requests do not depend on a random choice. */
    abstract void load();

    /** Queries a random source of the topology. Not called for fixed groups. */
    abstract void refresh();

    /** Loads the topology, and then refreshes it periodically. */
    final void start() {
        load();
        refreshAfter(periodMs());
    }

    private long periodMs() {
        return Math.max(1, config.servers.refreshIntervalUs / 1000);
    }

    private void refreshAfter(long delayMs) {
        if (config.servers.source != ServerPoolConfig.Source.FIXED && !closed) {
            Timers.cancel(nextRefresh);
            nextRefresh = ports.timers().heartbeat().after(delayMs, () -> {
                refresh();
                refreshAfter(periodMs());
            });
        }
    }

    /** Clears all failures and refreshes the topology. */
    void reset() {
        servers().forEach(PoolServer::reset);
        refreshAfter(0);
    }

    final void close() {
        closed = true;
        Timers.cancel(nextRefresh);
        servers.values().forEach(PoolServer::close);
    }

    final List<PoolServer> servers() {
        return List.copyOf(servers.values());
    }

    /** Returns false if no {@code AddrPrefix} matches a server, as when the file has production's addresses. */
    final boolean hasServerInDataCenter() {
        return servers.values().stream().anyMatch(server -> server.group != null && !server.center.isEmpty());
    }

    /** Returns the servers among which a refresh picks at random. */
    List<PoolServer> topologySources() {
        return servers();
    }

    final @Nullable PoolServer find(Address address) {
        return servers.get(address);
    }

    /** Returns null if the server is new and the pool is full. */
    final @Nullable PoolServer findOrAdd(Address address, boolean isStatic, String password) {
        PoolServer known = servers.get(address);
        if (known == null && servers.size() < MAX_SERVERS) {
            known = new PoolServer(this, address, isStatic, password.isEmpty() ? config.servers.password : password);
            servers.put(address, known);
        }
        return known;
    }

    final void remove(PoolServer server) {
        servers.remove(server.address);
        if (server.group != null) {
            server.group.remove(server);
        }
        server.close();
    }

    final ServerGroup newGroup(String name) {
        ServerGroup group = new ServerGroup(this, name, groups.size());
        groups.add(group);
        return group;
    }

    /** Returns a random online server, preferably one that is not failing, or null. */
    final @Nullable PoolServer randomServer(List<PoolServer> candidates) {
        PoolServer found = null;
        int first = candidates.isEmpty() ? 0 : ports.random().nextInt(candidates.size());
        for (int i = 0; i < candidates.size(); i++) {
            PoolServer server = candidates.get((first + i) % candidates.size());
            if (server.online && !server.isFailing()) {
                return server;
            } else if (server.online) {
                found = server;
            }
        }
        return found;
    }

    /** Sends a topology query. Failures are ignored, because the next refresh retries. */
    final void query(@Nullable PoolServer server, Consumer<RespValue> callback, String... args) {
        query(server, callback, _ -> {}, args);
    }

    /** Sends a topology query. {@code onFailure} is called if the connection closes before the reply. */
    final void query(
            @Nullable PoolServer server,
            Consumer<RespValue> callback,
            Consumer<DisconnectReason> onFailure,
            String... args) {
        PoolConnection connection = server == null ? null : server.sharedConnection(0);
        if (connection != null) {
            connection.send(new Query(callback, onFailure), RespWriter.request(args));
        }
    }

    private static final class Query extends UpstreamRequest {
        private final Consumer<RespValue> callback;
        private final Consumer<DisconnectReason> onFailure;

        Query(Consumer<RespValue> callback, Consumer<DisconnectReason> onFailure) {
            this.callback = callback;
            this.onFailure = onFailure;
        }

        @Override
        public void onReply(byte[] buffer, int offset, int length) {
            RespReader reader = new RespReader();
            reader.feed(buffer, offset, length);
            RespValue value = reader.next();
            if (value != null) {
                callback.accept(value);
            }
        }

        @Override
        public void onDisconnect(DisconnectReason reason) {
            onFailure.accept(reason);
        }
    }
}
