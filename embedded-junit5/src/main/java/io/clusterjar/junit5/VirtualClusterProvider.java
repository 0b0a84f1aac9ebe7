package io.clusterjar.junit5;

import java.util.AbstractSet;
import java.util.Collections;
import java.util.Iterator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;
import redis.clients.jedis.CommandArguments;
import redis.clients.jedis.Connection;
import redis.clients.jedis.ConnectionPool;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.exceptions.JedisClusterOperationException;
import redis.clients.jedis.exceptions.JedisException;
import redis.clients.jedis.providers.ClusterConnectionProvider;

/**
 * Selects connections like Jedis' provider, from pools of virtual sockets. Jedis' executor requires this superclass,
 * whose constructor must be prevented from opening real connections.
 */
final class VirtualClusterProvider extends ClusterConnectionProvider {
    /**
     * Makes the superclass constructor tolerate having no reachable node; it can only use real
     * sockets. The property is set during construction, under a lock. A Jedis client created concurrently elsewhere may
     * therefore report unreachable nodes only at its first command.
     */
    private static final String NO_ERROR_PROPERTY = "jedis.cluster.initNoError";

    private static final Object CONSTRUCTION_LOCK = new Object();

    private final Set<HostAndPort> startNodes;
    private final VirtualClusterSlots slots;
    private final RetryDeadline deadline;

    private VirtualClusterProvider(
            List<HostAndPort> startNodes,
            JedisClientConfig config,
            Function<HostAndPort, JedisSocketFactory> sockets,
            Consumer<BooleanSupplier> await,
            RetryDeadline deadline) {
        super(new NoSeedNodes(), config);
        this.deadline = deadline;
        this.startNodes = new LinkedHashSet<>(startNodes);
        this.slots = new VirtualClusterSlots(this.startNodes, config, sockets, await);
    }

    /** Creates a provider and loads the slot map. */
    static VirtualClusterProvider connect(
            List<HostAndPort> startNodes,
            JedisClientConfig config,
            Function<HostAndPort, JedisSocketFactory> sockets,
            Consumer<BooleanSupplier> await,
            RetryDeadline deadline) {
        VirtualClusterProvider provider = createUnconnected(startNodes, config, sockets, await, deadline);
        provider.discover();
        return provider;
    }

    private void discover() {
        JedisClusterOperationException failure =
                new JedisClusterOperationException("Could not initialize cluster slots cache.");
        for (ConnectionPool node : slots.getShuffledNodesPool()) { // Only the seed nodes so far.
            try (Connection connection = node.getResource()) {
                slots.discoverClusterNodesAndSlots(connection);
                return;
            } catch (JedisException e) {
                failure.addSuppressed(e);
            }
        }
        throw failure;
    }

    private static VirtualClusterProvider createUnconnected(
            List<HostAndPort> startNodes,
            JedisClientConfig config,
            Function<HostAndPort, JedisSocketFactory> sockets,
            Consumer<BooleanSupplier> await,
            RetryDeadline deadline) {
        synchronized (CONSTRUCTION_LOCK) {
            String previous = System.getProperty(NO_ERROR_PROPERTY);
            System.setProperty(NO_ERROR_PROPERTY, "");
            try {
                return new VirtualClusterProvider(startNodes, config, sockets, await, deadline);
            } finally {
                if (previous == null) {
                    System.clearProperty(NO_ERROR_PROPERTY);
                } else {
                    System.setProperty(NO_ERROR_PROPERTY, previous);
                }
            }
        }
    }

    /** An empty set that passes the non-empty check of the superclass. */
    private static final class NoSeedNodes extends AbstractSet<HostAndPort> {
        @Override
        public Iterator<HostAndPort> iterator() {
            return Collections.emptyIterator();
        }

        @Override
        public int size() {
            return 0;
        }

        @Override
        public boolean isEmpty() {
            return false;
        }
    }

    Set<HostAndPort> startNodes() {
        return startNodes;
    }

    RetryDeadline deadline() {
        return deadline;
    }

    @Override
    public void close() {
        slots.close();
    }

    @Override
    public void renewSlotCache() {
        slots.renewClusterSlots(null);
    }

    @Override
    public void renewSlotCache(Connection connection) {
        slots.renewClusterSlots(connection);
    }

    @Override
    public Map<String, ConnectionPool> getNodes() {
        return slots.getNodes();
    }

    @Override
    public Map<String, ConnectionPool> getPrimaryNodes() {
        return slots.getPrimaryNodes();
    }

    @Override
    public @Nullable HostAndPort getNode(int slot) {
        return slot >= 0 ? slots.getSlotNode(slot) : null;
    }

    @Override
    public Connection getConnection(@Nullable HostAndPort node) {
        return node != null ? slots.setupNodeIfNotExist(node).getResource() : getConnection();
    }

    @Override
    public Connection getConnection(CommandArguments args) {
        deadline.onConnect(args);
        Set<Integer> keySlots = slotsOf(args);
        return keySlots.isEmpty()
                ? getConnection()
                : getConnectionFromSlot(keySlots.iterator().next());
    }

    @Override
    public Connection getReplicaConnection(CommandArguments args) {
        deadline.onConnect(args);
        Set<Integer> keySlots = slotsOf(args);
        return keySlots.isEmpty()
                ? getConnection()
                : getReplicaConnectionFromSlot(keySlots.iterator().next());
    }

    private static Set<Integer> slotsOf(CommandArguments args) {
        Set<Integer> keySlots = CommandSlots.of(args);
        if (keySlots.size() > 1) {
            throw new JedisClusterOperationException("Cannot get connection for command with multiple hash slots");
        }
        return keySlots;
    }

    /** Connects to the first master that responds. */
    @Override
    public Connection getConnection() {
        JedisClusterOperationException failure = new JedisClusterOperationException("No reachable node in cluster.");
        for (ConnectionPool pool : slots.getShuffledPrimaryNodesPool()) {
            Connection connection = null;
            try {
                connection = pool.getResource();
                connection.ping();
                return connection;
            } catch (JedisException e) {
                if (failure.getSuppressed().length == 0) {
                    failure.addSuppressed(e);
                }
                if (connection != null) {
                    connection.close();
                }
            }
        }
        throw failure;
    }

    @Override
    public Connection getConnectionFromSlot(int slot) {
        ConnectionPool pool = slots.getSlotPool(slot);
        if (pool == null) {
            renewSlotCache();
            pool = slots.getSlotPool(slot);
        }
        return pool == null ? getConnection() : pool.getResource();
    }

    /** Uses the first replica, where Jedis would choose randomly. */
    @Override
    public Connection getReplicaConnectionFromSlot(int slot) {
        List<ConnectionPool> replicas = slots.getSlotReplicaPools(slot);
        if (replicas == null || replicas.isEmpty()) {
            renewSlotCache();
            replicas = slots.getSlotReplicaPools(slot);
        }
        return replicas == null || replicas.isEmpty()
                ? getConnectionFromSlot(slot)
                : replicas.getFirst().getResource();
    }

    /** Jedis 8 selects nodes for keyless commands from this map and from that of the masters. */
    @Override
    public Map<String, ConnectionPool> getConnectionMap() {
        deadline.onConnectToAny();
        return Collections.unmodifiableMap(getNodes());
    }

    @Override
    public Map<String, ConnectionPool> getPrimaryNodesConnectionMap() {
        deadline.onConnectToAny();
        return Collections.unmodifiableMap(getPrimaryNodes());
    }
}
