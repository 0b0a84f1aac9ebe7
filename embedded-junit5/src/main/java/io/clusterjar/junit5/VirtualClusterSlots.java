package io.clusterjar.junit5;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionFactory;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisClusterInfoCache;
import redis.clients.jedis.JedisSocketFactory;

/**
 * Jedis' slot cache with virtual sockets and a deterministic node order. The inherited node map stays empty, because
 * Jedis would fill it with real sockets.
 */
final class VirtualClusterSlots extends JedisClusterInfoCache {
    private static final boolean TRACKS_MASTERS = Arrays.stream(JedisClusterInfoCache.class.getMethods())
            .anyMatch(method -> method.getName().equals("getPrimaryNodes"));

    /** The seed nodes, which are queried first and always over a new connection. */
    private final Map<String, ConnectionPool> startNodes = new LinkedHashMap<>();

    private final Map<String, ConnectionPool> pools = new TreeMap<>();
    /** The nodes reported during the current refresh. Never iterated. */
    private final Set<String> reported = new HashSet<>();

    private @Nullable Thread renewing;
    private final JedisClientConfig config;
    private final Function<HostAndPort, JedisSocketFactory> sockets;
    private final Consumer<BooleanSupplier> await;

    @SuppressWarnings("NullAway") // Without seed nodes, the superclass queries the pools.
    VirtualClusterSlots(
            Collection<HostAndPort> startNodes,
            JedisClientConfig config,
            Function<HostAndPort, JedisSocketFactory> sockets,
            Consumer<BooleanSupplier> await) {
        super(config, null);
        this.config = config;
        this.sockets = sockets;
        this.await = await;
        startNodes.forEach(node -> this.startNodes.put(getNodeKey(node), newPool(node, 0)));
    }

    /** Also closes the pools of nodes that have left the cluster, as Jedis does. */
    @Override
    public void renewClusterSlots(@Nullable Connection connection) {
        if (renewing != null) {
            return; // one at a time, as with Jedis
        }
        renewing = Thread.currentThread();
        try {
            super.renewClusterSlots(connection);
            if (!reported.isEmpty()) { // Empty if no node replied.
                pools.entrySet().removeIf(node -> {
                    boolean removed = !reported.contains(node.getKey());
                    if (removed) {
                        node.getValue().destroy();
                    }
                    return removed;
                });
            }
        } finally {
            reported.clear();
            renewing = null;
        }
    }

    @Override
    public ConnectionPool setupNodeIfNotExist(HostAndPort node) {
        String key = getNodeKey(node);
        if (renewing == Thread.currentThread()) {
            reported.add(key);
        }
        return pools.computeIfAbsent(key, _ -> newPool(node, -1));
    }

    private ConnectionPool newPool(HostAndPort node, int maxIdle) {
        return new VirtualConnectionPool(new ConnectionFactory(sockets.apply(node), config), maxIdle, await);
    }

    @Override
    public @Nullable ConnectionPool getNode(String nodeKey) {
        return pools.get(nodeKey);
    }

    @Override
    public @Nullable ConnectionPool getNode(HostAndPort node) {
        return getNode(getNodeKey(node));
    }

    @Override
    public Map<String, ConnectionPool> getNodes() {
        return new LinkedHashMap<>(pools);
    }

    /** Returns the seed nodes, then the others in address order. */
    @Override
    public List<ConnectionPool> getShuffledNodesPool() {
        Map<String, ConnectionPool> ordered = new LinkedHashMap<>(startNodes);
        pools.forEach(ordered::putIfAbsent);
        return new ArrayList<>(ordered.values());
    }

    @Override
    public List<ConnectionPool> getShuffledPrimaryNodesPool() {
        return new ArrayList<>(getPrimaryNodes().values());
    }

    /** Before 6.2, Jedis does not track the masters and sends keyless commands to any node. */
    @Override
    public Map<String, ConnectionPool> getPrimaryNodes() {
        return TRACKS_MASTERS ? new TreeMap<>(super.getPrimaryNodes()) : getNodes();
    }

    @Override
    public void close() {
        reset();
        startNodes.values().forEach(ConnectionPool::destroy);
        pools.values().forEach(ConnectionPool::destroy);
        pools.clear();
    }
}
