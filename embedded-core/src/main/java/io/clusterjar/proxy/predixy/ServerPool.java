package io.clusterjar.proxy.predixy;

import io.clusterjar.net.Address;
import io.clusterjar.node.NodePorts;
import io.clusterjar.protocol.RespReader;
import io.clusterjar.protocol.RespValue;
import io.clusterjar.protocol.RespWriter;
import io.clusterjar.proxy.Loss;
import io.clusterjar.proxy.Pending;
import io.clusterjar.time.Timers;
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
    final ProxyStats stats;
    private final Map<Address, PoolServer> servers = new LinkedHashMap<>();

    final List<ServerGroup> groups = new ArrayList<>();
    private Timers.@Nullable Timer nextRefresh;
    private boolean ended;

    ServerPool(PredixyConfig config, NodePorts ports, ProxyStats stats) {
        this.config = config;
        this.ports = ports;
        this.stats = stats;
    }

    static ServerPool of(PredixyConfig config, NodePorts ports, ProxyStats stats) {
        return config.servers.source == ServersConfig.Source.CLUSTER
                ? new ClusterPool(config, ports, stats)
                : new GroupedPool(config, ports, stats);
    }

    abstract boolean isCluster();

    /** Returns true if keys may be on different servers, so that multi-key requests must be split. */
    abstract boolean splits();

    /** Returns the server for a key, or null. */
    abstract @Nullable PoolServer serverFor(ProxyCommand command, byte[] buffer, int keyOffset, int keyLength);

    abstract void refresh();

    /** Refreshes now and then periodically. */
    final void start() {
        refresh();
        refreshAfter(config.servers.refreshIntervalUs);
    }

    private void refreshAfter(long delayUs) {
        if (config.servers.source != ServersConfig.Source.FIXED && !ended) {
            nextRefresh = ports.timers().after(Math.max(1, delayUs / 1000), this::start);
        }
    }

    /** Clears all failures and refreshes the topology. */
    void beginAnew() {
        servers().forEach(PoolServer::beginAnew);
        refreshSoon();
    }

    /** Schedules an immediate refresh. Calls within one iteration are coalesced. */
    final void refreshSoon() {
        if (nextRefresh != null && !refreshesSoon) {
            refreshesSoon = true;
            nextRefresh.cancel();
            nextRefresh = ports.timers().after(0, () -> {
                refreshesSoon = false;
                start();
            });
        }
    }

    private boolean refreshesSoon;

    final void close() {
        ended = true;
        if (nextRefresh != null) {
            nextRefresh.cancel();
        }
        servers.values().forEach(PoolServer::close);
    }

    final List<PoolServer> servers() {
        return List.copyOf(servers.values());
    }

    final @Nullable PoolServer at(Address address) {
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

    final void forget(PoolServer server) {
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
    final @Nullable PoolServer any(List<PoolServer> among) {
        PoolServer found = null;
        int first = among.isEmpty() ? 0 : ports.random().nextInt(among.size());
        for (int i = 0; i < among.size(); i++) {
            PoolServer server = among.get((first + i) % among.size());
            if (server.online && !server.isFailing()) {
                return server;
            } else if (server.online) {
                found = server;
            }
        }
        return found;
    }

    /** Sends a topology query. Failures are ignored, because the next refresh retries. */
    final void ask(@Nullable PoolServer server, Consumer<RespValue> answer, String... words) {
        ask(server, answer, loss -> {}, words);
    }

    /** Sends a topology query. {@code onFailure} is called if the connection closes before the reply. */
    final void ask(@Nullable PoolServer server, Consumer<RespValue> answer, Consumer<Loss> lost, String... words) {
        Line line = server == null ? null : server.share(0);
        if (line != null) {
            line.send(new Question(answer, lost), RespWriter.request(words));
        }
    }

    private static final class Question extends Pending {
        private final Consumer<RespValue> answer;
        private final Consumer<Loss> lost;

        Question(Consumer<RespValue> answer, Consumer<Loss> lost) {
            this.answer = answer;
            this.lost = lost;
        }

        @Override
        public void onReply(byte[] buffer, int offset, int length) {
            RespReader reader = new RespReader();
            reader.feed(buffer, offset, length);
            RespValue value = reader.next();
            if (value != null) {
                answer.accept(value);
            }
        }

        @Override
        public void onLost(Loss loss) {
            lost.accept(loss);
        }
    }
}
