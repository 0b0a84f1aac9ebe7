package io.clusterjar.junit5;

import io.clusterjar.ClientView;
import io.clusterjar.ClusterNode;
import io.clusterjar.EmbeddedCluster;
import io.clusterjar.engine.port.time.Durations;
import io.clusterjar.frameworks.RedisLibrary;
import io.clusterjar.junit5.internal.Libraries;
import io.clusterjar.simulation.Run;
import io.clusterjar.simulation.SimulatedThread;
import java.time.Duration;
import java.util.function.BooleanSupplier;
import redis.clients.jedis.DefaultJedisClientConfig;
import redis.clients.jedis.HostAndPort;
import redis.clients.jedis.Jedis;
import redis.clients.jedis.JedisClientConfig;
import redis.clients.jedis.JedisCluster;
import redis.clients.jedis.JedisSocketFactory;
import redis.clients.jedis.RedisClusterClient;

/**
 * A factory for Jedis clients that use the virtual network of a simulation. Application code that uses Jedis can
 * then run deterministically in virtual time.
 *
 * <pre>{@code
 * run.thread("orders", () -> {
 *     try (RedisClusterClient jedis = SimulatedJedis.cluster(run)) {
 *         new Orders(jedis).place("book");       // application code
 *     }
 * });
 * }</pre>
 *
 * <p>Use the clients on simulated threads, or on the thread that owns the virtual-time cluster. On the owning thread, a
 * blocking call advances the clock. Instances are immutable; do not share one between threads.
 *
 * <h2>Differences from plain Jedis</h2>
 *
 * Jedis itself handles the protocol, pooling, slot cache, redirects and attempt count. Socket timeouts use virtual
 * time. The random backoff between attempts is replaced by a fixed {@link #pause}, and retries end after
 * {@link #attempts} or {@link #maxTotalRetriesDuration}. Nodes are tried in address order instead of random order.
 * As in Jedis, a thread waits while the eight connections of a node's pool are in use, but it fails the test after five
 * minutes. Pools do not check idle connections, and there is no periodic topology refresh.
 *
 * <h2>Limits</h2>
 *
 * Requires Jedis 6.0 or later. {@code RedisClusterClient} requires Jedis 7.2.
 *
 * <p>A pipeline across several nodes uses its own threads, which the simulation rejects; pass a same-thread executor to
 * {@code pipelined(ExecutorService)}. Client-side caching, token-based authentication and failover between deployments
 * are not supported. Threads that hold a shared lock during commands can deadlock; see {@link SimulatedThread}.
 *
 * @since 0.1.0
 */
public final class SimulatedJedis {
    /** The default number of attempts per command, as in Jedis. */
    public static final int DEFAULT_ATTEMPTS = 5;

    /** The default pause between attempts. */
    public static final Duration DEFAULT_PAUSE = Duration.ofMillis(500);

    private static final Duration NO_LIMIT = Duration.ofDays(36_500);

    private static final Duration MAX_DURATION = Duration.ofDays(50 * 365);

    private static final Duration MAX_POOL_WAIT = Duration.ofMinutes(5);
    private static final String DEFAULT_NAME = "jedis";

    private final EmbeddedCluster cluster;
    private final ClientView view;
    private final JedisClientConfig config;
    private final int attempts;
    private final Duration pause;
    private final Duration retriesDuration;

    private SimulatedJedis(
            EmbeddedCluster cluster,
            ClientView view,
            JedisClientConfig config,
            int attempts,
            Duration pause,
            Duration retriesDuration) {
        this.cluster = cluster;
        this.view = view;
        this.config = config;
        this.attempts = attempts;
        this.pause = pause;
        this.retriesDuration = retriesDuration;
    }

    /** Creates a cluster client that uses the client view {@code jedis}. */
    public static RedisClusterClient cluster(Run run) {
        return in(run.cluster()).clusterClient();
    }

    /** Creates a connection to one node that uses the client view {@code jedis}. */
    public static Jedis node(Run run, ClusterNode node) {
        return in(run.cluster()).jedis(node);
    }

    /**
     * Returns a factory for a virtual-time cluster, with Jedis' defaults and the cluster's password.
     *
     * @throws IllegalStateException if Jedis is older than 6.0
     */
    public static SimulatedJedis in(EmbeddedCluster cluster) {
        RedisLibrary.JEDIS.requireSupported(Jedis.class);
        DefaultJedisClientConfig.Builder defaults = DefaultJedisClientConfig.builder();
        if (!cluster.username().isEmpty()) {
            defaults.user(cluster.username());
        }
        if (!cluster.password().isEmpty()) {
            defaults.password(cluster.password());
        }
        return new SimulatedJedis(
                cluster, cluster.clientView(DEFAULT_NAME), defaults.build(), DEFAULT_ATTEMPTS, DEFAULT_PAUSE, NO_LIMIT);
    }

    /**
     * Returns a copy that uses the client view {@code name}. Faults can target it with
     * {@code cluster.clientView(name)}.
     */
    public SimulatedJedis named(String name) {
        return new SimulatedJedis(cluster, cluster.clientView(name), config, attempts, pause, retriesDuration);
    }

    /**
     * Returns a copy with this client configuration, which replaces all defaults, including the password. TLS is not
     * supported.
     *
     * @throws IllegalArgumentException if the configuration enables TLS
     */
    public SimulatedJedis config(JedisClientConfig newConfig) {
        if (newConfig.isSsl()) {
            throw new IllegalArgumentException(
                    "ssl=true has no effect in virtual time, where nodes accept only plain connections. Remove it");
        }
        return new SimulatedJedis(cluster, view, newConfig, attempts, pause, retriesDuration);
    }

    /**
     * Returns a copy with this maximum number of attempts per cluster command.
     *
     * @param count at least 1
     * @throws IllegalArgumentException if {@code count} is out of range
     */
    public SimulatedJedis attempts(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("count=" + count + " must be at least 1");
        }
        return new SimulatedJedis(cluster, view, config, count, pause, retriesDuration);
    }

    /**
     * Returns a copy with this pause between attempts. A cluster client pauses after the second consecutive connection
     * failure and after each further one.
     *
     * @param length zero to 50 years of virtual time
     * @throws IllegalArgumentException if {@code length} is out of range
     */
    public SimulatedJedis pause(Duration length) {
        check("length", length);
        return new SimulatedJedis(cluster, view, config, attempts, length, retriesDuration);
    }

    /**
     * Returns a copy with this time limit for all attempts of a cluster command. The limit is checked before each
     * attempt and pause. By default there is no limit.
     *
     * @param longest zero to 50 years of virtual time
     * @throws IllegalArgumentException if {@code longest} is out of range
     */
    public SimulatedJedis maxTotalRetriesDuration(Duration longest) {
        check("longest", longest);
        return new SimulatedJedis(cluster, view, config, attempts, pause, longest);
    }

    private static void check(String name, Duration value) {
        if (value.isNegative()) {
            throw new IllegalArgumentException(name + "=" + Durations.format(value) + " must not be negative");
        }
        if (value.compareTo(MAX_DURATION) > 0) {
            throw new IllegalArgumentException(name + "=" + Durations.format(value) + " must be at most 50 years");
        }
    }

    /** Creates a cluster client, which loads the slot map immediately. */
    public RedisClusterClient clusterClient() {
        VirtualClusterProvider provider = provider();
        return RedisClusterClient.builder()
                .nodes(provider.startNodes())
                .clientConfig(config)
                .connectionProvider(provider)
                .commandExecutor(executor(provider))
                .build();
    }

    /** Creates a legacy {@code JedisCluster} client, which loads the slot map immediately. */
    @SuppressWarnings("deprecation")
    public JedisCluster jedisCluster() {
        VirtualClusterProvider provider = provider();
        if (!Libraries.hasClass(Jedis.class, "redis.clients.jedis.JedisCluster$Builder")) {
            return executor(provider).newClientWithoutBuilder();
        }
        return JedisCluster.builder()
                .nodes(provider.startNodes())
                .clientConfig(config)
                .connectionProvider(provider)
                .commandExecutor(executor(provider))
                .build();
    }

    /** Creates an unpooled connection to one node. */
    public Jedis jedis(ClusterNode node) {
        return new Jedis(sockets(HostAndPort.from(node.address())), config);
    }

    /** Returns a factory for virtual sockets to {@code address}, for building a custom client. */
    public JedisSocketFactory sockets(HostAndPort address) {
        return new VirtualSocketFactory(view, address, config);
    }

    private VirtualClusterProvider provider() {
        return VirtualClusterProvider.connect(
                cluster.nodes().stream()
                        .map(node -> HostAndPort.from(node.address()))
                        .toList(),
                config,
                this::sockets,
                this::awaitConnection,
                new RetryDeadline(() -> cluster.clock().now(), retriesDuration, attempts));
    }

    private void awaitConnection(BooleanSupplier isFree) {
        if (!SimulatedThread.await(cluster, isFree, MAX_POOL_WAIT)) {
            throw new AssertionError("All 8 connections of a node's pool have been in use for "
                    + Durations.format(MAX_POOL_WAIT) + ", and Jedis would keep waiting. Close each pipeline,"
                    + " transaction and connection");
        }
    }

    private VirtualClusterExecutor executor(VirtualClusterProvider provider) {
        return new VirtualClusterExecutor(provider, attempts, pause, length -> SimulatedThread.sleep(cluster, length));
    }
}
