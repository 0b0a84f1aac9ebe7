package io.clusterjar.engine.proxy.predixy;

import io.clusterjar.engine.proxy.predixy.DataCenters.Preference;
import io.clusterjar.engine.proxy.predixy.PoolServer.Role;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToIntFunction;
import org.jspecify.annotations.Nullable;

/** A master and its replicas. Selects the server for a read or write. */
final class ServerGroup {
    final String name;
    /** The index in the pool, which is encoded in {@code SCAN} cursors. */
    final int index;

    private final ServerPool pool;
    private final List<PoolServer> servers = new ArrayList<>();

    ServerGroup(ServerPool pool, String name, int index) {
        this.pool = pool;
        this.name = name;
        this.index = index;
    }

    void add(PoolServer server) {
        ServerGroup previous = server.group;
        if (previous != null && previous != this) {
            previous.servers.remove(server);
        }
        server.group = this;
        if (!servers.contains(server)) {
            servers.add(server);
        }
    }

    void remove(PoolServer server) {
        servers.remove(server);
        server.group = null;
    }

    /** Returns the most recently added master, preferring one that is not failing, or null. */
    @Nullable
    PoolServer master() {
        PoolServer found = null;
        for (PoolServer server : servers) {
            if (server.online && server.role == Role.MASTER && (found == null || !server.isFailing())) {
                found = server;
            }
        }
        return found;
    }

    /**
     * Selects a server for a read by data centre, then priority, then fewest pending requests. Failing servers are a
     * last resort. Returns null if no server permits reads.
     */
    @Nullable
    PoolServer reader() {
        List<PoolServer> candidates = new ArrayList<>();
        for (PoolServer server : servers) {
            if (server.online && priority(server) > 0) {
                candidates.add(server);
            }
        }
        DataCenters centers = pool.config.centers;
        if (centers != null && pool.hasServerInDataCenter()) {
            candidates = nearest(candidates, centers);
        }
        candidates = best(preferHealthy(candidates), this::priority);
        List<PoolServer> idle = best(candidates, server -> -server.pending);
        return idle.isEmpty() ? null : idle.get(pool.ports.random().nextInt(idle.size()));
    }

    private int priority(PoolServer server) {
        ServerPoolConfig config = pool.config.servers;
        return switch (server.role) {
            case MASTER -> config.masterReadPriority;
            case SLAVE -> server.isStatic ? config.staticReplicaReadPriority : config.dynamicReplicaReadPriority;
            default -> 0;
        };
    }

    private static List<PoolServer> preferHealthy(List<PoolServer> all) {
        List<PoolServer> healthy =
                all.stream().filter(server -> !server.isFailing()).toList();
        return healthy.isEmpty() ? all : healthy;
    }

    private static List<PoolServer> best(List<PoolServer> all, ToIntFunction<PoolServer> score) {
        int max = all.stream().mapToInt(score).max().orElse(0);
        return all.stream().filter(server -> score.applyAsInt(server) == max).toList();
    }

    /** Returns the servers of the data centre with the highest priority. Ties are broken randomly by weight. */
    private List<PoolServer> nearest(List<PoolServer> all, DataCenters centers) {
        List<PoolServer> near = best(
                preferHealthy(all.stream()
                        .filter(server -> centers.preference(server.center).priority() > 0)
                        .toList()),
                server -> centers.preference(server.center).priority());
        Map<String, Preference> choices = new LinkedHashMap<>();
        near.forEach(server -> choices.put(server.center, centers.preference(server.center)));
        int total = choices.values().stream().mapToInt(Preference::weight).sum();
        int pick = total == 0 ? 0 : pool.ports.random().nextInt(total);
        for (Map.Entry<String, Preference> choice : choices.entrySet()) {
            pick -= choice.getValue().weight();
            if (pick < 0) {
                return near.stream()
                        .filter(server -> server.center.equals(choice.getKey()))
                        .toList();
            }
        }
        return List.of();
    }
}
